// A backup location with exports and archived logs of three nodes, and the host of the first one.
import { mkdir, readdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { composeExport, encodeExport } from '../../../../cluster/backup/export-manifest.ts';
import { writeImageFile } from '../../../../cluster/backup/image-file.ts';
import { encodeLogManifest } from '../../../../cluster/backup/log-archive.ts';
import { type SnapshotManifest, snapshotId } from '../../../../cluster/backup/manifest.ts';
import { runFileWork } from '../../../../cluster/cli/file-work.ts';
import { parseCommandLine } from '../../../../cluster/cli/program.ts';
import { describeSegment } from '../../../../cluster/cli/wal/segments.ts';
import { createSystemDisk } from '../../../../cluster/io/system-disk.ts';
import { parseClusterEpoch } from '../../../../cluster/model/cluster-epoch.ts';
import { type Entry, entryTypes } from '../../../../cluster/model/entry.ts';
import { newIdentity, writeIdentity } from '../../../../cluster/node/disk/identity.ts';
import { createStore } from '../../../../cluster/store/store.ts';
import { encodeRecord, recordBytes } from '../../../../cluster/wal/record.ts';
import { segmentName } from '../../../../cluster/wal/segment.ts';
import { scratchFolder } from '../../../support/scratch.ts';

export const nodes = ['node-1', 'node-2', 'node-3'];
const copies = { voters: nodes, learners: [] };
const disk = createSystemDisk();

/** Times in these tests are minutes since the start of the cluster. */
export const toMs = (minute: number): number => Date.UTC(2026, 5, 1) + minute * 60_000;
export const nameAt = (minute: number): string => snapshotId(toMs(minute), () => false);

/** One entry of the only space: a write, the cut of a snapshot, or the first entry after an election. */
export type Event = readonly ['write' | 'snapshot' | 'election', minute: number];

function toEntry([kind, minute]: Event, sequence: number): Entry {
  const place = { epoch: 1, sequence, hlc: { wallMs: toMs(minute), counter: 0 } };
  if (kind === 'write') return { ...place, type: entryTypes.episodeStore, payload: null };
  if (kind === 'election') return { ...place, type: entryTypes.checkpoint, payload: copies };
  return {
    ...place,
    type: entryTypes.snapshotMarker,
    payload: { snapshot: nameAt(minute), copies },
  };
}

/** Each entry is a segment of its own. */
function toSegment(event: Event, sequence: number): Uint8Array {
  const { type, hlc, ...entry } = toEntry(event, sequence);
  const record = { group: 'orders', ...entry, hlc: [hlc.wallMs, 0], commit: 0 };
  const payload = Buffer.from(JSON.stringify(record));
  const bytes = new Uint8Array(recordBytes(payload));
  const timestampNs = BigInt(hlc.wallMs) * 1_000_000n;
  encodeRecord({ type, payload, sequence, timestampNs, durableSequence: sequence - 1 }, bytes, 0);
  return bytes;
}

const logIdOf = (history: string): string => history.replace('-', '').padStart(12, '0');

async function exportSnapshot(backups: string, cut: Entry, more: Partial<SnapshotManifest>) {
  const store = createStore();
  const position = { epoch: cut.epoch, sequence: cut.sequence };
  const id = snapshotId(cut.hlc.wallMs, () => false);
  const image = {
    group: 'orders',
    promised: null,
    position,
    hlc: cut.hlc,
    copies,
    commit: cut.sequence,
    state: store.snapshot(),
    entries: [],
  };
  for (const node of nodes) {
    const folder = join(backups, id, node);
    await mkdir(folder, { recursive: true });
    const written = await writeImageFile(disk, join(folder, 'orders.jsonl'), {
      about: null,
      images: [image],
    });
    const snapshot: SnapshotManifest = {
      format: 'engram-snapshot',
      version: 1,
      snapshot_id: id,
      description: null,
      time: cut.hlc,
      cluster_epoch: 0,
      cluster_id: 'c1',
      engram_version: '0.3.0',
      coordinator: 'node-1',
      nodes,
      groups: [
        {
          group: 'orders',
          ...position,
          root: store.rootHash(),
          memories: 0,
          ...copies,
          ...written,
        },
      ],
      ...more,
    };
    await writeFile(
      join(folder, 'export.json'),
      encodeExport(composeExport(snapshot, { node, wallMs: 0 })),
    );
  }
}

async function archiveLog(
  backups: string,
  node: string,
  history: string,
  events: readonly Event[],
  throughMs: number,
) {
  const folder = join(backups, 'wal', node, logIdOf(history));
  await mkdir(folder, { recursive: true });
  const segments = [];
  for (const [at, event] of events.entries()) {
    const bytes = toSegment(event, at + 1);
    const segment = describeSegment(bytes, at + 1);
    if (segment === null) throw new Error('Expected a record');
    await writeFile(join(folder, segment.name), bytes);
    segments.push(segment);
  }
  const about = {
    node_id: node,
    log_id: logIdOf(history),
    cluster_id: 'c1',
    cluster_epoch: history,
  };
  const manifest = encodeLogManifest({
    format: 'engram-wal-archive',
    version: 1,
    ...about,
    through_ms: throughMs,
    segments,
    pruned_to: 0,
  });
  await writeFile(join(folder, 'wal.json'), manifest);
}

export async function makeLocation() {
  const folder = await scratchFolder({});
  const [backups, data, config] = [
    join(folder, 'backups'),
    join(folder, 'data'),
    join(folder, 'engram.toml'),
  ];
  await writeFile(
    config,
    `[cluster]\nenabled = true\nnode_id = "node-1"\n[persistence]\ndata_root = "${data}"\n`,
  );
  const env = { ENGRAM_CONFIG: config };
  return {
    backups,
    /** Exports the snapshots among the events, and archives the logs at `through`, one node a second after the other. */
    async add(
      history: string,
      events: readonly Event[],
      through: number,
      description: string | null = null,
    ) {
      const cluster_epoch = parseClusterEpoch(history)?.number ?? 0;
      for (const [at, event] of events.entries())
        if (event[0] === 'snapshot')
          await exportSnapshot(backups, toEntry(event, at + 1), { cluster_epoch, description });
      for (const [at, node] of nodes.entries())
        await archiveLog(backups, node, history, events, toMs(through) + at * 1_000);
    },
    archive: (node: string, history: string, events: readonly Event[], through: number) =>
      archiveLog(backups, node, history, events, toMs(through)),
    /** Gives the host data of this history, whose own log has the events from `first` on. */
    async setHost(history: string, events: readonly Event[] = [], first = 1) {
      await mkdir(join(data, 'wal'), { recursive: true });
      const clusterEpoch = parseClusterEpoch(history) ?? { number: 0, recovery: '' };
      await writeIdentity(disk, data, {
        ...newIdentity('node-1'),
        clusterId: 'c1',
        clusterEpoch,
        logId: logIdOf(history),
      });
      for (const [at, event] of events.entries())
        if (at + 1 >= first)
          await writeFile(join(data, 'wal', segmentName(at + 1)), toSegment(event, at + 1));
    },
    async damageExport(minute: number, holders = nodes) {
      for (const node of holders)
        await writeFile(join(backups, nameAt(minute), node, 'orders.jsonl'), '{');
    },
    /** `at` counts the files of the log from 0, with the manifest last. `text` null removes the file. */
    async damageLog(node: string, at: number, text: string | null) {
      const log = join(backups, 'wal', node, logIdOf('0'));
      const path = join(log, (await readdir(log)).sort().at(at) ?? '');
      await (text === null ? rm(path) : writeFile(path, text));
    },
    /** `URL` is the location, and `@N` a minute. */
    async engram(line: string) {
      const argv = `${line} --json`
        .replaceAll('URL', () => pathToFileURL(backups).href)
        .replaceAll(/@(\d+)/g, (_, minute) => `${toMs(Number(minute)) / 1_000}`);
      const parsed = parseCommandLine(argv.split(' '), env);
      if (parsed.kind !== 'files') throw new Error(JSON.stringify(parsed));
      const { ok, text } = await runFileWork(parsed.work, { env, wallMs: toMs(100) });
      return { ok, result: JSON.parse(text) };
    },
  };
}
