// In an incident the network may be what is down: what was opened once can be read, searched and used without it.

import { expect, type Page, test } from '@playwright/test';
import { paste } from '../support/paste.ts';
import { project } from '../support/project.ts';
import { staticHost } from '../support/static-host.ts';

const runbook = '/operations/cluster-management/unplanned-node-failure/';

test.use({ serviceWorkers: 'allow' });

// Saving the site takes many seconds, so these share one visit.
test('after one visit, runbooks, alerts and the search work without a network', async ({
  page,
  context,
}) => {
  await page.goto('/');
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
  await context.setOffline(true);
  await test.step('the search works in the tab of the first visit', () => expectSearch(page));

  await test.step('the link of an alert leads to its page, which judges a paste', async () => {
    await page.goto('/operations/runbooks/engram-node-down?node=node-2');
    await page.waitForURL(`${runbook}?node=node-2`);
    const banner = page.getByText('The site cannot be reached. This saved copy is from');
    await expect(banner).toBeVisible();
    const judged = await paste(page, 'diagnose', 'service-stopped node-2 critical');
    await expect(judged).toContainText('Next: Start');
  });

  await test.step('the saved copy has the pages that a runbook links to', async () => {
    const missing = await page.locator('.facts-page a[href^="/"]').evaluateAll(async (links) => {
      const paths = links.map((link) => (link as HTMLAnchorElement).pathname);
      const answers = await Promise.allSettled(paths.map((path) => fetch(path)));
      return paths.filter((_, index) => answers[index]?.status === 'rejected');
    });
    expect(missing).toEqual([]);
  });

  await test.step('the search works on a saved page', () => expectSearch(page));
});

async function expectSearch(page: Page): Promise<void> {
  await page.keyboard.press('Control+k');
  await page.locator('.pagefind-ui__search-input').fill('no space left on device');
  await expect(page.locator('.pagefind-ui__result-title').first()).toHaveText(
    'Free up a full disk',
  );
}

// If an assertion finds no element at first, Playwright describes the whole page, which takes longer than the deadline
// for this one. It does not do that for counts and lists.
test('the file with all runbooks works on its own', async ({ page }) => {
  await page.goto(`file://${project}/dist/runbooks.html`);
  expect(await page.locator('head style').first().textContent()).not.toContain('.woff2');
  await page.getByLabel('Search by alert, symptom or title').fill('EngramNodeDown');
  await page.getByRole('link', { name: 'Handle an unplanned node failure' }).first().click();
  await expect(page.locator('#cluster-management-unplanned-node-failure')).toBeInViewport();
  const article = page.locator('#cluster-management-unplanned-node-failure');
  await article
    .locator('[data-steps=diagnose]')
    .getByLabel(/\bNODE\b/)
    .fill('db-7');
  await expect(article.locator('.value-line').first()).toHaveText(['export NODE=db-7']);
  await article.getByRole('row', { name: 'process-frozen' }).getByRole('link').click();
  await page.keyboard.type('db-8\n');
  await expect(page.locator('[aria-current="step"]')).toHaveCount(1);
  await expect(page.locator('[aria-current="step"]')).toContainText(['NODE=db-8']);
});

test('in the file with all runbooks, a heading stays in place when its page gets its controls', async ({
  page,
}) => {
  await page.goto(`file://${project}/dist/runbooks.html`);
  await expect(page.locator('main > .incident')).toHaveCount(1);
  const article = page.locator('#cluster-management-remove-a-node');
  const controls = article.getByText('Continue an incident');
  await expect(controls).toHaveCount(0);
  const heading = article.locator('[id$="--troubleshooting"]');
  const before = await heading.evaluate((each) => {
    location.hash = each.id;
    return each.getBoundingClientRect().top;
  });
  await expect(controls.filter({ visible: true })).toHaveCount(1);
  const after = await heading.evaluate((each) => each.getBoundingClientRect().top);
  // Browsers scroll by whole pixels.
  expect(Math.abs(after - before)).toBeLessThanOrEqual(1);
});

for (const trouble of ['answers 502', 'resets', 'hangs'] as const) {
  test(`the saved copy is shown with its banner when the server ${trouble}`, {
    tag: trouble === 'answers 502' ? [] : '@full',
  }, async ({ page }) => {
    const host = await staticHost(`${project}/dist`);
    try {
      await page.goto(`${host.url}/`);
      await page.evaluate(() => navigator.serviceWorker.ready.then(() => true));
      await expect(page.locator('.offline')).toBeHidden();
      host.fail(trouble);
      for (const path of [runbook, '/runbooks.html']) {
        await page.goto(host.url + path, { waitUntil: 'commit' });
        const banner = page.getByText('The site cannot be reached.').filter({ visible: true });
        await expect(banner).toHaveCount(1);
      }
    } finally {
      host.stop();
    }
  });
}

test('without a network, a page that is not saved says so', async ({ page }) => {
  const host = await staticHost(`${project}/dist`);
  try {
    await page.goto(`${host.url}/`);
    await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
    host.fail('resets');
    await page.goto(`${host.url}/reference/lab-file/`);
    await expect(page.getByRole('heading')).toHaveText('This page is not in your saved copy');
    await page.getByRole('link').click();
    await page.locator('main').getByRole('link', { name: 'Try an incident' }).click();
    await expect(page.getByText('This is a recording.')).toBeVisible();
  } finally {
    host.stop();
  }
});
