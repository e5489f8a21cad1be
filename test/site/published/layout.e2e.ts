// How the pages hold up: dark rooms, paper. Small screens: every-page.e2e.ts.
import { expect, test } from '@playwright/test';

test('the page follows the dark scheme of the system and keeps a choice made by hand', async ({
  page,
}) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.goto('/');
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await page.locator('starlight-theme-select select').first().selectOption('light');
  await page.reload();
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'light');
});

test('on paper, commands wrap and nothing is cut off', async ({ page }) => {
  await page.goto('/operations/cluster-management/unplanned-node-failure/');
  await page.emulateMedia({ media: 'print' });
  await page.setViewportSize({ width: 640, height: 900 });
  const cut = await page
    .locator('.step pre')
    .evaluateAll(
      (blocks) => blocks.filter((block) => block.scrollWidth > block.clientWidth + 1).length,
    );
  expect(cut).toBe(0);
  await expect(page.locator('.step .copy').first()).toBeHidden();
});

test('a drawing is printed in the same colours from both themes', async ({ page }) => {
  const printed = async (colorScheme: 'light' | 'dark') => {
    await page.emulateMedia({ media: 'print', colorScheme });
    await page.goto('/guides/how-engram-works/');
    await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme);
    return await page
      .locator('main svg :is(rect, text)')
      .evaluateAll((all) => all.map((shape) => getComputedStyle(shape).fill));
  };
  const light = await printed('light');
  expect(new Set(light).size).toBeGreaterThan(2);
  expect(await printed('dark')).toEqual(light);
});

test('the table of contents follows the reader through a runbook', async ({ page }) => {
  await page.goto('/operations/distributed-backup-restore/point-in-time-recovery/');
  await page
    .locator('.sl-heading-wrapper:has(#troubleshooting) ~ table')
    .first()
    .evaluate((table) => table.scrollIntoView());
  await expect(page.locator('starlight-toc [aria-current="true"]')).toHaveText('Troubleshooting');
});

for (const anchor of ['restart-the-node', 'when-to-escalate', 'tests'])
  test(`#${anchor} stays in view when the steps above it get their controls`, async ({ page }) => {
    await page.goto(`/operations/cluster-management/unplanned-node-failure/#${anchor}`);
    await expect(page.getByText('Continue an incident')).toBeVisible();
    await expect(page.locator(`#${anchor}`)).toBeInViewport();
  });

for (const [device, viewport] of Object.entries({
  desktop: { width: 1280, height: 720 },
  phone: { width: 390, height: 844 },
}))
  for (const [place, selector] of Object.entries({
    'a table': '.sl-heading-wrapper:has(#troubleshooting) ~ table',
    'a step': '#step-swap-back',
    'the title': 'h1',
  }))
    test(`a reader who is at ${place} on a ${device} stays there when the controls arrive late`, async ({
      page,
    }) => {
      const scrolled = Promise.withResolvers<void>();
      await page.route('**/_astro/start.*.js', async (route) => {
        await scrolled.promise;
        await route.continue();
      });
      await page.setViewportSize(viewport);
      await page.goto('/operations/distributed-backup-restore/point-in-time-recovery/');
      const block = page.locator(selector).first();
      const readTop = () => block.evaluate((each) => each.getBoundingClientRect().top);
      await block.evaluate((each) => each.scrollIntoView());
      const before = await readTop();
      await expect(page.getByText('Continue an incident')).toHaveCount(0);
      scrolled.resolve();
      await expect(page.getByText('Continue an incident')).toBeVisible();
      // Browsers scroll by whole pixels.
      expect(Math.abs((await readTop()) - before)).toBeLessThanOrEqual(1);
    });

test('code is printed in black from the dark theme', async ({ page }) => {
  await page.emulateMedia({ media: 'print', colorScheme: 'dark' });
  await page.goto('/operations/cluster-management/unplanned-node-failure/?node=db-b');
  await expect(page.locator('.value-line').first()).toBeVisible();
  // The lines with values are drawn again once the incident has loaded.
  const readColors = () =>
    page
      .locator('.is-command pre *')
      .evaluateAll((all) => [...new Set(all.map((part) => getComputedStyle(part).color))]);
  await expect.poll(readColors).toEqual(['rgb(0, 0, 0)']);
});
