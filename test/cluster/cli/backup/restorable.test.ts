// The check, the restore and the pruning must agree about what can be restored.
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { type Event, makeLocation, nameAt, toMs } from './location.ts';

const events: readonly Event[] = [
  ['snapshot', 1],
  ['write', 2],
  ['snapshot', 3],
  ['write', 4],
  ['write', 6],
];
const afterRestore: readonly Event[] = [
  ['election', 11],
  ['snapshot', 12],
  ['write', 13],
];

async function makeCluster() {
  const location = await makeLocation();
  await location.add('0', events, 10);
  await location.setHost('0');
  const { engram } = location;
  return {
    ...location,
    check: (more = '') => engram(`backup check --source URL${more}`),
    prune: async () =>
      (await engram('backup prune --source URL --keep-last 1 --older-than 0d --dry-run')).result,
    restore: async (from: number, to: number) =>
      (
        await engram(
          `restore --source URL --snapshot ${nameAt(from)} --archive URL/wal --until @${to} --dry-run`,
        )
      ).result,
  };
}

describe('damaged exports', () => {
  test('the export of another node stands in, and that is said', async () => {
    const cluster = await makeCluster();
    await cluster.damageExport(3, ['node-1', 'node-3']);
    const { ok, result } = await cluster.check();
    expect([ok, result.chosen.snapshot_id, result.faults.length]).toEqual([true, nameAt(3), 2]);
    expect(await cluster.restore(3, 7)).toMatchObject({ groups: [{ replayed: 2 }] });
  });

  test('without a good copy, the older snapshot is chosen, restored and kept', async () => {
    const cluster = await makeCluster();
    await cluster.damageExport(3);
    expect((await cluster.check(' --until @7')).result).toMatchObject({
      chosen: { snapshot_id: nameAt(1), problem: null },
      passed_over: [{ snapshot_id: nameAt(3), state: 'damaged' }],
    });
    expect(await cluster.restore(1, 7)).toMatchObject({ groups: [{ replayed: 4 }] });
    expect(await cluster.prune()).toMatchObject({ removed: [nameAt(3)], kept: [nameAt(1)] });
    expect((await cluster.engram('backup list --source URL')).result).toMatchObject([
      { restorable: false },
      { restorable: true },
    ]);
  });

  test('if none can be restored, the check fails and nothing is pruned', async () => {
    const cluster = await makeCluster();
    for (const minute of [1, 3]) await cluster.damageExport(minute);
    expect(await cluster.check()).toMatchObject({ ok: false, result: { chosen: null } });
    expect(await cluster.prune()).toMatchObject({ removed: [] });
  });

  test('one manifest that is damaged, and still valid, is outvoted', async () => {
    const cluster = await makeCluster();
    const path = join(cluster.backups, nameAt(3), 'node-1/export.json');
    await writeFile(path, (await readFile(path, 'utf8')).replace('"sequence": 3', '"sequence": 7'));
    expect(await cluster.check(' --until @7')).toMatchObject({ ok: true });
    expect(await cluster.restore(3, 7)).toMatchObject({ groups: [{ replayed: 2 }] });
  });
});

describe.each([
  ['a missing segment', 4, null],
  ['a damaged segment', 4, 'x'],
  ['a damaged manifest', -1, '{'],
])('%s', (_, at, text) => {
  test.each(['node-1', 'node-3'])('of %s is made good by the other logs', async (node) => {
    const cluster = await makeCluster();
    await cluster.damageLog(node, at, text);
    expect(await cluster.check()).toMatchObject({
      ok: true,
      result: { faults: [expect.stringContaining(node)] },
    });
    expect(await cluster.restore(3, 7)).toMatchObject({
      groups: [{ replayed: 2 }],
      faults: [expect.stringContaining(node)],
    });
  });

  test('of two nodes fails the check and the restore, with a sentence', async () => {
    const cluster = await makeCluster();
    for (const node of ['node-1', 'node-2']) await cluster.damageLog(node, at, text);
    expect(await cluster.check()).toMatchObject({
      ok: false,
      result: { chosen: { logs_broken: true } },
    });
    await expect(cluster.restore(3, 7)).rejects.toMatchObject({ name: 'StartError' });
  });
});

test('what comes before a damaged segment can still be restored', async () => {
  const cluster = await makeCluster();
  for (const node of ['node-1', 'node-2']) await cluster.damageLog(node, 4, null);
  expect((await cluster.check()).result.chosen.reach_ms).toBe(toMs(6) - 1);
  expect(await cluster.restore(3, 5)).toMatchObject({ groups: [{ replayed: 1 }] });
});

test('a moment behind the archive is not reached, and the moment of a snapshot needs no logs', async () => {
  const cluster = await makeCluster();
  expect(await cluster.check(' --until @20')).toMatchObject({
    ok: false,
    result: { chosen: { logs_broken: false, reach_ms: toMs(10) + 1_000 } },
  });
  const { chosen } = (await cluster.check(' --until @9')).result;
  expect(chosen.holders).toEqual(['node-1', 'node-2', 'node-3']);
  for (const node of ['node-1', 'node-2']) await cluster.damageLog(node, -1, null);
  expect(await cluster.check(' --until @3')).toMatchObject({ ok: true });
});

