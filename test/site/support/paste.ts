import type { Locator, Page } from '@playwright/test';

/** With the keyboard alone. Returns what the step says about the text. */
export async function paste(page: Page, stepId: string, text: string): Promise<Locator> {
  const step = page.locator(`#step-${stepId}`);
  const box = step.locator('textarea');
  await step.getByText('Paste what you got').waitFor();
  if (await box.isHidden()) await step.getByText('Paste what you got').press('Enter');
  await page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
  await box.press('Control+a');
  await box.press('Control+v');
  return step.locator('.pasted-result');
}
