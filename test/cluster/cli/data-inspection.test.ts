import { appendFile, mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { writeCheckpoint } from '../../../cluster/backup/checkpoint.ts';
import { runData } from '../../../cluster/cli/data/show.ts';
import { createSilentLogger } from '../../../cluster/io/logger.ts';
import { createSystemDisk } from '../../../cluster/io/system-disk.ts';
import { type Entry, entryTypes } from '../../../cluster/model/entry.ts';
import { newIdentity, writeIdentity } from '../../../cluster/node/disk/identity.ts';
import { takeFolder } from '../../../cluster/node/disk/running.ts';
import { openStorage } from '../../../cluster/node/disk/storage.ts';
import { parseDisk } from '../../../ops/client/disks.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { parseCommand } from './command-line.ts';

const disk = createSystemDisk();
const copies = { voters: ['db-a', 'db-b', 'db-c'], learners: [] };

function entryAt(sequence: number): Entry {
  const hlc = { wallMs: sequence * 1_000, counter: 0 };
  const place = { epoch: sequence < 4 ? 1 : 2, sequence, hlc };
  return sequence === 1
    ? { ...place, type: entryTypes.checkpoint, payload: copies }
    : { ...place, type: entryTypes.episodeStore, payload: 'x'.repeat(100) };
}

/** The log has six entries in several segments, and stays open as that of a running node does. */
async function writeData() {
  const folder = join(await scratchFolder(), 'data');
  await mkdir(folder);
  const clusterEpoch = { number: 1, recovery: '0a1b2c3d' };
  await writeIdentity(disk, folder, { ...newIdentity('db-a'), clusterId: 'c1', clusterEpoch });
  const storage = await openStorage(folder, {
    disk,
    logger: createSilentLogger(),
    wallMs: Date.now,
    onFailed: () => undefined,
    segmentBytes: 300,
  });
  onTestFinished(() => storage.close());
  const nothing = { ticket: 0, hardState: null, founders: null, installed: null };
  for (let sequence = 1; sequence <= 6; sequence += 1) {
    const entries = [entryAt(sequence)];
    await storage.persist('orders', { kind: 'persist', ...nothing, entries, commit: sequence - 1 });
  }
  const segments = (await readdir(join(folder, 'wal'))).map((name) => join(folder, 'wal', name));
  return {
    folder,
    first: segments[0] ?? '',
    second: segments[1] ?? '',
    last: segments.at(-1) ?? '',
  };
}

async function inspect(folder: string, ...words: string[]) {
  const env = { ENGRAM_DATA_DIR: folder, ENGRAM_CONFIG: '/nowhere/engram.toml' };
  const work = parseCommand('data', ['--inspect', ...words], env);
  if (work.kind !== 'data') throw new Error(JSON.stringify(work));
  return await runData(work, { env, wallMs: 0 });
}

async function readAsOperator(folder: string) {
  const { ok, text } = await inspect(folder, '--json');
  return parseDisk({ code: ok ? 0 : 1, out: text, err: '' });
}

test('an inspection tells the history, and how far each copy goes', async () => {
  const { folder } = await writeData();
  expect(await readAsOperator(folder)).toEqual({
    kind: 'data',
    history: { cluster: 'c1', epoch: 1, recovery: '0a1b2c3d' },
    lastWriteMs: 6_000,
    copies: [
      {
        group: 'orders',
        voters: copies.voters,
        last: { epoch: 2, sequence: 6 },
        commit: { epoch: 2, sequence: 5 },
        filling: false,
        epochs: [
          { epoch: 0, sequence: 0, began_ms: null },
          { epoch: 1, sequence: 1, began_ms: 1_000 },
          { epoch: 2, sequence: 4, began_ms: 4_000 },
        ],
      },
    ],
  });
  expect((await inspect(folder)).text).toContain(
    'orders: last entry 6 (epoch 2), committed 5 (epoch 2), voters db-a, db-b, db-c\nA node can start',
  );
});

test('an inspection leaves a torn tail alone, and creates no folder', async () => {
  const { folder, last } = await writeData();
  await appendFile(last, 'torn');
  const before = await readFile(last);
  expect(await readAsOperator(folder)).toMatchObject({ kind: 'data' });
  expect(await readFile(last)).toEqual(before);
  const parent = await scratchFolder();
  expect(await readAsOperator(join(parent, 'data'))).toEqual({ kind: 'empty' });
  expect(await readdir(parent)).toEqual([]);
});

test.each([
  ['first', 'expected one that continues at record 1'],
  ['second', 'records are missing'],
] as const)('no node could start without the %s segment', async (which, words) => {
  const data = await writeData();
  await rm(data[which]);
  expect(await readAsOperator(data.folder)).toEqual({
    kind: 'damaged',
    reason: expect.stringContaining(words),
  });
  expect(await inspect(data.folder)).toEqual({
    ok: false,
    text: expect.stringContaining('engram-ops node rebuild'),
  });
});

test.runIf(process.platform === 'linux')(
  'data is damaged if the running node writes to a segment that was deleted',
  async () => {
    const { folder, last } = await writeData();
    await takeFolder(disk, folder, process.pid);
    expect(await readAsOperator(folder)).toMatchObject({ kind: 'data' });
    await rm(last);
    expect(await readAsOperator(folder)).toEqual({
      kind: 'damaged',
      reason: expect.stringContaining(`${last}\`, which was deleted`),
    });
  },
);

test('a checkpoint counts as committed, and damage among its memories is found', async () => {
  const folder = await scratchFolder();
  const position = { epoch: 3, sequence: 40 };
  const image = {
    group: 'orders',
    promised: { epoch: 3, votedFor: null, filling: true as const },
    position,
    hlc: { wallMs: 9_000, counter: 0 },
    copies,
    commit: 40,
    state: { memories: ['first'] },
    entries: [],
  };
  await writeCheckpoint(disk, join(folder, 'checkpoints'), { record: 0, images: [image] });
  expect(await readAsOperator(folder)).toMatchObject({
    lastWriteMs: 9_000,
    copies: [{ last: position, commit: position, filling: true }],
  });
  const path = join(folder, 'checkpoints/checkpoint-0000000000000000.jsonl');
  await writeFile(path, (await readFile(path, 'utf8')).replace('first', 'worst'));
  expect(await readAsOperator(folder)).toMatchObject({ kind: 'damaged' });
});

test.each([
  [255, 'ssh: connect to host db-a port 22: No route to host\n', 'No route to host'],
  [2, "engram: unknown option '--inspect'\n", 'its release of Engram cannot inspect a disk'],
  [1, 'engram: Cannot read `/data`: permission denied.\nhint: use sudo\n', 'permission denied'],
  [null, '', 'did not answer in time'],
])('a disk is unknown if the command ends with %s', (code, err, words) => {
  expect(parseDisk({ code, out: '', err })).toEqual({
    kind: 'unknown',
    reason: expect.stringContaining(words),
  });
});
