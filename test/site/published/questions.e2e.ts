// An operator follows the page for an unknown cause on a phone, and answers its questions.
import { expect, test } from '@playwright/test';
import { Operator } from '../support/operator.ts';

test.use({ viewport: { width: 390, height: 844 } });

test('a change is chosen at its question, and another answer leads elsewhere', async ({ page }) => {
  const operator = new Operator(page);
  const unknownCause = '/operations/distributed-troubleshooting/unknown-cause/';
  await operator.open(unknownCause);
  await operator.paste('suspect: db-b is down\nStill wrong: 2 symptoms');
  await operator.bar.locator('a[href*="#step-"]').click();
  await operator.paste('Nodes are missing: db-b did not answer');
  await operator.bar.locator('a[href*="#step-"]').click();
  await operator.paste('Worth trying: site-d0fb3c');
  await operator.bar.locator('a[href*="#step-"]').click();
  await expect(operator.step).toHaveId('step-choose-change');

  await operator.choose(operator.step, 0, undefined);
  await operator.fillIn({ CHANGE: 'site-d0fb3c', NODE: 'db-b' });
  await expect(page).toHaveURL(/take-back-a-change/);
  await expect(page.locator('#step-preview')).toContainText('CHANGE=site-d0fb3c');

  await page.goBack();
  await operator.click(2, {}, undefined, page.locator('#step-choose-change'));
  await expect(operator.step).toHaveId('step-find-node');
  await operator.click(2, { NODE: 'db-b' });
  await operator.click(1);
  await expect(operator.step).toContainText('Is the host or the disk of db-b lost for good?');
  await operator.click(0);
  await expect(operator.step).toHaveId('step-hand-over');
});
