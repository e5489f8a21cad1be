// Verdicts of pages and steps are those of the record that the site was built with, and nothing else.

import { expect } from '@playwright/test';
import { test } from '../support/reader.ts';

const allPass = '/operations/node-care/all-pass/';

const when = 'on \\d+ \\w+ \\d{4}, against a stand-in for Engram';
const pages = [
  [allPass, `This page passed its tests ${when}`],
  ['/operations/node-care/one-fails/', `This page failed a test ${when}`],
  ['/operations/disk-care/cannot-judge/', `A test of this page could not be judged ${when}`],
  ['/operations/disk-care/changed-since/', `was last tested ${when}.* changes to its steps`],
  ['/operations/disk-care/never-ran/', 'This page has not been tested.'],
] as const;

for (const [path, text] of pages) {
  test(`${path} says “${text}”`, async ({ page }) => {
    await page.goto(path);
    await expect(page.locator('.verdict')).toContainText(new RegExp(text));
  });
}

for (const path of ['/operations/disk-care/never-ran/', '/status/']) {
  test(`${path} shows a check on a target, and the reader’s clock makes it old`, async ({
    browser,
  }) => {
    // A clock belongs to its context, and would stay wrong for the next test.
    await using context = await browser.newContext();
    const page = await context.newPage();
    const line = page.locator('.target-check');
    const old = line.getByText('That check is old');
    await page.goto(path);
    await expect(line).toContainText(/1 of 1 step ran on staging on \d+ \w+ \d{4}/);
    await expect(line).not.toContainText('passed');
    await expect(old).toBeHidden();
    await page.clock.setFixedTime(Date.now() + 3 * 24 * 60 * 60 * 1000);
    await page.reload();
    await expect(old).toBeVisible();
  });
}

test('each step has its verdict in its details, and only a missing test is in sight', async ({
  page,
}) => {
  await page.goto(allPass);
  const badges = await page
    .locator('.step')
    .evaluateAll((steps) =>
      steps.map((step) => [step.id, step.querySelector('.badge')?.textContent]),
    );
  const passed = expect.stringMatching(/^test: passed [\d.]+ m?s$/);
  expect(badges).toEqual([
    ['step-step-1', passed],
    ['step-start-it', passed],
    ['step-wait-for-answer', passed],
    ['step-step-4', passed],
    ['step-forget', passed],
    ['step-elsewhere', 'not tested'],
  ]);
  await expect(page.locator('.step .badge:visible')).toHaveText(['not tested']);
});

test('the status page begins with the pages that need work, and says what is wrong with each', async ({
  page,
}) => {
  await page.goto('/status/');
  const rows = page.locator('#attention + .status-pages > li');
  await expect(rows.locator('.badge')).toHaveText([
    'failed',
    'could not judge',
    'outdated',
    ...Array(5).fill('never run'),
  ]);
  await expect(page.locator('.status-title').last()).toHaveAttribute('data-verdict', 'passed');
  await expect(rows.nth(2)).toContainText(/changes to its steps.*\d+ \w+ \d{4}/s);
  await rows.first().locator('.test-failure a').click();
  await expect(page.locator('#step-second')).toBeInViewport();
});

test('a page shows its owner and its review, and the status page lists those that are overdue', async ({
  page,
}) => {
  await page.goto('/status/');
  const row = page.locator('.status-reviews tbody tr').last();
  await expect(row).toHaveText(/Not run yet\s*Storage <team>\s*2 Mar 2020/);
  await row.getByRole('link').click();
  await expect(page.locator('.facts-owner')).toHaveText(
    'Owner: Storage <team> Reviewed on 2 Mar 2020, and due for another review',
  );
  await expect(page.locator('.facts-more')).toHaveCount(0);
  await expect(page.locator('#step-greet')).toContainText('echo hello');
  await expect(page.locator('main')).not.toContainText('[!WARNING]');
});

test('on a phone, the status page shows each verdict without scrolling sideways', async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await page.goto('/status/');
  const table = page.locator('.status-pages').first();
  expect(await table.evaluate((box) => box.scrollWidth - box.clientWidth)).toBe(0);
});

test('a failed step says why', async ({ page }) => {
  await page.goto('/operations/node-care/one-fails/');
  await expect(page.locator('#step-second .badge')).toHaveText(/^test: failed [\d.]+ m?s$/);
  await expect(page.locator('#step-second .step-reason')).toHaveText(
    'Unexpected line two, expected three',
  );
  await expect(page.locator('#step-third .badge')).toHaveText('not tested');
});

for (const path of ['/operations/disk-care/changed-since/', '/operations/disk-care/never-ran/']) {
  test(`${path} invents no verdict for its step`, async ({ page }) => {
    await page.goto(path);
    await expect(page.locator('.step')).toHaveCount(1);
    await expect(page.locator('.step .badge')).toHaveCount(0);
  });
}

test('the list of runbooks shows the same verdicts', async ({ page }) => {
  await page.goto('/operations/');
  const listed = await page
    .locator('.index-head')
    .evaluateAll((rows) =>
      rows.map((row) => [
        row.querySelector('a')?.textContent?.trim(),
        row.querySelector('.badge')?.textContent?.trim(),
      ]),
    );
  expect(listed).toEqual([
    ['Could not be judged', 'could not judge'],
    ['Edited after its run', 'outdated'],
    ['Not run yet', 'never run'],
    ['A step that fails', 'failed'],
    ['Ask the shop team', 'never run'],
    ['Bring a stopped service back', 'passed'],
    ['Read between the steps', 'never run'],
    ['Show every kind of block', 'never run'],
    ['Work on two platforms', 'never run'],
  ]);
});

test('the times of a drill are on the status page, and on the page of its alert', async ({
  page,
}) => {
  await page.goto('/status/');
  const drills = page.getByRole('table', { name: 'Alerts and their drills' });
  await expect(drills).toContainText(/reached the channel 84 s after the fault .*worst of 5 runs/);
  await drills.getByRole('link', { name: 'EngramNodeDown' }).click();
  await expect(page.locator('.facts-more')).toContainText('84 s after the fault');
});
