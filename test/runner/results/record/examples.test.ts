import { expect, test } from 'vitest';
import { formatRecord, parseRecord, type RecordedRun } from '../../../../runner/index.ts';

function createRun(end: 'fixed' | 'handed-over', row: number): RecordedRun {
  const step = { id: 'check', ms: 1, row, example: { output: end, values: {} } };
  return {
    ...{ file: 'page.md', outcome: 'pass', end, startedAt: '2027-01-01T00:00:00Z', ms: 1 },
    pages: { 'page.md': { digest: 'a', steps: [step] } },
  };
}

function listExamples(...runs: RecordedRun[]) {
  return parseRecord('record.json', formatRecord(runs)).flatMap(
    ({ pages }) => pages['page.md']?.steps[0]?.example?.output ?? [],
  );
}

test('a step shows the output of a hand-over only if no other run has reached it', () => {
  const stopped = createRun('handed-over', 0);
  expect(listExamples(stopped, createRun('fixed', 1))).toEqual(['fixed']);
  expect(listExamples(stopped)).toEqual(['handed-over']);
});
