// What the test commands choose, and what they count as a failure.
import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { choose } from '../../scripts/test/choose.ts';
import {
  addCounts,
  type Count,
  countFailure,
  describeCount,
  isGreen,
} from '../../scripts/test/count.ts';
import { parseOptions } from '../../scripts/test/options.ts';
import type { Part } from '../../scripts/test/parts.ts';
import { runPart } from '../../scripts/test/run-part.ts';
import { countResult, countVitest } from '../../scripts/test/vitest.ts';

const testFiles = globSync('test/**/*.{test,e2e}.ts').sort();

async function listChosen(...args: string[]): Promise<string[]> {
  const choices = await choose(parseOptions(args));
  return choices.flatMap(({ ids }) => ids).sort();
}

test('the full run has each test file in one part, and every scenario', async () => {
  const ids = await listChosen('--full');
  expect(ids.filter((id) => id.startsWith('test/'))).toEqual(
    testFiles.filter((file) => !file.startsWith('test/scenarios/')),
  );
  expect(new Set(ids.filter((id) => id.endsWith('.md')))).toEqual(
    new Set(globSync('content/_scenarios/*/*.md')),
  );
});

test('`npm test` has tests of every part, all of which `npm run check` has too', async () => {
  const quick = await listChosen();
  expect(quick.map((file) => file.split('/')[1])).toEqual(
    expect.arrayContaining(['cluster', 'content', 'deployments', 'lab', 'ops', 'runner', 'site']),
  );
  expect(await listChosen('--check')).toEqual(expect.arrayContaining(quick));
});

test('after `npm test`, `npm run check` repeats only the files that have taken a sample', async () => {
  const [quick, rest] = [await listChosen(), await listChosen('--check', '--skip-quick')];
  expect(new Set([...quick, ...rest])).toEqual(new Set(await listChosen('--check')));
  // A helper that took a sample for a file would be missed.
  const sampling = globSync('test/**/*.ts').filter(
    (file) =>
      !/^test\/support\/(?:sample|scope)\.ts$/.test(file) &&
      /^import \{[^}]*Quick\b/m.test(readFileSync(file, 'utf8')),
  );
  expect(rest.filter((id) => id.startsWith('test/') && quick.includes(id))).toEqual(
    sampling.sort(),
  );
});

test('`npm run check` does not load a file whose tests are all exhaustive', async () => {
  const file = 'test/examples/etcd.process.test.ts';
  expect(await listChosen('--check', file)).toEqual([]);
  expect(await listChosen('--full', file)).toEqual([file]);
});

test('the output ends with the five slowest files, and then the figures', () => {
  const counts = [3, 9, 1, 4, 20, 6].map((seconds) =>
    countResult(
      { name: `${seconds}.test.ts`, message: '', assertionResults: [], durationMs: seconds * 1000 },
      false,
    ),
  );
  expect(describeCount(addCounts(counts), [], false)).toBe(`
The slowest files:
   20.0 s  20.test.ts
    9.0 s  9.test.ts
    6.0 s  6.test.ts
    4.0 s  4.test.ts
    3.0 s  3.test.ts

0 passed, 0 failed, 0 left out`);
});

const pass: Count = { passed: 1, failed: 0, failures: [] };

/** Runs a part of the scenarios `a` and `b` that reports these results. */
function runReporting(results: Record<string, Count>): Promise<Count> {
  const ids = ['a', 'b'];
  const part: Part = {
    name: 'scenarios',
    list: () => ids,
    run: async (_, { onResult }) => {
      for (const [id, count] of Object.entries(results)) onResult(id, count);
      return addCounts(Object.values(results));
    },
  };
  return runPart({ part, ids }, { size: 'full', seed: 7 });
}

test('a failure of the full run names its log, and the command that repeats it', async () => {
  const { failures } = await runReporting({ a: pass, b: countFailure('b', 'no answer') });
  expect(failures.join('\n')).toMatch(/no answer.*scenarios\.log.*--part scenarios --seed 7 'b'$/s);
});

test('a file or scenario that reports no result is a failure', async () => {
  expect(await runReporting({ a: pass })).toMatchObject({ passed: 1, failed: 1 });
});

test('a run in which nothing passed is not green', () => {
  expect(isGreen(addCounts([]), false)).toBe(false);
});

test('an unhandled error, a crash and an unfinished test are failures', () => {
  const fileWith = (status: string) => ({
    name: 'a.test.ts',
    message: '',
    assertionResults: [{ fullName: 'it works', status, failureMessages: [] }],
  });
  expect(countVitest([fileWith('passed')], 0, false).failed).toBe(0);
  expect(countVitest([fileWith('passed'), 'unhandled'], 0, false).failed).toBe(1);
  expect(countVitest([fileWith('passed')], undefined, false).failed).toBe(1);
  expect(countVitest([fileWith('pending')], 0, false).failed).toBe(1);
});

test('the seed is fixed unless a new one is asked for', () => {
  expect(parseOptions(['--full']).seed).toBe(1);
  expect(parseOptions(['--full', '--seed', 'new']).seed).toBeGreaterThan(1);
});

test.for(['--part unit', '--full --part nope', '--full --shard 3/2', '--seed x'])(
  '`%s` is refused',
  (args) => expect(() => parseOptions(args.split(' '))).toThrow(),
);
