// A few of the random readers act on the built site, where no change that the model forbids may have a copy button,
// and no step a tick.
import { expect, type Page, test } from '@playwright/test';
import type { Incident } from '../../../runner/incident/log/index.ts';
import {
  type Action,
  describeAction,
  indexRecordings,
  type Move,
  RandomReader,
} from '../../promises/reader/random-reader.ts';
import { listRecordedRuns } from '../../promises/reader/recorded-runs.ts';
import { scheduleSeeds } from '../../support/seeds.ts';
import { readLibrary } from '../support/library.ts';
import { findStart, Operator } from '../support/operator.ts';

const library = readLibrary();
const soon = { timeout: 30_000 };
const recordings = indexRecordings(library, listRecordedRuns());

test.use({ actionTimeout: 30_000 });

for (const seed of scheduleSeeds(3, 30)) {
  test(`the random reader of SEED=${seed} is offered what the log allows`, async ({ page }) => {
    test.setTimeout(300_000);
    const reader = new RandomReader(library, recordings, seed);
    const operator = new Operator(page);
    await operator.open(findStart(library, reader.run));
    for await (const move of reader.act())
      await test.step(describeAction(move.action), async () => {
        await visit(operator, move.file);
        if (move.isTaken) await act(operator, move);
        await expect(async () => expect(await countResults(page)).toBe(move.results)).toPass(soon);
        await visit(operator, move.file);
        await compare(page, move);
      });
  });
}

/** Opens a page of the incident, as a link in its text does. A row may just be leading to another one. */
async function visit({ page }: Operator, file: string): Promise<void> {
  const { url } = library.getPage(file);
  await expect(async () => {
    const { path, key } = await page.evaluate(() => ({
      path: location.pathname,
      key: Object.keys(localStorage).find((each) => each.startsWith('runbook:incident:')),
    }));
    if (path !== url) await page.goto(`${url}?incident=${key?.split(':').at(-1)}`);
    await expect(page.getByText('Continue an incident')).toBeVisible();
    expect(new URL(page.url()).pathname).toBe(url);
  }).toPass(soon);
}

function countResults(page: Page): Promise<number> {
  return page.evaluate(() => {
    const key = Object.keys(localStorage).find((each) => each.startsWith('runbook:incident:'));
    const { entries = [] }: Partial<Incident> = JSON.parse(localStorage.getItem(key ?? '') ?? '{}');
    return entries.filter(({ kind }) => kind === 'result').length;
  });
}

async function compare(page: Page, { forbidden, offered, unticked }: Move): Promise<void> {
  const ticks = await page
    .locator('.facts [data-stage][data-state="passed"]')
    .evaluateAll((stages) => stages.map((stage) => stage.getAttribute('data-stage') ?? ''));
  // A row may have led past some steps of a stage, but not past its first.
  const firsts = ticks.map((ids) => ids.split(' ')[0]);
  expect(unticked.filter(({ id, each }) => !each && firsts.includes(id))).toEqual([]);
  for (const { id } of forbidden)
    await expect(page.locator(`#step-${id} .is-command .copy`)).toHaveCSS('display', 'none');
  for (const { id } of offered)
    await expect(page.locator(`#step-${id}`)).not.toHaveClass(/is-held/);
}

async function act(operator: Operator, move: Move): Promise<void> {
  const { page } = operator;
  const { action } = move;
  if ('block' in action) return await answer(operator, action, move);
  if (action.kind === 'type') return await type(operator, action.name, action.value);
  if (action.kind === 'reload') return void (await page.reload());
  if (action.kind === 'second') return await openSecond(page, action.name, action.value);
  if (action.kind === 'days') {
    await operator.waitDays();
    await page.reload();
    return await expect(operator.bar).toContainText('This log was last used on');
  }
  await operator.bar.getByText('Log', { exact: true }).click();
  if (action.kind !== 'back') return await handOver(operator, action.kind, move);
  await page.getByRole('button', { name: 'Take back the last answer' }).click();
  await page.keyboard.press('Escape');
}

/** The other tab is offered nothing that would turn this incident to its value. Its own log is removed again. */
async function openSecond(page: Page, name: string, value: string): Promise<void> {
  const keys = await page.evaluate(() => Object.keys(localStorage));
  const second = new Operator(await page.context().newPage());
  await second.open(`${new URL(page.url()).pathname}?${new URLSearchParams({ [name]: value })}`);
  await expect(second.page.locator('.open-work button, .incident-notice button')).toHaveCount(0);
  await second.page.close();
  await page.evaluate((kept) => {
    for (const key of Object.keys(localStorage))
      if (!kept.includes(key)) localStorage.removeItem(key);
  }, keys);
}

async function answer(
  operator: Operator,
  action: Extract<Action, { block: unknown }>,
  move: Move,
): Promise<void> {
  const { page } = operator;
  const [{ id }] = action.block.steps;
  const step = page.locator(`#step-${id}`);
  // A link to a step opens its fold and its tab.
  await page.evaluate((hash) => Object.assign(location, { hash }) && true, `#step-${id}`);
  if (action.kind === 'paste') return await operator.enter(step, action.text);
  if (action.kind !== 'click') {
    const panel = step.locator(action.kind === 'confirm' ? '.pasted-result' : '.step-basis');
    return await panel.getByRole('button', { name: 'Go on' }).click();
  }
  const via = action.block.steps[0].decision?.rows[action.row ?? -1]?.via;
  await operator.choose(step, action.row, via);
  if (move.wasAsked) {
    const anyway = page.locator('.question').getByRole('button', { name: 'Go on anyway' });
    await expect(anyway).toBeVisible();
    if (!action.insists) return;
    await anyway.click();
  }
  await operator.fillIn(action.captured);
}

/** The field may belong to a tab that is not shown, so this does not wait until it is visible. */
async function type(operator: Operator, name: string, value: string): Promise<void> {
  const { page } = operator;
  if ((await page.getByRole('tablist', { name, exact: true }).count()) > 0)
    return await operator.type(name, value);
  const field = page.locator(`.value [name="${name}"]`).first();
  await field.evaluate((input: HTMLInputElement, typed) => {
    input.value = typed;
    for (const kind of ['input', 'change']) input.dispatchEvent(new Event(kind, { bubbles: true }));
  }, value);
}

/** The same tab stands for the colleague's browser, once its storage is empty. */
async function handOver(operator: Operator, kind: 'link' | 'file', move: Move): Promise<void> {
  const { page } = operator;
  const download = kind === 'file' && page.waitForEvent('download');
  await page.getByRole('button', { name: download ? 'Save as a file' : 'Copy a link' }).click();
  if (!download) await expect(operator.bar).toContainText('Copied.');
  const carrier = download ? await (await download).path() : await operator.readClipboard();
  await page.goto('/');
  await page.evaluate(() => localStorage.clear());
  await operator.open(download ? library.getPage(move.file).url : carrier);
  if (download) await page.getByLabel('From a file').setInputFiles(carrier);
  await expect(operator.bar).toContainText('came with this link or file');
}
