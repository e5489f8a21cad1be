// Reads real folders with the script that runs on hosts and in pods.
import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { parseNodeData, readFoldersScript } from '../../../ops/commands/backup/node-data.ts';
import { scratchFolder } from '../../support/scratch.ts';

function makeFolder(name: string, epoch: number, record?: object): Record<string, string> {
  const identity = { cluster_id: 'c1', cluster_epoch: epoch, recovery: epoch === 0 ? '' : 'ab' };
  const snapshot = { snapshot_id: 'snap_1', time: { wallMs: 500 }, groups: [{ voters: ['db-a'] }] };
  const restored = {
    cluster_epoch: epoch,
    previous_epoch: epoch - 1,
    until_ms: 900,
    restored_at_ms: 1_000,
    snapshot,
    ...record,
  };
  return {
    [`${name}/node.json`]: JSON.stringify(identity),
    [`${name}/wal/wal-1.log`]: '',
    ...(record && { [`${name}/restored.json`]: JSON.stringify(restored, null, 2) }),
  };
}

async function read(...folders: readonly Record<string, string>[]) {
  const root = `${await scratchFolder(Object.assign({}, ...folders))}/data`;
  return parseNodeData(
    'db-a',
    false,
    execFileSync('sh', ['-ec', readFoldersScript, 'sh', root], { encoding: 'utf8' }),
  );
}

const first = makeFolder('data.before-restore-1', 0);
const fromFirst = { previous_folder: 'data.before-restore-1' };

test('a host without data has no cluster', async () => {
  expect(await read()).toMatchObject({
    clusterId: undefined,
    history: '0',
    hasStarted: false,
    isSwapping: false,
    restores: [],
  });
});

test('the restores are followed through their folders, and one without --until has the time of its snapshot', async () => {
  const second = makeFolder('data.before-restore-1_2', 1, { ...fromFirst, until_ms: null });
  const data = makeFolder('data', 2, { previous_folder: 'data.before-restore-1_2' });
  expect(await read(first, second, data)).toMatchObject({
    history: '2-ab',
    restores: [
      { epoch: 2, momentMs: 900, earlierData: 'kept' },
      { epoch: 1, momentMs: 500, earlierData: 'kept' },
    ],
  });
});

test.each([
  [fromFirst, 'gone'],
  [{ previous_folder: null }, 'none'],
  [{}, 'kept'],
])('with %j in the record, the earlier data is %s', async (record, earlierData) => {
  const unnamed = makeFolder('data.before-restore-19700101T000001Z', 0);
  expect((await read(unnamed, makeFolder('data', 1, record))).restores).toMatchObject([
    { earlierData },
  ]);
});

test.each(['data.restoring', 'data.restored'])(
  'only %s beside the earlier folder is an interrupted swap',
  async (name) => {
    expect(await read(first, makeFolder(name, 1, fromFirst))).toMatchObject({
      isSwapping: true,
      clusterId: 'c1',
      history: '0',
      restores: [{ epoch: 1 }],
    });
  },
);

test('a restore that was taken back is remembered, and damaged files are no error', async () => {
  const damaged = { 'data/restored.json': '{' };
  expect(
    await read(makeFolder('data', 0), damaged, makeFolder('data.restored', 1, fromFirst)),
  ).toMatchObject({ restores: [], reverted: [{ epoch: 1 }] });
});
