// A reader answers a page's questions, changes an answer, and puts names and a note into the log.
import { expect, type Page, test } from '@playwright/test';

test.use({ viewport: { width: 390, height: 800 } });

test.beforeEach(async ({ page }) => {
  await page.goto('/operations/node-care/with-questions/');
  await page.getByRole('button', { name: 'Answer: last-good' }).waitFor();
});

const choose = (page: Page, answer: string) =>
  page
    .getByRole('row')
    .filter({ has: page.getByText(answer, { exact: true }) })
    .getByRole('link')
    .click();

async function giveBuild(page: Page, build: string) {
  await page.locator('[data-steps="last-good"] .question input').fill(build);
  await page.keyboard.press('Enter');
}

test('an answer chooses the way and fills in the command, and another one takes that back', async ({
  page,
}) => {
  const [next, change] = [page.locator('.incident-next'), page.locator('[data-steps="roll-back"]')];
  await choose(page, 'errors');
  await expect(next).toContainText('2. Ask for the build');
  await page.getByRole('button', { name: 'Answer: last-good' }).click();
  await giveBuild(page, 'latest');
  await expect(page.locator('.question')).toContainText('it must be an integer');
  await giveBuild(page, '41');
  await expect(change).toContainText('BUILD=41');
  await expect(change).not.toHaveClass(/is-held/);

  await choose(page, 'no errors');
  await expect(next).toContainText('Verification');
  await expect(change).toHaveClass(/is-held/);
});

test('a link only suggests an answer, and the reader confirms it', async ({ page }) => {
  await page.goto('/operations/node-care/with-questions/?WHICH_LINE=errors&BUILD=41');
  const change = page.locator('[data-steps="roll-back"]');
  await expect(page.locator('[data-steps="which-line"]')).toContainText('link suggests “errors”');
  await choose(page, 'errors');
  await expect(change).not.toContainText('BUILD=41');
  await page.getByRole('button', { name: 'Answer: last-good' }).click();
  await expect(page.locator('[data-steps="last-good"] .question input')).toHaveValue('41');
  await page.keyboard.press('Enter');
  await expect(change).toContainText('BUILD=41');
});

test('the log has the reader, the second person and a note, also after a reload', async ({
  page,
}) => {
  await choose(page, 'errors');
  await page.getByRole('button', { name: 'Answer: last-good' }).click();
  await giveBuild(page, '41');
  await page.getByRole('button', { name: 'Let me copy it' }).click();
  await page.getByLabel('Who has agreed?').fill('bob');
  await page.keyboard.press('Enter');
  await page.locator('.incident-log summary').click();
  await page.getByLabel('Your name').fill('alice');
  await page.keyboard.press('Enter');
  await page.getByLabel('Note', { exact: true }).fill('<b>began</b> at 10:17');
  await page.keyboard.press('Enter');
  await page.reload();
  await page.locator('.incident-log summary').click();
  await expect(page.locator('.incident-log li').nth(-3)).toContainText(
    'roll-back with BUILD=41 was approved by bob',
  );
  await expect(page.locator('.incident-log li').nth(-2)).toContainText('The reader is alice');
  await expect(page.locator('.incident-log li').last()).toContainText(
    'roll-back: <b>began</b> at 10:17',
  );
});
