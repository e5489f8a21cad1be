// From the link in an alert to the page that answers it, as an operator's browser goes.

import { expect } from '@playwright/test';
import { docsPath } from '../../../ops/cli/docs.ts';
import { durationInWords } from '../../../starlight/text/duration.ts';
import { publishedRunbooks, shippedRules } from '../support/project.ts';
import { test } from '../support/reader.ts';

const rules = shippedRules();
const runbooks = publishedRunbooks();
const nodeFailure = '/operations/cluster-management/unplanned-node-failure/';

test('the shipped rules define at least one alert', () => {
  expect(rules.length).toBeGreaterThan(0);
});

for (const rule of rules) {
  const path = new URL(rule.runbookUrl ?? '', 'http://none.invalid').pathname.slice(
    docsPath.length,
  );

  test(`the runbook_url of ${rule.name} opens the runbook that names it, with query and anchor kept`, {
    tag: '@full',
  }, async ({ page }) => {
    const target = runbooks.find(({ runbook }) => runbook.runbook?.alerts.includes(rule.name));
    await page.goto(`${path}?instance=node-2%3A7432#rollback`);
    await page.waitForURL(`${target?.url}?instance=node-2%3A7432#rollback`);
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(target?.runbook.title ?? '');
  });

  test(`the page shows expression, delay and severity of ${rule.name} as its rule file has them`, {
    tag: '@full',
  }, async ({ page }) => {
    await page.goto(path);
    const alert = page.locator(`[data-alert="${rule.name}"]`);
    await expect(alert.locator('.alert-name')).toHaveText(rule.name);
    await expect(alert.locator('.severity')).toHaveText(
      rule.name === 'EngramWatchdog' ? [] : [rule.severity ?? ''],
    );
    await expect(alert.getByText('fires when')).toHaveText(
      `fires when ${rule.expression} is true${rule.pendingFor === '0s' ? '' : ` for ${durationInWords(rule.pendingFor)}`}`,
    );
  });
}

test('the alert of a dead node leads to the runbook for an unplanned node failure', async ({
  page,
}) => {
  const rule = rules.find(({ name }) => name === 'EngramNodeDown');
  expect(rule?.runbookUrl).toMatch(/\/operations\/runbooks\/engram-node-down\?node=/);
  await page.goto(new URL(rule?.runbookUrl ?? '').pathname.slice(docsPath.length));
  await page.waitForURL(nodeFailure);
});

test('the name of an alert leads there as it is written in the alert', async ({ page }) => {
  await page.goto('/operations/runbooks/EngramNodeDown');
  await page.waitForURL(nodeFailure);
});

test('the short name that older rules use leads there too', async ({ page }) => {
  await page.goto('/operations/runbooks/node-failure#rollback');
  await page.waitForURL(`${nodeFailure}#rollback`);
});

test('a browser without scripts finds a link and is sent on', async ({ browser, baseURL }) => {
  const context = await browser.newContext({ javaScriptEnabled: false });
  const page = await context.newPage();
  await page.goto(`${baseURL}/operations/runbooks/engram-node-down`);
  await page.waitForURL(`**${nodeFailure}`);
  await context.close();
});

test('the index for programs names every alert, and every address in it answers', async ({
  request,
}) => {
  const index = (await (await request.get('/alerts.json')).json()) as {
    alerts: { alert: string; runbookUrl: string; page: string; severity?: string }[];
  };
  expect(index.alerts.map(({ alert }) => alert)).toEqual(
    runbooks.flatMap(({ runbook }) => runbook.runbook?.alerts ?? []).sort(),
  );
  for (const { alert, runbookUrl, page, severity } of index.alerts) {
    expect(severity).toBe(rules.find(({ name }) => name === alert)?.severity);
    for (const url of [runbookUrl, page])
      expect((await request.get(new URL(url).pathname)).status(), url).toBe(200);
  }
});

