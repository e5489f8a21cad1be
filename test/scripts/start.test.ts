// What `npm start` tells a newcomer.
import { stripVTControlCharacters } from 'node:util';
import { expect, test } from 'vitest';
import { formatResult } from '../../scripts/start/progress.ts';
import { summarizeRuns } from '../../scripts/start/summary.ts';

test('each runbook gets one line, and its steps get none', () => {
  const tap = [
    '# Subtest: Add (a.md)',
    '    ok 1 - step (one) # time=5.000ms',
    'ok 1 - Add (a.md) # time=2400.000ms',
    'not ok 2 - Drain (b.md) # time=900.000ms',
    'ok 3 - Heal (c.md) # SKIP It needs nft',
  ];
  const lines = tap.flatMap((line) => formatResult(line) ?? []).map(stripVTControlCharacters);
  expect(lines).toEqual(['✓ Add  2 s', '✗ Drain  1 s', '- Heal  It needs nft']);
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
