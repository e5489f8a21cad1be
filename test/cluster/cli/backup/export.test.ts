import { cp, mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { decodeManifest, encodeManifest } from '../../../../cluster/backup/manifest.ts';
import { runFileWork } from '../../../../cluster/cli/file-work.ts';
import { parseCommandLine } from '../../../../cluster/cli/program.ts';
import { addForeignBackups } from '../../../../ops/testbed/hosts/machine/lived-in-secrets.ts';
import { makeNodeFolder, snapshot } from './node-folder.ts';

const wallMs = Date.UTC(2026, 5, 30);

async function makeNode(options = {}) {
  const { folder, source, config } = await makeNodeFolder(options);
  const exported = join(folder, 'backups');
  return {
    source,
    exported,
    async engram(line: string) {
      const url = pathToFileURL(exported).href;
      const argv = line
        .replace('ID', () => snapshot)
        .replace('URL', () => url)
        .split(' ');
      const parsed = parseCommandLine(['backup', ...argv], { ENGRAM_CONFIG: config });
      if (parsed.kind !== 'files') throw new Error(JSON.stringify(parsed));
      return await runFileWork(parsed.work, { env: {}, wallMs });
    },
  };
}

const carryOut = 'export --snapshot ID --destination URL/n1';

test('what a node exports has the bytes of its snapshot and passes verification, also a second time', async () => {
  const node = await makeNode();
  expect(await node.engram(carryOut)).toMatchObject({ ok: true });
  expect(await node.engram(carryOut)).toMatchObject({ ok: true });
  const copy = await readFile(join(node.exported, 'n1/orders.jsonl'));
  expect(copy.equals(await readFile(node.source))).toBe(true);
  expect(await node.engram('verify --source URL --snapshot ID')).toEqual({
    ok: true,
    text: `${snapshot} node-1: 1 files verified\n`,
  });
  const { text } = await node.engram('list --source URL --json');
  expect(JSON.parse(text)).toMatchObject([{ nodes: ['node-1'], restorable: true }]);
});

test('a snapshot that is not complete is not exported', async () => {
  const node = await makeNode({ complete: false });
  await expect(node.engram(carryOut)).rejects.toThrow('is not complete on this node');
});

test('a damaged file of the snapshot gets no name in the backup, and there is no manifest', async () => {
  const node = await makeNode();
  await writeFile(node.source, '{}\n');
  await expect(node.engram(carryOut)).rejects.toThrow(
    'cannot be exported: its checksum does not match',
  );
  await expect(node.engram('verify --source URL')).rejects.toThrow('There is no export');
});

test('a place that holds another export is left alone', async () => {
  const [node, other] = [await makeNode(), await makeNode({ root: 'ff' })];
  await node.engram(carryOut);
  const manifest = join(node.exported, 'n1/export.json');
  await other.engram(carryOut);
  await writeFile(manifest, await readFile(join(other.exported, 'n1/export.json')));
  await expect(node.engram(carryOut)).rejects.toThrow('expected a separate location');
});

test.each([
  ['one changed byte', 'orders.jsonl', 'damaged'],
  ['a cut manifest', 'export.json', 'is not the manifest of an export'],
])('verification finds %s', async (_what, name, found) => {
  const node = await makeNode();
  await node.engram(carryOut);
  const path = join(node.exported, 'n1', name);
  const bytes = await readFile(path);
  bytes.writeUInt8(bytes.readUInt8(bytes.length - 4) ^ 1, bytes.length - 4);
  await writeFile(path, name === 'export.json' ? bytes.subarray(0, -9) : bytes);
  expect(await node.engram('verify --source URL')).toEqual({
    ok: false,
    text: expect.stringMatching(`${found}.*\nThe backup is damaged\n$`),
  });
});

test('content with another root hash than the copies had is found, although its checksum is right', async () => {
  const node = await makeNode({ root: 'ff' });
  await node.engram(carryOut);
  expect(await node.engram('verify --source URL')).toEqual({
    ok: false,
    text: expect.stringContaining('the root hash of'),
  });
});

test('prune says what would go, removes it only when asked to, and never the newest', async () => {
  const node = await makeNode();
  await node.engram(carryOut);
  const older = 'snap_2026_05_01_00_00_00';
  await cp(join(node.exported, 'n1'), join(node.exported, 'older'), { recursive: true });
  const path = join(node.exported, 'older/export.json');
  const manifest = JSON.parse(await readFile(path, 'utf8'));
  Object.assign(manifest.snapshot, { snapshot_id: older });
  manifest.snapshot.time.wallMs = Date.UTC(2026, 4, 1);
  await writeFile(path, JSON.stringify(manifest));
  const note = join(node.exported, 'older/note.txt');
  await writeFile(note, 'not ours');

  const line = 'prune --source URL --keep-last 1 --older-than 1d --json';
  const plan = { removed: [older], kept: [snapshot] };
  expect(JSON.parse((await node.engram(`${line} --dry-run`)).text)).toMatchObject(plan);
  expect(await readdir(join(node.exported, 'older'))).toContain('export.json');
  expect(JSON.parse((await node.engram(line)).text)).toMatchObject(plan);
  expect(await readdir(join(node.exported, 'older'))).toEqual(['note.txt']);
  expect(await node.engram('verify --source URL')).toMatchObject({ ok: true });
});

test('beside another cluster’s valid exports, list and prune take one cluster, and do not guess which', async () => {
  const node = await makeNode();
  await node.engram(carryOut);
  addForeignBackups(node.exported);
  expect(await node.engram('verify --source URL')).toMatchObject({ ok: true });
  const prune = 'prune --source URL --keep-last 1 --older-than 0d --json';
  for (const line of ['list --source URL', prune])
    await expect(node.engram(line)).rejects.toThrow('several clusters');
  const { text, note } = await node.engram(`${prune} --cluster-id c1`);
  expect(JSON.parse(text)).toMatchObject({ removed: [], kept: [snapshot] });
  expect(note).toContain('billing-1');
});

test('`prune-local` keeps the newest snapshots, the way back from an upgrade, and what it does not know', async () => {
  const node = await makeNode();
  const snapshots = join(node.source, '../..');
  const manifest = decodeManifest(await readFile(join(snapshots, snapshot, 'manifest.json')));
  if (manifest === null) throw new Error('The sample has no manifest');
  const idOf = (day: number) => `snap_2026_06_0${day}_00_00_00`;
  for (const day of [2, 3, 4, 5]) {
    const description = day === 2 ? 'before the upgrade to 0.2.0' : null;
    const time = { wallMs: Date.UTC(2026, 5, day), counter: 0 };
    await mkdir(join(snapshots, idOf(day)));
    const own = encodeManifest({ ...manifest, snapshot_id: idOf(day), description, time });
    await writeFile(join(snapshots, idOf(day), 'manifest.json'), own);
  }
  await mkdir(join(snapshots, idOf(6)));
  await cp(join(snapshots, snapshot), join(snapshots, 'legal-hold'), { recursive: true });
  expect((await node.engram('prune-local --keep-last 2')).text).toBe(
    'removed 2 snapshots, kept 3\n',
  );
  expect((await readdir(snapshots)).toSorted()).toEqual(['legal-hold', ...[2, 4, 5, 6].map(idOf)]);
});
