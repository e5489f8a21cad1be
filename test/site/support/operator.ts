// An operator who has only a link, a browser and a terminal. It knows the page by what is visible.
import { expect, type Locator, type Page } from '@playwright/test';
import type { SiteLibrary } from '../../../runner/incident/log/index.ts';
import { moveIntoPast } from '../../promises/reader/random-reader.ts';
import type { TracedRun } from '../../promises/reader/recorded-runs.ts';

/** Returns the address at which a reader begins a recorded run. */
export function findStart(library: SiteLibrary, { file, trace }: TracedRun): string {
  const given = Object.entries({ ...trace.alert?.labels, ...trace.values });
  const query = new URLSearchParams(
    given.flatMap(([name, value]) => (value ? [[name, value]] : [])),
  );
  return `${library.getPage(file).url}?${query}`;
}

export class Operator {
  readonly page: Page;
  readonly bar: Locator;
  readonly step: Locator;

  constructor(page: Page) {
    this.page = page;
    this.bar = page.getByRole('region', { name: 'Incident' });
    this.step = page.locator('[aria-current="step"]');
  }

  /** `values`: what the person knows about planned work. */
  async open(url: string, values: Record<string, string> = {}): Promise<void> {
    await this.page.goto(url);
    await expect(this.page.getByText('Continue an incident')).toBeVisible();
    for (const [name, value] of Object.entries(values)) await this.type(name, value);
  }

  /** Fills in a field, or chooses a tab. */
  async type(name: string, value: string): Promise<void> {
    const tabs = this.page.getByRole('tablist', { name, exact: true }).first();
    if ((await tabs.count()) > 0) {
      const panel = this.page.locator(`[data-tab="${name}"][data-choice="${value}"]`).first();
      const label = (await panel.getAttribute('aria-label')) ?? '';
      await tabs.getByRole('tab', { name: label, exact: true }).click();
      return;
    }
    // The field stands where the value is first needed, which may be in a folded section.
    const field = this.page
      .locator(`.value:not(.is-added, [data-tab][hidden] *) input[name="${name}"]`)
      .first();
    const folds = field.locator('xpath=ancestor::details[not(@open)]/summary');
    while ((await folds.count()) > 0) await folds.first().press('Enter');
    await field.fill(value);
    await field.blur();
  }

  /** Follows the bar. Before an incident, that is the top of the page; after its end, the Rollback. */
  async copyNext(): Promise<{ id: string; command: string }> {
    const link = this.bar.locator('a[href*="#step-"]');
    const hasBegun = await link.isVisible();
    if (hasBegun) await link.click();
    const step = hasBegun ? this.step : await this.#findStart();
    await expect(step.locator('.answer')).toBeAttached();
    const id = (await step.getAttribute('id'))?.replace('step-', '') ?? '';
    // A question has nothing to copy.
    if ((await step.getAttribute('data-question')) !== null) return { id, command: '' };
    await this.copy(step);
    await expect(this.bar).toBeVisible();
    return { id, command: await this.readClipboard() };
  }

  /** Gives the click that a destructive step takes and the name of a second person, if the step asks for them. */
  async copy(step: Locator): Promise<void> {
    const consent = step.getByRole('button', { name: 'Let me copy it' });
    if (await consent.isVisible()) await consent.click();
    const secondPerson = step.getByLabel('Who has agreed?');
    if (await secondPerson.isVisible()) {
      await secondPerson.fill('Ben');
      await secondPerson.press('Enter');
    }
    await step.getByRole('button', { name: 'Copy to clipboard' }).click();
  }

  readClipboard(): Promise<string> {
    return this.page.evaluate(() => navigator.clipboard.readText());
  }

  async paste(output: string): Promise<void> {
    const step = await this.#pinStep();
    await this.enter(step, output);
    const result = step.getByRole('status').last();
    const said = await result.innerText();
    expect(said, output).not.toMatch(/Not as expected|Unexpected/);
    if (said.includes('Go on')) await result.getByRole('button', { name: 'Go on' }).click();
    if (said.includes('choose Done')) await this.click();
  }

