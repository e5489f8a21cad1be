import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { RecentOperations } from '../../../cluster/store/recent-operations.ts';

test('the newest operations are known, each at the place where it first stood', async () => {
  const ids = fc.integer({ min: 0, max: 30 }).map((n) => `op-${n}`);
  const property = fc.property(
    fc.integer({ min: 1, max: 10 }),
    fc.array(ids, { maxLength: 200 }),
    fc.array(ids, { maxLength: 10 }),
    (max, noted, restored) => {
      const recent = new RecentOperations({ newestMax: max, keptMs: 1, keptMax: 1 });
      const start = [...new Set(restored)].slice(0, max).map((id) => [id, 'restored'] as const);
      recent.replaceAll(start, null);
      // What it stands for: a list of pairs, searched from its beginning.
      const expected = start.map(([id, what]) => [id, what] as [string, string]);
      noted.forEach((id, index) => {
        recent.note(id, `${index}`, null);
        const known = expected.find(([one]) => one === id);
        if (known === undefined) expected.push([id, `${index}`]);
        else known[1] = `${index}`;
        if (expected.length > max) expected.shift();
        expect(recent.entries()).toEqual(expected);
        expect(recent.get(id)).toBe(`${index}`);
      });
    },
  );
  await fc.assert(property);
});

test.for(['*batch', '_request'])(
  "the cluster's own ids such as %s-1 stay few and displace no id of a client, also after a restart",
  (prefix) => {
    const limits = { newestMax: 2, keptMs: 1_000, keptMax: 10 };
    const running = new RecentOperations(limits);
    running.note('of-a-client', 'm', null);
    running.note(`${prefix}-0`, 's', null);
    running.forgetOld(5);
    const restarted = new RecentOperations(limits);
    restarted.replaceAll(running.entries(), running.forgottenToMs);
    for (const recent of [running, restarted]) {
      for (let count = 1; count <= 50; count += 1) recent.note(`${prefix}-${count}`, 's', 5);
      const ids = recent.entries().map(([id]) => id);
      expect(ids).toEqual(['of-a-client', `${prefix}-49`, `${prefix}-50`]);
      recent.forgetOld(1_006);
      expect(recent.entries()).toEqual([]);
    }
  },
);
