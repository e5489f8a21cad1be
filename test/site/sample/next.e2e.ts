// What the page says after a paste, and where Next leads.
import { expect, test } from '@playwright/test';
import { paste } from '../support/paste.ts';

test.beforeEach(({ page }) => page.goto('/operations/node-care/with-gaps/?VERSION=0.3.0'));

test('Next passes over no numbered section, no text below a table and no tab', async ({ page }) => {
  const next = page.locator('.incident-next');
  await expect(next).toHaveText('Next: 1. Tell the team, then 2. Look');
  await paste(page, 'look', 'ready');
  await expect(next).toHaveText(
    'Next: Read the text below the table, then 3. Protect the clients, then 4. Plan',
  );
  await paste(page, 'plan', 'Plan: upgrade to 0.3.0');
  await expect(next).toHaveText('Next: Finish (Later), then you have reached the end.');
  await next.getByRole('link').click();
  await expect(page.getByText('Come back tomorrow.')).toBeInViewport();
});

test('a click on a row leads to the text that comes before the next step', async ({ page }) => {
  await page.setViewportSize({ width: 800, height: 400 });
  await page.getByText('Continue an incident').waitFor();
  await page.getByRole('row', { name: 'ready' }).getByRole('link').click();
  await expect(page.getByText('Note the time.')).toBeInViewport();
});

test('a row with a link leads there, and its result has no other text', async ({ page }) => {
  const result = await paste(page, 'look', 'planned');
  await expect(result.locator('p')).toHaveText(['Somebody has prepared it.', 'Next: 4. Plan']);
});

test('a plan for another value is not accepted', async ({ page }) => {
  const result = await paste(page, 'plan', 'Plan: upgrade to 0.2.0\nNothing has changed yet');
  await expect(result).toContainText('Not as expected');
  await expect(result).toContainText('This output is for 0.2.0, and you have chosen 0.3.0');
  await expect(result.locator('.next')).toHaveCount(0);
});

test('a program that is not found leads to the page on where to run it', async ({ page }) => {
  const result = await paste(page, 'look', 'bash: engram-ops: command not found');
  await expect(result).toContainText('does not have engram-ops');
  await expect(result.getByRole('link')).toHaveAttribute('href', /operator-host/);
});
