/** `engram restore`. */

import { basename } from 'node:path';
import * as shlex from 'shlex';
import type { ReplayedGroup } from '../../backup/replay.ts';
import { nextEpoch, type RestoredRecord } from '../../backup/restored.ts';
import { StartError } from '../../errors.ts';
import type { BackupPlace } from '../../io/backup-place.ts';
import { replaceFile } from '../../io/disk.ts';
import { createSystemDisk } from '../../io/system-disk.ts';
import { clusterEpochText } from '../../model/cluster-epoch.ts';
import { catalogGroup } from '../../model/ids.ts';
import { revokedKeysName } from '../../node/revoked-keys.ts';
import type { BackupEdges, BackupOutput } from '../backup/edges.ts';
import { openPlace } from '../backup/place.ts';
import { momentText } from '../moment.ts';
import { loadNodeConfig } from '../node-config.ts';
import type { RestoreWork } from './arguments.ts';
import {
  buildingPath,
  type DataRoot,
  findFreePath,
  findPrevious,
  giveToOwner,
  inspectDataRoot,
  nameAside,
  readRestored,
  removeUnfinished,
  requireRoom,
  requireStopped,
  switchDataRoot,
} from './data-root.ts';
import { type FoundSnapshot, findSnapshot, readGroup } from './find-snapshot.ts';
import { type Renames, renameGroups, renameImage, requireRenames } from './rename.ts';
import { groupsAtCut, groupsUntil, type Replayed } from './replay.ts';
import { toImage, writeFolder } from './write-folder.ts';

export async function runRestore(work: RestoreWork, edges: BackupEdges): Promise<BackupOutput> {
  const config = await loadNodeConfig(work.config, edges.env);
  const disk = createSystemDisk();
  const node = config.nodeId;
  if (!work.dryRun) await requireStopped(disk, config.dataRoot);
  const root = await inspectDataRoot(disk, config.dataRoot, node);
  const building = buildingPath(root.path);
  const earlier = root.exists ? root.fresh : await readRestored(disk, building);
  const place = await openPlace(work.source);
  const found = await findSnapshot(
    place,
    work.snapshot,
    work.clusterId ?? root.identity?.clusterId ?? null,
  );
  const { groups: wanted, faults } = await wantedGroups(work, found);
  await requireNames(work, place, found, wanted);
  const groups = ownGroups(renameGroups(wanted, work.renames), node, found);
  const record = composeRecord(work, found, { node, root, wallMs: edges.wallMs });
  if (isDone(root, record))
    return report(work, { record, groups, root, faults, state: 'already', aside: null });
  // Read before anything is said to be possible, in a dry run as well.
  const images = await readImages(place, found, { groups, renames: work.renames });
  if (!work.dryRun) await removeUnfinished(root.path);
  await requireRoom(root.path, measureGroups(groups, found));
  if (work.dryRun)
    return report(work, { record, groups, root, faults, state: 'would', aside: null });
  const aside = root.exists ? await findFreePath(nameAside(root.path, edges.wallMs)) : null;
  // Data that no node has used is not worth going back to.
  const previous = earlier === null ? aside : findPrevious(root.path, earlier);
  await writeFolder(disk, building, {
    record: { ...record, previous_folder: previous && basename(previous) },
    incarnation: root.identity?.incarnation ?? 0,
    images,
  });
  const revoked = `${root.exists ? root.path : previous}/${revokedKeysName}`;
  if (previous !== null && (await disk.size(revoked)) !== null)
    await replaceFile(disk, `${building}/${revokedKeysName}`, await disk.read(revoked));
  await giveToOwner(root, building);
  await switchDataRoot(disk, root.path, aside);
  return report(work, { record, groups, root, faults, state: 'done', aside });
}

function measureGroups(groups: readonly ReplayedGroup[], { snapshot }: FoundSnapshot): number {
  const atCut = new Map(snapshot.groups.map(({ group, bytes }) => [group, bytes]));
  let bytes = 0;
  for (const { group, entries } of groups) {
    bytes += atCut.get(group) ?? 0;
    for (const entry of entries) bytes += Buffer.byteLength(JSON.stringify(entry));
  }
  return bytes;
}

/** Reads the catalog only where it is asked for. */
async function requireNames(
  { renames }: RestoreWork,
  place: BackupPlace,
  found: FoundSnapshot,
  groups: readonly ReplayedGroup[],
): Promise<void> {
  if (renames.size === 0) return;
  const { state } = await readGroup(place, found, catalogGroup);
  requireRenames(renames, groups, state);
}

async function wantedGroups(
  { until }: RestoreWork,
  { snapshot, isShared }: FoundSnapshot,
): Promise<Replayed> {
  if (until === null) return { groups: groupsAtCut(snapshot), faults: [] };
  return await groupsUntil(snapshot, await openPlace(until.archive), until.ms, isShared);
}

