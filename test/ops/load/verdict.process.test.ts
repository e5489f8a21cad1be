// The exit code of a load. `load run` and `load merge` judge alike, and a merge needs no cluster.
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { partOf } from '../support/load-parts.ts';
import { root } from '../support/ops.ts';

const [first, second] = [partOf([5], 0, 2), partOf([5], 1, 2)];
const disturbed = { ...second, use: { ...second.use, others: 1 } };

test.each([
  ['within its limits', second, '--max-p99 1s', 0],
  ['above its limits', second, '--max-p99 1ms', 1],
  ['inconclusive and within its limits', disturbed, '--max-p99 1s', 3],
  ['inconclusive and above its limits', disturbed, '--max-p99-reads 1ms', 3],
  ['inconclusive and has no limits', disturbed, '--json', 0],
  ['made of shards that never overlapped', { ...second, startedAt: 5_000 }, '--max-p99 1s', 3],
])('a load that is %s', async (_what, other, limits, code) => {
  const { exitCode, stderr } = await execa(
    join(root, 'ops/bin/engram-ops'),
    ['load', 'merge', '-', ...limits.split(' ')],
    { input: [first, other].map((part) => JSON.stringify(part)).join('\n'), reject: false },
  );
  expect(exitCode, stderr).toBe(code);
});
