// What engram-ops makes of the answers of `engram`, also of a release that knows neither `backup check` nor `--own`.
import { expect, test } from 'vitest';
import { askBackups, countWrites } from '../../../ops/commands/backup/ask-engram.ts';
import { listRestoreWords, type RunEngram } from '../../../ops/commands/backup/engram-words.ts';
import { makeNode, nodes, request, targetMs } from '../procedures/backup/world.ts';

const answer = (code: number, out: unknown, err = '') => ({
  code,
  out: JSON.stringify(out) ?? '',
  err,
  firstAt: 0,
});

function runOldRelease(out: unknown): RunEngram {
  return async (_node, words) =>
    words.includes('check') || words.includes('--own')
      ? answer(2, undefined, 'Unknown option')
      : answer(0, out);
}

const question = { source: 'file:///b', targetMs, clusterId: 'c1', nodes };

test('an older release is asked for its list, without the snapshots of a later epoch or time', async () => {
  const row = {
    cluster_id: 'c1',
    cluster_epoch: 0,
    nodes,
    missing_nodes: [],
    restorable: true,
    timestamp: targetMs / 1_000,
  };
  const rows = [
    { ...row, snapshot_id: 'too-new', timestamp: row.timestamp + 1 },
    { ...row, snapshot_id: 'taken-back', cluster_epoch: 1 },
    { ...row, snapshot_id: 'good' },
  ];
  expect(await askBackups(runOldRelease(rows), makeNode('db-a'), question)).toMatchObject({
    chosen: { snapshot: 'good', isPresent: true },
    highestEpoch: 1,
    uncheckedOn: 'db-a',
  });
});

test('a location that cannot be read is an error with the hint of the node', async () => {
  const run = async () => answer(1, undefined, 'engram: It is away.\nhint: mount it\n');
  await expect(askBackups(run, makeNode('db-a'), question)).rejects.toMatchObject({
    details: ['engram: It is away.'],
    hint: 'mount it',
  });
});

test('on an older release, the archived writes of the node’s history are counted, and that is said', async () => {
  const row = { group: 'shop', first_at: 'A', last_at: 'B' };
  const rows = [
    { ...row, entries: 3, cluster_epoch: '0' },
    { ...row, entries: 9, cluster_epoch: '1-ab' },
  ];
  expect(await countWrites(runOldRelease(rows), request, [makeNode('db-a')])).toMatchObject([
    {
      groups: [{ writes: 3 }],
      gap: 'the release cannot count them, and only archived writes are counted',
    },
  ]);
});

test('an answer that cannot be read is never taken for no loss', async () => {
  const [count] = await countWrites(async () => answer(0, 'Permission denied'), request, [
    makeNode('db-a'),
  ]);
  expect(count?.gap).toContain('cannot be read');
});

test('logs are replayed unless the moment is that of the snapshot', () => {
  const wordsFor = (cutMs: number) => listRestoreWords(request, { snapshot: 's', cutMs, epoch: 1 });
  expect(wordsFor(targetMs - 1)).toContain('--until');
  expect(wordsFor(targetMs)).not.toContain('--until');
});