describe('histories', () => {
  async function makeRestored() {
    const cluster = await makeCluster();
    await cluster.add('1-aaaaaaaa', afterRestore, 15);
    await cluster.setHost('1-aaaaaaaa');
    return cluster;
  }

  test('after a restore without a new backup, only the earlier history can be restored', async () => {
    const cluster = await makeCluster();
    await cluster.setHost('1-aaaaaaaa');
    expect((await cluster.check()).result.chosen).toMatchObject({ present_history: false });
    expect(await cluster.check(' --until @7')).toMatchObject({ ok: true });
    expect(await cluster.prune()).toMatchObject({ kept: [nameAt(3)] });
  });

  test('each moment is restored from the history that the cluster was in, also after a second restore', async () => {
    const cluster = await makeRestored();
    await cluster.setHost('2-bbbbbbbb');
    expect(await cluster.check(' --until @14')).toMatchObject({
      ok: true,
      result: { chosen: { snapshot_id: nameAt(12) }, highest_epoch: 1 },
    });
    expect(await cluster.check(' --until @7')).toMatchObject({
      ok: true,
      result: { chosen: { snapshot_id: nameAt(3) } },
    });
  });

  test.each(['0', '1-bbbbbbbb'])(
    'a snapshot from before a revert does not count in history %s',
    async (history) => {
      const cluster = await makeRestored();
      await cluster.add('0', events, 20);
      await cluster.setHost(history);
      expect((await cluster.check(' --until @18')).result).toMatchObject({
        chosen: { snapshot_id: nameAt(3), problem: null },
        passed_over: [{ state: 'abandoned' }],
      });
      expect(await cluster.prune()).toMatchObject({ kept: [nameAt(3)] });
    },
  );

  test('a host without data takes the history from the archive, where a node that was left out does not count', async () => {
    const location = await makeLocation();
    const choose = async () => (await location.engram('backup check --source URL')).result.chosen;
    await location.add('0', events, 10);
    await location.add('1-aaaaaaaa', afterRestore, 15);
    await location.archive('node-3', '0', events, 30);
    expect(await choose()).toMatchObject({ snapshot_id: nameAt(12), present_history: true });
    await location.archive('node-2', '0', events, 30);
    expect(await choose()).toMatchObject({ snapshot_id: nameAt(3), present_history: true });
  });

  test('a node that was left out of a restore does not prune the backup of the others', async () => {
    const cluster = await makeRestored();
    await cluster.setHost('0');
    expect(await cluster.prune()).toMatchObject({ removed: [nameAt(1)] });
  });

  test('the logs of another restore with the same number are not replayed, although their positions fit', async () => {
    const cluster = await makeRestored();
    await cluster.add(
      '1-bbbbbbbb',
      [
        ['election', 21],
        ['snapshot', 22],
        ['write', 23],
      ],
      30,
    );
    await cluster.setHost('0');
    await expect(cluster.restore(12, 25)).rejects.toThrow('after the end of the archived logs');
  });
});

test('the newest export from before an upgrade stays, and so does the one before it if that one is damaged', async () => {
  const cluster = await makeCluster();
  await cluster.add('0', [...events, ['snapshot', 7]], 10);
  await cluster.add('0', events, 10, 'before the upgrade to 0.3.0');
  expect(await cluster.prune()).toMatchObject({
    removed: [nameAt(1)],
    spared: [{ snapshot_id: nameAt(3), reason: expect.stringContaining('upgrade') }],
  });
  await cluster.damageExport(3);
  expect(await cluster.prune()).toMatchObject({ removed: [] });
});

test('an export that is not old enough stays', async () => {
  const { engram } = await makeCluster();
  const prune = async (age: string) =>
    (await engram(`backup prune --source URL --keep-last 1 --older-than ${age} --dry-run`)).result
      .removed;
  expect([await prune('99m'), await prune('98m')]).toEqual([[], [nameAt(1)]]);
});

describe('the writes of a node after a moment', () => {
  const all: readonly Event[] = [...events, ['election', 11], ['write', 12]];
  const line = 'wal-replay --archive URL/wal --from @1 --to @99 --dry-run --own';

  test.each([1, 6])(
    'are counted from its own log, which begins at record %d, and from the archive',
    async (first) => {
      const cluster = await makeCluster();
      await cluster.setHost('0', all, first);
      expect((await cluster.engram(line)).result).toMatchObject({
        complete: true,
        groups: [{ group: 'orders', writes: 4 }],
      });
    },
  );

  test('are not called complete if a part is in neither', async () => {
    const cluster = await makeCluster();
    await cluster.setHost('0', all, 6);
    await cluster.damageLog('node-1', 3, null);
    expect((await cluster.engram(line)).result).toMatchObject({
      complete: false,
      groups: [{ writes: 3 }],
    });
  });

  test('include those that a restore has put into its data', async () => {
    const cluster = await makeCluster();
    await cluster.engram(
      `restore --source URL --snapshot ${nameAt(3)} --archive URL/wal --until @5`,
    );
    expect((await cluster.engram(line)).result).toMatchObject({
      complete: true,
      groups: [{ writes: 2 }],
    });
  });
});
