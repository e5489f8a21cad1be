// Every kind of page under the content policy that the build gives it: nothing is refused, and nothing else is loaded.

import { expect } from '@playwright/test';
import { test } from '../support/reader.ts';

const kinds = [
  '/',
  '/alerts/',
  '/status/',
  '/operations/',
  '/operations/cluster-management/unplanned-node-failure/',
  '/operations/runbooks/engram-node-down/',
  '/operations/capacity-planning/calculator/',
  '/guides/how-engram-works/',
  '/reference/http-api/memories/',
  '/no-such-page/',
  '/runbooks.html',
  '/validation-report.html',
];

for (const path of kinds) {
  test(`${path} breaks no rule of its content policy`, {
    tag: path.includes('node-') ? [] : '@full',
  }, async ({ page }) => {
    const refused: string[] = [];
    page.on('console', (message) => {
      if (/content security policy/i.test(message.text())) refused.push(message.text());
    });
    await page.goto(path);
    await expect(page.locator('meta[http-equiv="content-security-policy"]')).toHaveCount(1);
    if (!path.endsWith('.html') && path !== '/no-such-page/') {
      await page.keyboard.press('Control+k');
      await page.locator('.pagefind-ui__search-input').fill('disk');
      await expect(page.locator('.pagefind-ui__result-title').first()).toBeVisible();
    }
    expect(refused).toEqual([]);
  });
}
