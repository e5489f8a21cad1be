import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { planOf } from '../../../ops/load/plan.ts';
import { createOperations } from '../../../ops/load/workload.ts';
import { createRandom } from '../../../ops/load/zipf.ts';
import { scratchFolder } from '../../support/scratch.ts';

async function planFrom(content: string | Buffer) {
  const workload = join(await scratchFolder(), 'workload');
  await writeFile(workload, content);
  return planOf({ workload, seed: '1' });
}

test('the shipped workload is that of the specification, and options take precedence', () => {
  const workload = 'deployments/load/specification.properties';
  expect(planOf({ workload })).toMatchObject({
    rate: 100_000,
    duration: 3_600_000,
    workload: { keys: 10_000_000, reads: 0.7, inserts: 0.05, skew: 0.99, valueBytes: 1_000 },
  });
  expect(planOf({ workload, rate: '5', keys: '7' })).toMatchObject({
    rate: 5,
    workload: { keys: 7 },
  });
});

test('a workload that was saved on Windows means the same', async () => {
  const plain = await planFrom('operationcount=500\ntarget=100\n');
  expect(plain).toMatchObject({ duration: 5_000, workload: { skew: 0, reads: 0.95 } });
  expect(await planFrom(Buffer.from('\uFEFFOperationCount = 500 \r\ntarget: 100'))).toEqual(plain);
});

test.each([
  ['# mine\nrecordcont=5', 'workload:2: Unexpected "recordcont=5"'],
  ['scanproportion=0.95', 'is not supported'],
  ['readproportion=0,7', '`0,7`, expected a number'],
  ['requestdistribution=hotspot', 'expected uniform, zipfian or latest'],
  ['', 'sets no property'],
])('the workload %j is refused', async (text, message) => {
  await expect(planFrom(text)).rejects.toThrow(message);
});

test('inserts are new memories, and `latest` reads mostly those', () => {
  const { workload } = planOf({
    distribution: 'latest',
    reads: '0.8',
    inserts: '0.2',
    keys: '1000',
  });
  const next = createOperations(workload, createRandom(1));
  const operations = Array.from({ length: 5_000 }, (_, index) => next(index));
  const inserts = operations.filter(({ isInsert }) => isInsert);
  const inserted = new Set(inserts.map(({ space, id }) => `${space}/${id}`));
  expect(inserted.size).toBe(inserts.length);
  expect(inserted.size / 5_000).toBeCloseTo(0.2, 1);
  const hits = operations.filter(
    ({ op, space, id }) => op === 'get' && inserted.has(`${space}/${id}`),
  );
  expect(hits.length).toBeGreaterThan(3_000);
});
