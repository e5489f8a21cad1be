import { expect, test, vi } from 'vitest';
import { headroomCheck, scalingCheck } from '../../../ops/validation/checks/load.ts';
import { measurementOf, sampleOf } from '../support/load-parts.ts';

// Conclusive ramps on real nodes need a quiet machine for minutes, so a model of a cluster answers here.
const measure = vi.hoisted(() => vi.fn());
vi.mock('../../../ops/load/measure.ts', () => ({ measure }));
vi.mock('../../../ops/load/fill.ts', () => ({ fillCluster: vi.fn() }));
vi.mock('../../../ops/validation/subject.ts', () => ({ awaitHealth: vi.fn() }));

const limits = { from: 1_000, to: 20_000, p99Ms: 100 };

async function addFourthNode(before: number, after: number, hostCpu = 40) {
  const resources = [sampleOf({ host_cpu_pct: hostCpu })];
  const takes = async (capacity: number, rate: number) =>
    measurementOf(rate <= capacity ? 5 : 900, { rate, resources });
  const context = {
    signal: new AbortController().signal,
    settings: { load: { rate: 4_000 }, step: 1_000, ramp: limits },
  };
  measure.mockImplementation(({ rate }) => takes(before, rate));
  const result = { ...(await headroomCheck.run(context as never)), nodes: [1, 2, 3] };
  measure.mockImplementation(({ rate }) => takes(after, rate));
  return await scalingCheck.run({
    ...context,
    nodes: [1, 2, 3, 4],
    report: { cluster: { test_hosts: 'namespaces' }, items: [{ id: 'headroom', result }] },
  } as never);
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
  await expect(addFourthNode(50_000, 50_000)).rejects.toThrow('Needs the knee');
});

test('a test cluster that has used up its host is not judged', async () => {
  await expect(addFourthNode(6_000, 6_000, 99)).rejects.toThrow('share their processors');
});
