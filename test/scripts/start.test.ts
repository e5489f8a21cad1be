// What `npm start` tells a newcomer.
import { stripVTControlCharacters } from 'node:util';
import { expect, test } from 'vitest';
import { formatResult } from '../../scripts/start/progress.ts';
import { summarizeRuns } from '../../scripts/start/summary.ts';

test('each runbook gets one line, with its time or the reason why it did not run', () => {
  const runbooks = [
    { title: 'Add', scenario: { title: 'Under load' }, outcome: 'pass', durationMs: 2400 },
    { title: 'Drain', outcome: 'error', durationMs: 900 },
    { title: 'Heal', outcome: 'skip', reason: 'It needs nft' },
  ];
  const lines = runbooks.map(formatResult).map(stripVTControlCharacters);
  expect(lines).toEqual(['✓ Add › Under load  2 s', '✗ Drain  1 s', '- Heal  It needs nft']);
});

test('the summary counts failures and earlier passes, and names only gaps that the runs had', () => {
  const passed = { outcome: 'pass', steps: [] };
  expect(summarizeRuns({ runbooks: [passed, { outcome: 'fail', steps: [] }] })).toBe(
    '1 of 2 runbooks did their job on a test cluster; their other cases were left out.',
  );
  const reused = { ...passed, reused: {}, steps: [{ byHand: true }, { unchecked: true }] };
  expect(summarizeRuns({ runbooks: [reused] })).toMatch(
    /\(1 in an earlier run.*by hand, and some checks for lost data were left out/,
  );
});