/** Those that this node votes in: learners get theirs from the primary. */
function ownGroups(
  groups: readonly ReplayedGroup[],
  node: string,
  { snapshot }: FoundSnapshot,
): readonly ReplayedGroup[] {
  const own = groups.filter(({ copiesAtEnd }) => copiesAtEnd.voters.includes(node));
  if (own.length > 0) return own;
  const holders = new Set(groups.flatMap(({ copiesAtEnd }) => copiesAtEnd.voters));
  throw new StartError(
    `\`${node}\` has no part of \`${snapshot.snapshot_id}\`, expected one of ${[...holders].sort().join(', ')}.`,
    {
      hint: 'if this node replaces another one, add `--rename OLD=NEW` on every node; otherwise, leave it stopped, and run `engram-ops node rebuild NODE` once the others are restored and alive',
    },
  );
}

async function readImages(
  place: BackupPlace,
  found: FoundSnapshot,
  { groups, renames }: { readonly groups: readonly ReplayedGroup[]; readonly renames: Renames },
) {
  const images = [];
  for (const group of groups) {
    const atCut = group.position.sequence === 0 ? null : await readGroup(place, found, group.group);
    images.push(toImage(group, atCut === null ? null : renameImage(atCut, renames)));
  }
  return images;
}

type About = { readonly node: string; readonly root: DataRoot; readonly wallMs: number };

function composeRecord(
  { until, clusterEpoch, renames }: RestoreWork,
  { snapshot }: FoundSnapshot,
  { node, root, wallMs }: About,
): RestoredRecord {
  const previous = root.fresh?.previous_epoch ?? root.identity?.clusterEpoch.number ?? 0;
  const untilMs = until?.ms ?? null;
  const epoch = nextEpoch({ snapshot, untilMs, renames, previous, wanted: clusterEpoch });
  if (typeof epoch === 'string') throw new StartError(epoch);
  return {
    format: 'engram-restored',
    version: 1,
    node_id: node,
    until_ms: untilMs,
    previous_epoch: previous,
    cluster_epoch: epoch.number,
    recovery: epoch.recovery,
    restored_at_ms: wallMs,
    ...(renames.size === 0 ? {} : { renamed: Object.fromEntries(renames) }),
    snapshot,
  };
}

function isDone({ fresh }: DataRoot, record: RestoredRecord): boolean {
  return fresh?.recovery === record.recovery && fresh.cluster_epoch === record.cluster_epoch;
}

type Report = {
  readonly record: RestoredRecord;
  readonly groups: readonly ReplayedGroup[];
  readonly root: DataRoot;
  readonly faults: readonly string[];
  readonly state: 'done' | 'would' | 'already';
  readonly aside: string | null;
};

function report(
  { json, config }: RestoreWork,
  { record, groups, root, faults, state, aside }: Report,
): BackupOutput {
  const { node_id, snapshot, until_ms: untilMs, cluster_epoch: number, recovery } = record;
  const moment = momentText(untilMs ?? snapshot.time.wallMs);
  const epoch = clusterEpochText({ number, recovery });
  const spaces = groups.map(({ group, position, entries }) => ({
    group,
    snapshot_sequence: position.sequence,
    replayed: entries.length,
    last_sequence: entries.at(-1)?.sequence ?? position.sequence,
  }));
  if (json) {
    const about = { snapshot_id: snapshot.snapshot_id, restored_to: moment, cluster_epoch: number };
    const rows = { recovery, groups: spaces, data_root: root.path, moved_aside: aside, faults };
    return {
      ok: true,
      text: `${JSON.stringify({ state, node_id, ...about, ...rows }, null, 2)}\n`,
    };
  }
  const verb = { done: 'restored', would: 'would restore', already: 'is already restored' }[state];
  const lines = [
    `${node_id} ${verb} to ${moment} from ${snapshot.snapshot_id}, cluster epoch ${epoch}`,
    ...spaces.map(
      (row) =>
        `  ${row.group}: sequence ${row.snapshot_sequence} of the snapshot, ${row.replayed} entries replayed`,
    ),
    ...faults.map((fault) => `${fault}, so the logs of the other nodes stand in`),
    `its data directory is ${root.path}`,
    ...(aside === null ? [] : [`the previous data is in ${aside}`]),
    ...(state === 'would'
      ? []
      : [
          'restore all nodes of the cluster before you start any of them',
          `to take this back, run \`${composeRevert(number, config, root.path)}\` here, and the like on every restored node`,
        ]),
  ];
  return { ok: true, text: `${lines.join('\n')}\n` };
}

/** It names the data directory, so that after a drill it cannot be aimed at the data of the host's real node. */
function composeRevert(epoch: number, config: string | null, dataRoot: string): string {
  const options = config === null ? [] : ['--config', config];
  const words = ['engram', 'restore', '--revert', `${epoch}`, ...options];
  return `env ENGRAM_DATA_DIR=${shlex.quote(dataRoot)} ${shlex.join(words)}`;
}
