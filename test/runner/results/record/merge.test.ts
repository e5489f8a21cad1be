import { expect, test } from 'vitest';
import { mergeRuns } from '../../../../runner/results/record/merge.ts';
import { sketchRun } from './runs.ts';

const failed = { outcome: 'fail' };
const [tabA, tabB] = [{ given: { TAB: 'a' } }, { given: { TAB: 'b' } }];

test.for([
  ['a newer failure replaces a pass', [{}, failed], [2]],
  ['a newer pass replaces a failure', [failed, {}], [2]],
  ['the pass of one tab leaves the failure of another', [{ ...failed, ...tabA }, tabB], [1, 2]],
  ['a failed proof outlasts a pass without it', [{ ...failed, proofs: ['undo'] }, {}], [1, 2]],
  ['a pass with that proof ends it', [{ ...failed, proofs: ['undo'] }, { proofs: ['undo'] }], [2]],
  ['the runs of other tabs go once an input has changed', [tabA, { ...tabB, files: 'b' }], [2]],
  [
    'a run with a parameter never replaces that of the defaults',
    [{}, { ...tabA, files: 'b' }],
    [1, 2],
  ],
  ['another page is another test', [failed, { file: 'other.md' }], [1, 2]],
])('%s, whichever record has it', ([, sketches, minutes]) => {
  const [older, newer] = sketches.map((sketch, at) => sketchRun(at + 1, sketch));
  for (const merged of [mergeRuns([older], [newer]), mergeRuns([newer], [older])])
    expect(merged.map(({ ms }) => ms)).toEqual(minutes);
});

test('a scenario that has moved to another page has one run', () => {
  const scenario = { file: 'full.md', title: 'Full' };
  const moved = sketchRun(2, { scenario, file: 'other.md' });
  expect(mergeRuns([sketchRun(1, { scenario })], [moved])).toEqual([moved]);
});

test('a pass after a failure counts as a retry, unless something has changed between them', () => {
  const [same] = mergeRuns([sketchRun(1, failed)], [sketchRun(2)]);
  const [fixed] = mergeRuns([sketchRun(1, failed)], [sketchRun(2, { files: 'b' })]);
  expect([same?.retries, fixed?.retries]).toEqual([1, undefined]);
});

test('the proof of an undo outlasts a run without it, but not an edit of the undo', () => {
  const trace = (undo) => ({ values: {}, visits: [{ file: 'page.md', undo }] });
  const undos = [{ file: 'page.md', id: 'undo-start', digest: 'a', ms: 1 }];
  const proved = sketchRun(1, { trace: { ...trace('a'), undos } });
  const listUndos = (undo) =>
    mergeRuns([proved], [sketchRun(2, { trace: trace(undo) })])[0]?.trace?.undos;
  expect([listUndos('a'), listUndos('b')]).toEqual([undos, undefined]);
});