  /** Pastes the text into the box of a step, which the page empties when it has judged the text. */
  async enter(step: Locator, text: string): Promise<void> {
    const box = step.locator('textarea');
    if (await box.isHidden()) await step.getByText('Paste what you got').click();
    await this.page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
    await box.press('Control+v');
    await expect(box).toHaveValue('');
  }

  /** `row`: from 0. `values`: those that the person reads in the output. `via`: the row that stands for a shared one. */
  async click(
    row?: number,
    values: Record<string, string> = {},
    via?: number,
    chosen?: Locator,
  ): Promise<void> {
    const step = chosen ?? (await this.#pinStep());
    await this.choose(step, row, via);
    await this.fillIn(values);
    if (row !== undefined)
      await expect(
        this.step.or(this.bar.getByText(/Stopped|the end|is needed|Not finished|no further step/)),
      ).toBeVisible();
  }

  /** Clicks Done or a row, and answers no question but the one about a shared row's cause. */
  async choose(step: Locator, row: number | undefined, via: number | undefined): Promise<void> {
    const rows = step.locator('xpath=following::table[1]/tbody/tr[not(@class="is-shared")]');
    const control =
      row === undefined
        ? step.getByRole('button', { name: /^(Done|Answer)/ })
        : rows
            .nth(via ?? row)
            .locator('a, button')
            .last();
    await control.click();
    if (via !== undefined) {
      const choice = this.page.locator('form', { hasText: 'Which cause does your output name?' });
      await choice.getByRole('combobox').selectOption(String(row));
      await choice.getByRole('button').click();
    }
  }

  /** Enters the values that a click has asked for. */
  async fillIn(values: Readonly<Record<string, string>>): Promise<void> {
    const form = this.page.locator('form', { hasText: /Enter this from your output|Your answer:/ });
    for (const [name, value] of Object.entries(values))
      await form.locator(`[name="${name}"]`).fill(value);
    if (Object.keys(values).length > 0) await form.getByRole('button').click();
  }

  async readLog(): Promise<string> {
    await this.bar.getByText('Log', { exact: true }).click();
    await this.bar.getByRole('button', { name: 'Copy as Markdown' }).click();
    await expect(this.bar).toContainText('Copied.');
    await this.page.keyboard.press('Escape');
    return this.readClipboard();
  }

  /** Lets three days pass for every log of this browser. */
  async waitDays(): Promise<void> {
    const stored = await this.page.evaluate(() => Object.entries(localStorage));
    const moved = stored
      .filter(([key]) => key.startsWith('runbook:incident:'))
      .map(([key, text]) => [key, JSON.stringify(moveIntoPast(JSON.parse(text)))]);
    await this.page.evaluate(
      (all) => void Object.assign(localStorage, all),
      Object.fromEntries(moved),
    );
  }

  async countEntries(words: string): Promise<number> {
    return (await this.readLog()).split(words).length - 1;
  }

  async #findStart(): Promise<Locator> {
    const isOver = await this.bar.getByText(/You have reached the end|Not finished/).isVisible();
    const heading = this.page.getByRole(
      'heading',
      isOver ? { name: 'Rollback', exact: true } : { level: 1 },
    );
    const fold = heading.locator('xpath=../../details[not(@open)]/summary');
    if (isOver && (await fold.count()) > 0) await fold.click();
    return heading
      .locator('xpath=following::*[starts-with(@aria-label, "Step ")]')
      .filter({ visible: true })
      .first();
  }

  async #pinStep(): Promise<Locator> {
    const step = (await this.step.count()) > 0 ? this.step : await this.#findStart();
    return this.page.locator(`#${await step.getAttribute('id')}`);
  }
}
