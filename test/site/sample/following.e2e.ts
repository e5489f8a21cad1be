// A page as a guide: real output, the reader's own output, and tabs.
import { expect, test } from '@playwright/test';
import { expectNoViolation } from '../support/axe.ts';
import { paste } from '../support/paste.ts';

const tabs = '/operations/node-care/two-platforms/';

test('a step shows the output of its last run, unless the page has changed since', async ({
  page,
}) => {
  await page.goto('/operations/node-care/all-pass/');
  const step = page.locator('#step-start-it');
  await expect(step.locator('samp')).toHaveText(
    /^{"pid": \d+, "state": "running", "note": "--force"}$/,
  );
  await expect(step.locator('.is-expectation')).toBeHidden();
  await step.getByText('Details').click();
  await expect(step.locator('.is-expectation')).toBeVisible();
  await page.goto('/operations/disk-care/changed-since/');
  await expect(page.locator('.step')).not.toContainText('from before');
});

test('a value from pasted output is copied with later commands', async ({ page }) => {
  await page.goto('/operations/node-care/all-pass/');
  const later = page.locator('#step-wait-for-answer');
  await expect(await paste(page, 'start-it', '{"pid":9,"state":"<i>"}')).toContainText(
    'Unexpected "<i>" at $.state',
  );
  await expect(later.getByText('This step needs a value.')).toBeVisible();
  await expect(await paste(page, 'start-it', '{"pid":9,"state":"running"}')).toContainText('PID=9');
  await later.locator('.copy button').click();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(/^export PID=9\ntest/);
});

test('jq judges in the browser', async ({ page }) => {
  await page.goto(tabs);
  await expect(await paste(page, 'unit', '{"up":1}')).toContainText('does not pass a filter');
  await expect(await paste(page, 'unit', '{"up":3}')).toContainText('Your output is as expected');
});

test('a pasted secret is not stored', async ({ page }) => {
  await page.goto(`${tabs}#step-pods`);
  await expect(await paste(page, 'pods', 'token 9fQ2xLm7')).toContainText('TOKEN is a secret');
  expect(await page.evaluate(() => JSON.stringify([localStorage, sessionStorage]))).not.toContain(
    '9fQ2',
  );
});

test('a tab is chosen by keyboard and remembered beyond its page, and all tabs are printed', async ({
  page,
}) => {
  await page.goto(tabs);
  await expect(page.locator('#step-pods')).toBeHidden();
  await page.getByRole('tab', { name: 'systemd' }).press('ArrowRight');
  await expectNoViolation(page);
  await page.goto('/runbooks.html#node-care-two-platforms');
  await expect(
    page.getByRole('tablist', { name: 'PLATFORM' }).getByRole('tab', { selected: true }),
  ).toHaveText('Kubernetes');
  await page.goto(tabs);
  await expect(page.locator('#step-unit')).toBeHidden();
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('.step:visible')).toHaveCount(2);
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('an old address leads to the page, which shows all tabs', async ({ page }) => {
    await page.goto('/old/platforms/');
    await page.waitForURL(tabs);
    await expect(page.locator('.step:visible')).toHaveCount(2);
    await expect(page.getByRole('link', { name: 'the other page' })).toHaveAttribute(
      'href',
      '/operations/node-care/all-pass/#act',
    );
  });
});
