// How `.ci/run` chooses its scenarios from the record.
import { expect, test } from 'vitest';
import type { RecordedRun, RecordedStep } from '../../runner/index.ts';
import { chooseCovering } from '../../scripts/test/covering.ts';

/** A step is written as its id, or as `id:row`. */
function createRun(file: string, ms: number, places: string, page = 'page.md'): RecordedRun {
  const steps = places.split(' ').map((place): RecordedStep => {
    const [id = '', row] = place.split(':');
    return { id, ms: 1, ...(row !== undefined && { row: Number(row) }) };
  });
  return {
    file: page,
    scenario: { file, title: file },
    outcome: 'pass',
    startedAt: '2026-01-05T10:00:00.000Z',
    ms,
    pages: { [page]: { digest: '', steps } },
  };
}

const always = () => true;

test('the scenario that adds the most per second comes before one that reaches more', () => {
  const runs = [
    createRun('long', 100, 'a b c'),
    createRun('one', 40, 'd e'),
    createRun('two', 50, 'f g'),
  ];
  expect(chooseCovering(runs, 100, always)).toEqual({
    files: ['two', 'one'],
    ms: 90,
    reached: 4,
    reachable: 7,
  });
});

test('a scenario that adds nothing is left out, although there is time for it', () => {
  const runs = [createRun('whole', 10, 'a b'), createRun('part', 10, 'a')];
  expect(chooseCovering(runs, 100, always).files).toEqual(['whole']);
});

test('another row of a step counts, and so does a step of the same name on another page', () => {
  const runs = [
    createRun('first', 10, 'a:0'),
    createRun('second', 10, 'a:1'),
    createRun('third', 10, 'a:0', 'other.md'),
  ];
  expect(chooseCovering(runs, 100, always)).toMatchObject({ ms: 30, reached: 5 });
});

test('a scenario that is too long does not keep a shorter one out', () => {
  const runs = [createRun('long', 20, 'a b c d'), createRun('short', 10, 'e')];
  expect(chooseCovering(runs, 10, always).files).toEqual(['short']);
});

test('only scenarios that passed and still exist are chosen and counted', () => {
  const runs: RecordedRun[] = [
    { ...createRun('missed', 1, 'a'), outcome: 'fail', end: 'missed' },
    { ...createRun('none', 1, 'b'), scenario: undefined },
    createRun('removed', 1, 'c'),
    createRun('good', 10, 'd'),
  ];
  const choice = chooseCovering(runs, 100, (file) => file !== 'removed');
  expect(choice).toMatchObject({ files: ['good'], reachable: 1 });
});

test('the order of the record does not decide a tie', () => {
  const runs = [createRun('b', 10, 'x'), createRun('a', 10, 'y')];
  expect(chooseCovering(runs, 10, always).files).toEqual(['a']);
  expect(chooseCovering(runs.toReversed(), 10, always).files).toEqual(['a']);
});
