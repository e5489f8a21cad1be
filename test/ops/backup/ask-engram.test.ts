// What engram-ops makes of the answers of `engram`.
import { expect, test } from 'vitest';
import { askBackups, countWrites } from '../../../ops/commands/backup/ask-engram.ts';
import { listRestoreWords, type RunEngram } from '../../../ops/commands/backup/engram-words.ts';
import { makeNode, request, targetMs } from '../procedures/backup/world.ts';

const answer = (code: number, out: unknown, err = '') => ({
  code,
  out: JSON.stringify(out) ?? '',
  err,
  firstAt: 0,
});

const question = { source: 'file:///b', targetMs, clusterId: 'c1' };

test('a location that cannot be read is an error with the hint of the node', async () => {
  const run = async () => answer(1, undefined, 'engram: It is away.\nhint: mount it\n');
  await expect(askBackups(run, 'db-a', question)).rejects.toMatchObject({
    details: ['engram: It is away.'],
    hint: 'mount it',
  });
});

test('if a node cannot read its log, the archived writes of the node’s history are counted, and that is said', async () => {
  const row = { group: 'shop', first_at: 'A', last_at: 'B' };
  const rows = [
    { ...row, entries: 3, cluster_epoch: '0' },
    { ...row, entries: 9, cluster_epoch: '1-ab' },
  ];
  const run: RunEngram = async (_node, words) =>
    words.includes('--own') ? answer(1, undefined, 'It is damaged.') : answer(0, rows);
  expect(await countWrites(run, request, [makeNode('db-a')])).toMatchObject([
    {
      groups: [{ writes: 3 }],
      gap: 'the log cannot be read, and only archived writes are counted',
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
