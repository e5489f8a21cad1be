// Verdicts of pages and steps are those of the report that the site was built with, and nothing else.

import { expect } from '@playwright/test';
import { test } from '../support/reader.ts';

const allPass = '/operations/node-care/all-pass/';

const pages = [
  {
    path: allPass,
    word: 'Last test of this page: passed',
    text: '5 of 6 steps passed, 1 skipped · 14 s · 23 Nov 2026, 23:58 UTC',
  },
  {
    path: '/operations/node-care/one-fails/',
    word: 'Last test of this page: failed',
    text: '1 of 3 steps passed, 1 skipped · 14 s',
  },
  {
    path: '/operations/disk-care/cannot-judge/',
    word: 'Last test of this page: could not judge',
    text: '0 of 1 steps passed · 14 s',
  },
  {
    path: '/operations/disk-care/changed-since/',
    word: 'changed since the last run',
    text: 'An earlier version passed on 23 Nov 2026',
  },
  {
    path: '/operations/disk-care/never-ran/',
    word: 'never run',
    text: 'No report of a run includes this page.',
  },
];

for (const { path, word, text } of pages) {
  test(`${path} says “${word}”`, async ({ page }) => {
    await page.goto(path);
    await expect(page.locator('.verdict strong')).toHaveText(word);
    await expect(page.locator('.verdict')).toContainText(text);
  });
}

test('each step carries its verdict, its time and its attempts; a step of the fixture with the same id does not count', async ({
  page,
}) => {
  await page.goto(allPass);
  const badges = await page
    .locator('.step')
    .evaluateAll((steps) =>
      steps.map((step) => [step.id, step.querySelector('.badge')?.textContent]),
    );
  expect(badges).toEqual([
    ['step-step-1', 'test: passed 42 ms'],
    ['step-start-it', 'test: passed 1.2 s'],
    ['step-wait-for-answer', 'test: passed 3.1 s in 3 attempts'],
    ['step-step-4', 'test: passed 20 ms'],
    ['step-forget', 'test: passed 8.0 ms'],
    ['step-elsewhere', 'test: skipped'],
  ]);
});

test('a reused verdict says so, on its page and on the status page', async ({ page }) => {
  await page.goto(allPass);
  await expect(page.locator('.verdict')).toContainText(/23 Nov 2026.*Reused from that date/s);
  await page.goto('/status/');
  await expect(page.getByRole('row', { name: /reused/ })).toContainText(
    /Bring a stopped service back.*reused from 23 Nov 2026/s,
  );
});

test('a failed step says why', async ({ page }) => {
  await page.goto('/operations/node-care/one-fails/');
  await expect(page.locator('#step-second .badge')).toHaveText('test: failed 15 ms');
  await expect(page.locator('#step-second .step-reason')).toHaveText(
    'Unexpected line two, expected three',
  );
  await expect(page.locator('#step-third .badge')).toHaveText('test: skipped');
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
    ['Edited after its run', 'changed since'],
    ['Not run yet', 'never run'],
    ['A step that fails', 'failed'],
    ['Bring a stopped service back', 'passed'],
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
