// The pages that are read under stress must be readable by everybody, in both colour schemes.

import { expect } from '@playwright/test';
import { expectAccessible, expectNoViolation } from '../support/axe.ts';
import { test } from '../support/reader.ts';

const pages = {
  'a runbook': '/operations/rolling-upgrades/roll-back-before-finalize/',
  'the home page': '/',
  'the alert index': '/alerts/',
  'the list of runbooks': '/operations/',
  'the guide to the format': '/guides/runbook-format/',
  'the status of the runbooks': '/status/',
  'the calculator': '/operations/capacity-planning/calculator/',
  'the decision trees': '/operations/distributed-troubleshooting/decision-trees/',
  'the page with the architecture': '/guides/how-engram-works/',
  'the error page': '/no/such/page/',
};

for (const colorScheme of ['light', 'dark'] as const) {
  for (const [name, path] of Object.entries(pages)) {
    test(`${name} has no accessibility violation in the ${colorScheme} scheme`, {
      tag: name === 'a runbook' ? [] : '@full',
    }, async ({ page }) => {
      await expectAccessible(page, path, colorScheme);
    });
  }

  test(`the search with its results has no accessibility violation in the ${colorScheme} scheme`, {
    tag: colorScheme === 'light' ? [] : '@full',
  }, async ({ page }) => {
    await page.emulateMedia({ colorScheme });
    await page.goto('/');
    await page.keyboard.press('Control+k');
    await page.locator('.pagefind-ui__search-input').fill('disk');
    await expect(page.locator('.pagefind-ui__result-title').first()).toBeVisible();
    // Grey bars stand for results that are still being read.
    await expect(page.locator('.pagefind-ui__loading')).toHaveCount(0);
    await expectNoViolation(page);
  });
}
