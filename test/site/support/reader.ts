// `test` whose page stays open from one test to the next, as a reader's does: a new one costs four times as much as the
// page that is looked at. For tests that leave nothing in the browser.
import { test as base, type Page } from '@playwright/test';

export const test = base.extend<{ page: Page }, { openPage: Page }>({
  openPage: [
    async ({ browser }, use, { project }) => {
      const { baseURL, permissions, viewport } = project.use;
      const context = await browser.newContext({
        ...(baseURL === undefined ? {} : { baseURL }),
        ...(permissions === undefined ? {} : { permissions }),
        ...(viewport === undefined ? {} : { viewport }),
      });
      await use(await context.newPage());
      await context.close();
    },
    { scope: 'worker' },
  ],
  page: async ({ openPage, viewport }, use) => {
    openPage.removeAllListeners();
    if (viewport !== null) await openPage.setViewportSize(viewport);
    await openPage.emulateMedia({ media: null, colorScheme: null });
    await use(openPage);
    // An alert's link leaves its values behind.
    if (openPage.url().startsWith('http')) await openPage.evaluate(() => localStorage.clear());
  },
});
