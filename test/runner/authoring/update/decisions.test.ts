// Samples of steps that decide, or that run several times.
import { expect, test } from 'vitest';
import { PageUpdate } from '../../../../runner/authoring/update/rewrite/page-update.ts';
import { createUpdateTools } from '../../../../runner/authoring/update/update-tools.ts';
import { allSteps } from '../../../../runner/model/outline.ts';
import { observe, page, sample, sampleOf } from './update-page.ts';

/** Runs the first step once for each output. */
async function repeat(text: string, outputs: readonly string[], adds = false) {
  const tools = createUpdateTools('page.md');
  const runbook = tools.readPage(text);
  const [step] = runbook === undefined ? [] : allSteps(runbook);
  if (runbook === undefined || step === undefined) throw new Error('The page has a mistake');
  const update = new PageUpdate(text, runbook, tools, { adds });
  const settled = [];
  for (const stdout of outputs) {
    const observation = observe({ stdout });
    const verdict = await tools.judge(step, observation, {});
    const seen = { step, observation, verdict, variables: {}, findSecrets: () => [] };
    settled.push(await update.settle(seen));
  }
  return { update, settled, reasons: update.decisions.map(({ reason }) => reason) };
}

const varying = [expect.stringContaining('ran several times and printed different output')];

test('a repeated step gets the sample that holds for all its outputs', async () => {
  const { update, reasons } = await repeat(sample('text', 'v1', '<word>'), ['v2\na', 'v2\nb']);
  expect([sampleOf(update.text), reasons]).toEqual([['v2', '<word>'], []]);
});

test.each([
  ['old', 'new'],
  ['new', 'old'],
  ['new', 'newer', 'new'],
])('a sample stays if its step prints %s and then %s', async (...outputs) => {
  const text = sample('text', 'old');
  const { update, reasons } = await repeat(text, outputs);
  expect([update.text, update.samplesRewritten, reasons]).toEqual([text, 0, varying]);
});

test('no sample is added to a step whose outputs differ', async () => {
  const text = page('', '```bash', 'look', '```');
  const { update, reasons } = await repeat(text, ['a', 'b', 'a'], true);
  expect([update.text, reasons]).toEqual([text, varying]);
});

const table = '\n| If it reports | Then |\n| --- | --- |\n| `up` | Continue |\n';

test('a deciding step follows its row after its sample was rewritten', async () => {
  const { update, settled } = await repeat(sample('text', 'v1', '...') + table, ['v2\nup']);
  expect(update.text).toBe(sample('text', 'v2', '...') + table);
  expect(settled).toMatchObject([{ goesOn: true, verdict: { row: 0 } }]);
});

test('output without a row changes neither the table nor the sample, and ends the run', async () => {
  const text = sample('text', 'v1', '...') + table;
  const { update, settled, reasons } = await repeat(text, ['v2\ndown']);
  expect([update.text, settled[0]?.goesOn]).toEqual([text, false]);
  expect(reasons).toEqual([expect.stringContaining('no row of its table')]);
});

test('a deciding step that does not hold ends the run, and gets no first sample', async () => {
  const { settled } = await repeat(sample('text', 'up <integer below 3>') + table, ['up 7']);
  expect(settled[0]?.goesOn).toBe(false);
  const bare = page('', '```bash', 'look', '```') + table;
  expect((await repeat(bare, ['up'], true)).update.text).toBe(bare);
});
