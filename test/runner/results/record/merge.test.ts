import { expect, test } from 'vitest';
import { listResults } from '../../../../runner/results/record/history.ts';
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
  const first = sketchRun(1, { scenario });
  const history = [{ startedAt: first.startedAt, outcome: 'pass' }];
  expect(mergeRuns([first], [moved])).toEqual([{ ...moved, history }]);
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

const addEach = (runs) => runs.reduce((kept, run) => mergeRuns(kept, [run]), []);

test('two records of one test give one history, in either order and however often they are merged', () => {
  const runs = [{}, failed, {}, tabA, { files: 'b' }].map((sketch, at) => sketchRun(at, sketch));
  const [ours, theirs] = [0, 1].map((rest) => addEach(runs.filter((_, at) => at % 2 === rest)));
  const merged = mergeRuns(ours, theirs);
  expect(listResults(merged).map(({ startedAt, outcome }) => [startedAt, outcome])).toEqual(
    runs.toReversed().map(({ startedAt, outcome }) => [startedAt, outcome]),
  );
  expect(listResults(mergeRuns(theirs, ours))).toEqual(listResults(merged));
  expect(mergeRuns(merged, ours)).toEqual(merged);
});

test('a history has the last 30 results, and the last failure before them', () => {
  const runs = Array.from({ length: 50 }, (_, at) => sketchRun(at, at < 2 ? failed : {}));
  expect(listResults(addEach(runs)).map(({ startedAt }) => startedAt)).toEqual(
    [...runs.slice(20).toReversed(), runs[1]].map(({ startedAt }) => startedAt),
  );
});
