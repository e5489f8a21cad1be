// What a visitor finds who has no alert and no cluster.
import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { parseRecord, readResults } from '../../../runner/index.ts';
import { expectNoViolation } from '../support/axe.ts';

const demoRecord = 'src/assets/demo.json';

test('the home page has the figures of the status page, and names the stand-in', async ({
  page,
}) => {
  await page.goto('/');
  const figures = await page.locator('.site-figures').innerText();
  expect(figures).toMatch(/^\d+ of \d+\s+runbooks passed .* a stand-in for Engram/s);
  await page.goto('/status/');
  expect(await page.locator('.site-figures').innerText()).toBe(figures);
});

test('both pages count every scenario on machines once, and have one figure for unseen causes', async ({
  page,
}) => {
  const results = await readResults('content', { cwd: process.cwd(), env: process.env });
  // Other tests run scenarios on other hosts in this checkout, also after the build. That changes no count for machines.
  const recorded = results.filter(
    ({ scenario, lastByHosts }) => scenario && lastByHosts.some(({ hosts }) => hosts === 'machine'),
  ).length;
  const unseen = new Set<string>();
  for (const path of ['/', '/status/']) {
    await page.goto(path);
    const text = await page.locator('main').innerText();
    const [figures = ''] = /\d+\s+scenarios ran on Debian machines[^.]*/.exec(text) ?? [];
    const addUp = (pattern: RegExp) =>
      (figures.match(pattern) ?? []).reduce((sum, count) => sum + Number(count), 0);
    expect(addUp(/\d+(?=\s+scenarios ran on)/g), figures).toBe(recorded);
    expect(addUp(/\d+(?= fixed| completed| kept the clients| handed to)/g), figures).toBe(recorded);
    unseen.add(await page.locator('#unseen-causes + p').innerText());
  }
  expect(unseen.size).toBe(1);
});

test('the README has the figures of the site', async ({ page }) => {
  await page.goto('/status/');
  const text = await page.locator('main').innerText();
  const [, all, fixed, completed, served, handed] =
    /(\d+)\s+scenarios ran on Debian machines\s+(\d+) fixed, (\d+) completed without an alert, (\d+) kept .*?(\d+) handed/.exec(
      text,
    ) ?? [];
  const [, onKubernetes] = /(\d+)\s+scenarios ran on Kubernetes/.exec(text) ?? [];
  const [, shown, incidents] = /Causes on the first screen: (\d+) of (\d+)/.exec(text) ?? [];
  const readme = readFileSync('README.md', 'utf8');
  expect(readme).toContain(
    `All ${all} scenarios on machines and all ${onKubernetes} on Kubernetes`,
  );
  expect(readme).toContain(
    `in ${fixed}, completes the work in ${completed} that have no alert, keeps the clients served in ${served}, and in ${handed} shows`,
  );
  expect(readme).toContain(`in ${shown} of the ${incidents} scenarios`);
});

test('the status page groups the runbooks as the sidebar does, and has the history of each test', async ({
  page,
}) => {
  await page.goto('/status/');
  const group = page.locator('h2:text-is("Nodes and access") + .status-pages');
  // The sidebar has this page in another group than its folder would give it.
  const row = group.locator('> li', { hasText: 'Fix a node that cannot start' });
  await row.locator('summary').click();
  await expect(row.getByRole('img', { name: /^passed, \d+ \w+ \d{4}/ }).first()).toBeVisible();
});

test('no column of the status page is empty', async ({ page }) => {
  await page.goto('/status/');
  const table = page.locator('table.status').first();
  for (let column = 1; column <= (await table.locator('thead th').count()); column++)
    expect(
      (await table.locator(`tbody tr > :nth-child(${column})`).allInnerTexts()).join('').trim(),
    ).not.toBe('');
});

test('a visitor follows the real page through a recorded incident, which leaves nothing behind', async ({
  page,
}) => {
  await page.goto('/');
  const link = page.locator('main').getByRole('link', { name: 'Try an incident' });
  await expect(link).toBeInViewport();
  await link.click();
  await expect(page.getByText('This is a recording.')).toBeVisible();
  const end = page.getByRole('heading', { name: 'The incident is over' });
  const [run] = parseRecord(demoRecord, readFileSync(demoRecord, 'utf8'));
  for (const { id, example } of run?.pages[run.file]?.steps ?? []) {
    await expect(end).toBeHidden();
    await page.locator('.incident-next a').last().click();
    const step = page.locator(`#step-${id}`);
    await step.getByRole('button', { name: 'Run it' }).click();
    await expect(step.locator('.own-output')).toContainText(example?.output ?? '');
    await expect(step.locator('.own-output mark').first()).toBeVisible();
  }
  await expect(end).toBeInViewport();
  await expectNoViolation(page);
  await page.getByRole('link', { name: 'See all runbooks' }).click();
  await page.waitForURL('/operations/');
  expect(await page.evaluate(() => Object.keys(localStorage).join())).not.toContain('incident');
});

test('a procedure shows only the fields of its platform', async ({ page }) => {
  await page.goto('/operations/rolling-upgrades/rolling-upgrade/');
  // The opening asks for BACKUPS, so it is not folded away.
  await expect(page.locator('#step-plan-upgrade').getByLabel('BACKUPS')).toBeVisible();
  await expect(page.getByText('Change the defaults')).toBeHidden();
  await expect(page.locator('input[name=MANIFESTS]')).toBeHidden();
  await page.getByRole('tab', { name: 'Kubernetes' }).first().click();
  await expect(page.locator('input[name=MANIFESTS]')).toBeVisible();
});

test('on an alert’s page, a value that the text names has its field there', async ({ page }) => {
  await page.goto('/operations/runbooks/engram-snapshot-stale');
  await page.locator('.facts-page').getByLabel('BACKUPS').first().fill('s3://mine/engram');
  await expect(page.locator('.value-line', { hasText: 'BACKUPS' }).first()).toHaveText(
    'export BACKUPS=s3://mine/engram',
  );
});
