// A row of a decision never reads what follows `┆` on a line, so that a tool can quote logs there.
import { expect, test } from 'vitest';
import { shieldQuote } from '../../../host/index.ts';
import { chooseRow } from '../../../runner/judge/choose-row.ts';
import { judgePasted } from '../../../runner/judge/judge-pasted.ts';
import { allSteps } from '../../../runner/model/outline.ts';
import { parseRunbook } from '../../../runner/page/parse/parse-runbook.ts';
import { look, page, table } from '../plan/walk/walk-pages.ts';

function parseStep(afterCode: string) {
  const { runbook, diagnostics } = parseRunbook({
    path: 'p.md',
    text: page(look('tool') + afterCode),
  });
  const [step] = allSteps(runbook);
  expect(diagnostics).toEqual([]);
  if (step === undefined) throw new Error('The page has no step');
  return step;
}

const step = parseStep(
  table(
    '`Reverted` | Stop',
    '`error: <WHY>` | Continue',
    'no answer | Stop',
    'nothing | Continue',
    'anything else | Continue',
  ),
);

test.each([
  ['Reverted ┆ a quote', 0],
  ['log ┆ Reverted', 4],
  ['log ┆ Reverted ┆ again', 4],
  ['log ┆ a quote\nReverted', 0],
  ['┆ Reverted', 4],
  [`log ${shieldQuote('migration Reverted')}`, 4],
])('the output %j takes the row with the index %i', async (output, row) => {
  expect(await judgePasted(step, output, {})).toMatchObject({ problems: [], row });
});

test('a capture ends before the quote', async () => {
  const { captured } = await judgePasted(step, 'error: no space ┆ from the log', {});
  expect(captured).toEqual({ WHY: 'no space' });
});

test.each([
  ['connection refused', 2],
  ['the log says ┆ connection refused', 4],
])('the error %j takes the row with the index %i', (error, row) => {
  const seen = { stdout: new Uint8Array(), stderr: new TextEncoder().encode(error) };
  expect(step.decision && chooseRow(step.decision, step, seen, {})).toMatchObject({ row });
});

test('an expectation reads the whole line', async () => {
  const expecting = parseStep('```text expect\nlog ┆ Reverted\n```\n');
  expect((await judgePasted(expecting, 'log ┆ Reverted', {})).problems).toEqual([]);
  expect((await judgePasted(expecting, 'log ┆ other', {})).problems).toHaveLength(1);
});
