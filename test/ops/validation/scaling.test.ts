import { expect, test } from 'vitest';
import { ramp } from '../../../ops/load/ramp.ts';
import { baselineOf, judgeScaling } from '../../../ops/validation/scaling.ts';
import { measurementOf, sampleOf } from '../support/load-parts.ts';

async function addFourthNode(before: number, after: number, hostCpu = 40) {
  const resources = [sampleOf({ host_cpu_pct: hostCpu })];
  const rampOf = (capacity: number) =>
    ramp({ from: 1_000, to: 20_000, p99Ms: 100 }, async (rate) =>
      measurementOf(rate <= capacity ? 5 : 900, { rate, resources }),
    );
  const first = await rampOf(before);
  const headroom = {
    ramp: first,
    nodes: ['a', 'b', 'c'],
    criteria: [{ observed: first.conclusion }],
  };
  return judgeScaling(baselineOf(headroom as never, 4, true), await rampOf(after), 4);
}

test.each([
  [7_500, true],
  [7_000, false],
])('from 6000 a second to %i, a fourth node has added enough: %s', async (after, met) => {
  expect(await addFourthNode(6_000, after)).toMatchObject({
    criteria: [{ met }],
    doubt: undefined,
  });
});

test('no gain is computed without a first knee', async () => {
  await expect(addFourthNode(50_000, 50_000)).rejects.toThrow('raise --ramp-to');
  await expect(addFourthNode(500, 500)).rejects.toThrow('lower --rate');
});

test('a test cluster that has used up its host is not judged', async () => {
  await expect(addFourthNode(6_000, 6_000, 99)).rejects.toThrow('share their CPUs');
});
