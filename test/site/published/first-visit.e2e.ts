// What a visitor finds who has no alert and no cluster.
import { expect, test } from '@playwright/test';
import { expectNoViolation } from '../support/axe.ts';

test('the home page has the figures of the status page, and names the stand-in', async ({
  page,
}) => {
  await page.goto('/');
  const figures = await page.locator('.site-figures').innerText();
  expect(figures).toMatch(/^Of \d+ runbooks, \d+ passed .* a stand-in for Engram/);
  await page.goto('/status/');
  await expect(page.locator('main')).toContainText(figures);
});

test('a visitor clicks through a recorded incident, one command at a time', async ({ page }) => {
  await page.goto('/');
  await page.getByRole('link', { name: 'Try an incident' }).click();
  await expect(page.getByText('This is a recording.')).toBeVisible();
  const end = page.getByRole('heading', { name: 'The incident is over' });
  for (const button of await page.getByText('Run it', { exact: true }).all()) {
    await expect(end).toBeHidden();
    await button.click();
  }
  await expect(end).toBeVisible();
  await expect(page.locator('mark')).toContainText([
    /critical/,
    /was asked to start/,
    /No problem found/,
  ]);
  await expectNoViolation(page);
});

test('a procedure shows only the fields of its platform', async ({ page }) => {
  await page.goto('/operations/rolling-upgrades/rolling-upgrade/');
  // The opening asks for BACKUPS, so the defaults are not folded away.
  await expect(page.getByLabel('BACKUPS', { exact: true })).toBeVisible();
  await expect(page.getByLabel('MANIFESTS', { exact: true })).toBeHidden();
  await page.getByRole('tab', { name: 'Kubernetes' }).first().click();
  await expect(page.getByLabel('MANIFESTS', { exact: true })).toBeVisible();
});
