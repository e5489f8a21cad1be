// What the full run repeats, keeps and reports. The part here fails as each test tells it to.
import { expect, test } from 'vitest';
import { addCounts, countFailure } from '../../scripts/test/count.ts';
import { type PartRun, resetPart, runPart } from '../../scripts/test/full/run-part.ts';
import { summarizeParts } from '../../scripts/test/full/summary.ts';
import { parseOptions } from '../../scripts/test/options.ts';
import { scratchFolder } from '../support/scratch.ts';

/** `troubles`: by id, the message of each attempt that fails. `outside` belongs to no id. */
async function createRun(troubles: Record<string, string[]>) {
  const calls: string[] = [];
  const part: PartRun['part'] = {
    name: 'scenarios',
    run: async (ids, { seed, onResult }) => {
      calls.push(`${ids.join('')}@${seed}`);
      const counts = [...ids, 'outside'].flatMap((id) => {
        const trouble = troubles[id]?.shift();
        if (trouble === 'power cut') throw new Error(trouble);
        if (trouble === 'silence') return [];
        const count = trouble ? countFailure(id, trouble) : { passed: 1, failed: 0, failures: [] };
        onResult(id, count);
        return count;
      });
      return addCounts(counts);
    },
  };
  const first = { part, ids: ['a', 'b', 'c'], folder: await scratchFolder(), tree: 'old', seed: 7 };
  const resume = async (tree = 'old') => {
    const run = { ...first, tree, seed: 1 };
    await runPart(run);
    const { counts, notes } = summarizeParts([run]);
    return { ...addCounts(counts), notes: notes.join('\n') };
  };
  const start = () => {
    resetPart(first);
    return resume();
  };
  return { calls, start, resume };
}

test('a failure is repeated alone with its seed, and is flaky with its evidence if it then passes', async () => {
  const { calls, start } = await createRun({ b: ['no answer in time'] });
  const notes = expect.stringMatching(/1 flaky.*no answer in time.*logs: .*--seed 7 'b'/s);
  expect(await start()).toMatchObject({ passed: 3, failed: 0, notes });
  expect(calls).toEqual(['abc@7', 'b@7']);
});

test('after a fix only what failed runs again, and it is not flaky', async () => {
  const { calls, start, resume } = await createRun({ b: ['wrong', 'wrong'] });
  expect(await start()).toMatchObject({ passed: 2, failed: 1 });
  const notes = '2 of the results are from before the last change to this checkout.';
  expect(await resume('fixed')).toMatchObject({ passed: 3, failed: 0, notes });
  expect(calls).toEqual(['abc@7', 'b@7', 'b@7']);
});

test.for(['Not found:\n  m-1 on db-a', '+   "lost": 2,', '{"enough":true,"lost":1}'])(
  'a lost write stays red until the checkout changes: %j',
  async (message) => {
    const { start, resume } = await createRun({ b: [message] });
    for (const run of [start, resume, start]) expect((await run()).failed).toBe(1);
    expect((await resume('fixed')).failed).toBe(0);
  },
);

test('an interrupted run keeps its own results, and none of the run before it', async () => {
  const { calls, start, resume } = await createRun({ b: ['', 'power cut'] });
  await start();
  await expect(start()).rejects.toThrow('power cut');
  expect(await resume()).toMatchObject({ passed: 3, failed: 0 });
  expect(calls.at(-1)).toBe('bc@7');
});

test.for([{ outside: ['a process was left'] }, { b: ['silence'] }])(
  'a failure that no test reports is red, and repeats the part: %j',
  async (troubles) => {
    const { calls, start, resume } = await createRun(troubles);
    expect((await start()).failed).toBeGreaterThan(0);
    expect((await resume('fixed')).failed).toBe(0);
    expect(calls).toEqual(['abc@7', 'abc@7']);
  },
);

test('the seed is fixed unless a new one is asked for', () => {
  expect(parseOptions(['--full']).seed).toBe(1);
  expect(parseOptions(['--full', '--seed', 'new']).seed).toBeGreaterThan(1);
});

test('`remedies` is another name for the part `scenarios`', () => {
  expect(parseOptions(['--full', '--part', 'remedies']).parts).toEqual(['scenarios']);
});

test.for([
  '--resume',
  '--full --part nope',
  '--full --shard 3/2',
  '--seed x',
  '--full --resume --seed 2',
])('`%s` is refused', (args) => expect(() => parseOptions(args.split(' '))).toThrow());
