/** `engram backup export|verify|list|check|prune|prune-local`. */

import type { ExportedSnapshot } from '../../backup/exported.ts';
import { listClusterIds } from '../../backup/own-cluster.ts';
import { StartError } from '../../errors.ts';
import type { BackupPlace } from '../../io/backup-place.ts';
import { createSystemDisk } from '../../io/system-disk.ts';
import { momentText } from '../moment.ts';
import { loadConfigToRead } from '../node-config.ts';
import type { BackupWork, LocalPruning } from './arguments.ts';
import { checkBackups } from './check.ts';
import type { BackupEdges, BackupOutput } from './edges.ts';
import { exportSnapshot } from './export.ts';
import { describeClusters, readHostData, requireOneCluster } from './own-exports.ts';
import { openPlace } from './place.ts';
import { pruneExports } from './prune.ts';
import { pruneLocal } from './prune-local.ts';
import { type Findings, findExports } from './read-exports.ts';
import { Backups, type Verdict } from './restorable.ts';
import { faultsOf } from './verify.ts';

export async function runBackup(
  work: BackupWork | LocalPruning,
  edges: BackupEdges,
): Promise<BackupOutput> {
  if (work.kind === 'prune-local') return await pruneLocal(work, edges);
  const place = await openPlace(work.place);
  if (work.kind === 'export') return await carryOut(work, place, edges);
  const { exports, unreadable } = await findExports(place);
  const host = await readHostData(edges.env);
  const wanted = work.clusterId ?? host.clusterId;
  // Verifying does no harm, so without a cluster it takes them all.
  const own =
    work.kind === 'verify' && wanted === null
      ? exports
      : requireOneCluster(exports, wanted, place.url);
  const others = describeClusters(exports.filter((one) => !own.includes(one)));
  const note =
    others === '' ? {} : { note: `note: left out the backups of other clusters: ${others}\n` };
  if (work.kind === 'verify')
    return { ...note, ...(await verify(work, place, { exports: own, unreadable })) };
  const backups = await Backups.open(place, own, wanted === host.clusterId ? host.history : null);
  switch (work.kind) {
    case 'list':
      return { ...note, ...(await list(work, place, backups)) };
    case 'backup-check':
      return {
        ...note,
        ...(await checkBackups(work, backups, listClusterIds(exports).length > 1)),
      };
    case 'prune':
      return { ...note, ...(await pruneExports(work, place, backups, edges.wallMs)) };
  }
}

async function carryOut(
  { snapshot, config: path, json }: Extract<BackupWork, { kind: 'export' }>,
  place: BackupPlace,
  { env, wallMs }: BackupEdges,
): Promise<BackupOutput> {
  const config = await loadConfigToRead(path, env, ({ storage }) => storage.snapshots);
  const order = { snapshot, node: config.nodeId, snapshots: config.storage.snapshots, wallMs };
  const { node_id, files } = await exportSnapshot(order, { disk: createSystemDisk(), place });
  const bytes = files.reduce((sum, file) => sum + file.bytes, 0);
  const done = {
    snapshot_id: snapshot,
    node_id,
    destination: place.url,
    files: files.length,
    bytes,
  };
  const sentence = `exported ${files.length} files (${bytes} bytes) of ${snapshot} from ${node_id} to ${place.url}\n`;
  return { ok: true, text: json ? toJson(done) : sentence };
}

/** Nothing found is no success: a mistyped place must not look like a good backup. */
async function verify(
  { snapshot, json }: Extract<BackupWork, { kind: 'verify' }>,
  place: BackupPlace,
  { exports, unreadable }: Findings,
): Promise<BackupOutput> {
  const wanted = exports.filter(
    ({ manifest }) => snapshot === null || manifest.snapshot.snapshot_id === snapshot,
  );
  if (wanted.length === 0 && unreadable.length === 0) {
    throw new StartError(
      `There is no export${snapshot === null ? '' : ` of \`${snapshot}\``} in \`${place.url}\`.`,
      {
        hint: `list the exports with \`engram backup list --source ${place.url}\``,
      },
    );
  }
  const rows = [];
  for (const found of wanted) {
    const faults = await faultsOf(place, found);
    const { node_id, files, snapshot: of } = found.manifest;
    rows.push({ snapshot_id: of.snapshot_id, node_id, files: files.length, faults });
  }
  const ok = unreadable.length === 0 && rows.every(({ faults }) => faults.length === 0);
  if (json) return { ok, text: toJson({ ok, exports: rows, unreadable }) };
  const lines = rows.flatMap(({ snapshot_id, node_id, files, faults }) =>
    faults.length === 0
      ? [`${snapshot_id} ${node_id}: ${files} files verified`]
      : faults.map((fault) => `${snapshot_id} ${node_id}: ${fault}`),
  );
  const damaged = unreadable.map((path) => `\`${path}\` is not the manifest of an export`);
  const conclusion = ok ? [] : ['The backup is damaged'];
  return { ok, text: `${[...lines, ...damaged, ...conclusion].join('\n')}\n` };
}

async function list(
  { json }: BackupWork,
  place: BackupPlace,
  backups: Backups,
): Promise<BackupOutput> {
  const rows = [];
  for (const one of backups.snapshots) rows.push(toRow(one, await backups.judge(one)));
  return { ok: true, text: json ? toJson(rows) : table(rows, place) };
}

function toRow(one: ExportedSnapshot, { state }: Verdict) {
  return {
    snapshot_id: one.snapshot,
    timestamp: one.cutMs / 1_000,
    cluster_id: one.manifest.cluster_id,
    cluster_epoch: one.clusterEpoch,
    nodes: one.exports.map(({ manifest }) => manifest.node_id).sort(),
    missing_nodes: one.missingNodes,
    missing_groups: one.missingGroups,
    restorable: state === 'restorable',
    state,
  };
}

function table(rows: readonly ReturnType<typeof toRow>[], place: BackupPlace): string {
  if (rows.length === 0) return `There are no exports in ${place.url}\n`;
  const lines = rows.map((row) => {
    const { snapshot_id, nodes, missing_nodes: missing, state, cluster_id } = row;
    const without = missing.length === 0 ? '' : `, not from ${missing.join(', ')}`;
    const cut = momentText(Math.round(row.timestamp * 1_000));
    return `${snapshot_id}  ${cut}  ${state}  from ${nodes.join(', ')}${without}  cluster ${cluster_id ?? 'unknown'}`;
  });
  return `${lines.join('\n')}\n`;
}

function toJson(value: unknown): string {
  return `${JSON.stringify(value, null, 2)}\n`;
}