for (const { name, runbookUrl = '' } of rules) {
  test(`on a phone, the first screen of ${name} has the alert, its meaning, the dashboard and the escalation, and the first command is one scroll away`, {
    tag: name === 'EngramAvailabilityFastBurn' ? [] : '@full',
  }, async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    const { pathname, searchParams } = new URL(runbookUrl);
    const query = [...searchParams.keys()].map((label) => `${label}=kv7`).join('&');
    await page.goto(`${pathname.slice(docsPath.length)}?${query}`);
    await expect(page.locator('.alert-name')).toHaveText([name]);
    const links = ['Dashboard', 'Escalate'].map((text) =>
      page.locator('.facts').getByRole('link', { name: text }),
    );
    for (const part of [
      ...links,
      page.locator('.alerts .alert'),
      page.locator('.facts-page > p', { hasText: /./ }).first(),
    ])
      await expect(part).toBeInViewport({ ratio: 1 });
    const bar = await page.getByRole('region', { name: 'Incident' }).boundingBox();
    const button = await page.locator('.step:visible .copy button').first().boundingBox();
    expect(Number(button?.y) + Number(button?.height)).toBeLessThanOrEqual(844 + Number(bar?.y));
  });

  test(`on a desktop, the first screen of ${name} has no placeholder, and has the first command`, {
    tag: ['EngramNodeDown', 'EngramNodeNotServing'].includes(name) ? [] : '@full',
  }, async ({ page }) => {
    await page.setViewportSize({ width: 1440, height: 900 });
    const { pathname, searchParams } = new URL(runbookUrl);
    const query = [...searchParams.keys()].map((label) => `${label}=kv7`).join('&');
    await page.goto(`${pathname.slice(docsPath.length)}?${query}`);
    const bar = await page.getByRole('region', { name: 'Incident' }).boundingBox();
    const command = await page.locator('.step:visible .is-command').first().boundingBox();
    expect(Number(command?.y) + Number(command?.height)).toBeLessThanOrEqual(Number(bar?.y));
    await expect(page.locator('.alert-summary var:not(.is-filled)')).toHaveCount(0);
  });
}

test('the summary and the dashboard are about the node of the alert', async ({ page }) => {
  await page.goto('/operations/runbooks/engram-node-down?node=kv7.prod.example');
  await expect(page.locator('.alert-summary')).toContainText('kv7.prod.example');
  await expect(page.getByRole('link', { name: 'Dashboard', exact: true })).toHaveAttribute(
    'href',
    /&var-node=kv7\.prod\.example$/,
  );
  await expect(page.locator('.silence-command')).toContainText(
    'amtool silence add alertname=EngramNodeDown node=kv7.prod.example --duration',
  );
});

test('a page for several alerts speaks only of the one that has fired', async ({ page }) => {
  await page.goto('/operations/runbooks/engram-availability-medium-burn');
  await expect(page.locator('.alert-deadline')).toHaveText([
    'Respond within 30 minutes, in working hours',
  ]);
  await expect(page.locator('.facts-page > ul strong')).toHaveText([
    'EngramAvailabilityMediumBurn',
  ]);
  await expect(page.locator('#step-diagnose .value-line')).toHaveText(
    'export ALERT=EngramAvailabilityMediumBurn',
  );
});

test('a browser without scripts opens the fix that a row leads to', async ({
  browser,
  baseURL,
}) => {
  const context = await browser.newContext({ javaScriptEnabled: false });
  const page = await context.newPage();
  await page.goto(`${baseURL}${nodeFailure}`);
  await expect(page.locator('#step-await-start')).toBeHidden();
  await page.locator('.decision').getByRole('link', { name: 'Let it start' }).click();
  await expect(page.locator('#step-await-start')).toBeVisible();
  await context.close();
});

test('the watchdog’s header is about its silence, and offers no way to silence it', async ({
  page,
}) => {
  await page.goto('/operations/runbooks/engram-watchdog');
  await expect(page.locator('.alert-deadline')).toHaveText([
    'If it has stopped, respond within 5 minutes',
  ]);
  await expect(page.locator('.alert-summary')).toContainText('Act only if it has stopped');
  await expect(page.locator('.silence')).toHaveCount(0);
});
