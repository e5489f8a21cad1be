// What a reader sees of a runbook: that it was tested, where they are, and commands and examples that they can read.
import { expect, test } from '@playwright/test';
import { Operator } from '../support/operator.ts';

const upgrade = '/operations/rolling-upgrades/rolling-upgrade/';

test('the first screen of a procedure says how it was tested, and its first command is directly below', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await page.goto(upgrade);
  const line = page.locator('.test-line');
  await expect(line).toContainText(
    /on \d+ \w+ \d{4} with release [\d.]+, against a stand-in for Engram.*High risk.*min/s,
  );
  await expect(line).toBeInViewport();
  const command = await page.locator('.is-command').first().boundingBox();
  expect(command?.y).toBeLessThan(900 * 1.25);
  await expect(page.locator('#step-plan-upgrade .output-example')).toContainText('Plan: upgrade');
});

test('the list of steps and the bar follow the reader', async ({ page }) => {
  const operator = new Operator(page);
  await operator.open(upgrade, { TARGET_VERSION: '0.2.0', BACKUPS: 'none' });
  await expect(operator.bar).toContainText('Step 1 of 4');
  await operator.paste('Plan: upgrade from 0.1.0 to 0.2.0');
  await expect(operator.bar).toContainText('Step 2 of 4');
  const steps = page.getByRole('list', { name: 'Steps' });
  await expect(steps.locator('[data-state="passed"]')).toHaveText([/^Plan\s*done$/]);
  await expect(steps.locator('[aria-current]')).toHaveText(['Run']);
});

test('on a phone, no word of a command is broken unless it is longer than the line', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto(upgrade);
  const broken = await page.locator('.is-command .code:visible').evaluateAll((lines) =>
    lines.flatMap((line) => {
      const tops: number[] = [];
      const walker = document.createTreeWalker(line, NodeFilter.SHOW_TEXT);
      for (let text = walker.nextNode(); text !== null; text = walker.nextNode())
        for (let at = 0; at < (text.textContent?.length ?? 0); at++) {
          const range = new Range();
          range.setStart(text, at);
          range.setEnd(text, at + 1);
          tops.push(range.getBoundingClientRect().top);
        }
      return [...line.textContent.matchAll(/(?<!\S)\S{2,24}(?!\S)/g)]
        .filter(
          ({ index, 0: word }) =>
            Math.abs(Number(tops[index]) - Number(tops[index + word.length - 1])) > 8,
        )
        .map(([word]) => word);
    }),
  );
  expect(broken).toEqual([]);
});

test('a long host name leaves the bar’s link its room', async ({ page }) => {
  const host = `db-7.${'a-long-part-of-a-name.'.repeat(5)}example`;
  await page.goto(`/operations/runbooks/engram-node-down?node=${host}`);
  const link = await page.locator('.incident-next a').boundingBox();
  expect(link?.height).toBeLessThan(30);
  expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBe(0);
});

test('a print has no tabs and asks for no value twice', async ({ page }) => {
  await page.goto(upgrade);
  await expect(page.getByText('Continue an incident')).toBeVisible();
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator(':is(.tab-list, .value.is-added):visible')).toHaveCount(0);
});
