/** `engram wal-replay`. */
import { readCheckpoint } from '../../backup/checkpoint.ts';
import { type GroupImage, ImageDamaged } from '../../backup/image.ts';
import type { ReplayedGroup } from '../../backup/replay.ts';
import { type RestoredRecord, recoveryOf } from '../../backup/restored.ts';
import { StartError } from '../../errors.ts';
import { createSystemDisk } from '../../io/system-disk.ts';
import { dataFolder } from '../../node/disk/data-folder.ts';
import type { BackupEdges, BackupOutput } from '../backup/edges.ts';
import { readHostData } from '../backup/own-exports.ts';
import { openPlace } from '../backup/place.ts';
import { momentText } from '../moment.ts';
import { loadConfigToRead, loadNodeConfig } from '../node-config.ts';
import { giveToOwner, inspectDataRoot, requireStopped } from '../restore/data-root.ts';
import { renameGroups } from '../restore/rename.ts';
import { groupsUntil } from '../restore/replay.ts';
import { toImage, writeFolder } from '../restore/write-folder.ts';
import type { WalReplayWork } from './arguments.ts';
import { countOwnWrites } from './own-writes.ts';
import { surveyLogs } from './survey.ts';

export async function runWalReplay(work: WalReplayWork, edges: BackupEdges): Promise<BackupOutput> {
  if (!work.dryRun) return await apply(work, edges);
  if (work.own) return await showOwnWrites(work, edges);
  const { clusterId } = await readHostData(edges.env, work.config ?? undefined);
  const { rows, faults } = await surveyLogs(await openPlace(work.archive), work, clusterId);
  const note = faults.length === 0 ? {} : { note: faults.map((one) => `note: ${one}\n`).join('') };
  if (work.json) return { ...note, ok: true, text: `${JSON.stringify(rows, null, 2)}\n` };
  const lines = rows.map(
    ({ node_id, group, entries, first_sequence, last_sequence, first_at, last_at }) =>
      `${node_id}  ${group}  ${entries} entries, sequence ${first_sequence} to ${last_sequence}, ${first_at} to ${last_at}`,
  );
  const none = `nothing in the archive between ${work.fromMs === null ? 'its beginning' : momentText(work.fromMs)} and ${momentText(work.toMs)}`;
  return { ...note, ok: true, text: `${lines.length === 0 ? none : lines.join('\n')}\n` };
}

async function showOwnWrites(work: WalReplayWork, { env }: BackupEdges): Promise<BackupOutput> {
  const { dataRoot } = await loadConfigToRead(work.config, env, (config) => config.dataRoot);
  const place = await openPlace(work.archive);
  const counted = await countOwnWrites(createSystemDisk(), dataRoot, place, work);
  if (work.json) return { ok: true, text: `${JSON.stringify(counted, null, 2)}\n` };
  const lines = counted.groups.map(
    ({ group, writes, first_at, last_at }) =>
      `${group}  ${writes} writes, ${first_at} to ${last_at}`,
  );
  if (!counted.complete) lines.push('a part of the log is missing, so there may be more writes');
  return { ok: true, text: `${lines.join('\n') || 'this node has no write in that range'}\n` };
}

async function apply(work: WalReplayWork, { env, wallMs }: BackupEdges): Promise<BackupOutput> {
  const config = await loadNodeConfig(work.config, env);
  const disk = createSystemDisk();
  await requireStopped(disk, config.dataRoot);
  const root = await inspectDataRoot(disk, config.dataRoot, config.nodeId);
  const { fresh } = root;
  if (fresh === null) {
    throw new StartError(
      `\`${root.path}\` was not restored, or a node has started with it since: expected a folder fresh from \`engram restore\`.`,
      { hint: 'list the archived logs with `--dry-run`, or use `engram restore --until`' },
    );
  }
  const { snapshot } = fresh;
  if (work.fromMs !== null && work.fromMs > snapshot.time.wallMs) {
    throw new StartError(
      `Unexpected start ${momentText(work.fromMs)}, expected the cut of \`${snapshot.snapshot_id}\` at ${momentText(snapshot.time.wallMs)} or before: the writes in between would be missing.`,
    );
  }
  const { groups: all, faults } = await groupsUntil(
    snapshot,
    await openPlace(work.archive),
    work.toMs,
  );
  const renames = new Map(Object.entries(fresh.renamed ?? {}));
  const groups = renameGroups(all, renames).filter(({ copiesAtEnd }) =>
    copiesAtEnd.voters.includes(config.nodeId),
  );
  const checkpoint = await readCheckpoint(disk, dataFolder(root.path).checkpoints).catch(
    explainDamage,
  );
  const images = groups.map((group) => toImage(group, atCut(group, checkpoint?.images ?? [])));
  const record: RestoredRecord = {
    ...fresh,
    until_ms: work.toMs,
    recovery: recoveryOf({ snapshot, untilMs: work.toMs, renames }),
    restored_at_ms: wallMs,
  };
  await requireStopped(disk, root.path);
  // In place: what an interruption leaves is a restored folder into which the same can be replayed again.
  const incarnation = root.identity?.incarnation ?? 0;
  await writeFolder(disk, root.path, { record, incarnation, images });
  await giveToOwner(root, root.path);
  const note = faults.map((one) => `note: ${one}, so the logs of the other nodes stand in\n`);
  return { ...report(work, groups, record), ...(note.length > 0 && { note: note.join('') }) };
}

function explainDamage(thrown: unknown): never {
  if (!(thrown instanceof ImageDamaged)) throw thrown;
  throw new StartError(thrown.message, {
    hint: 'restore this node again, with `engram restore --until`',
  });
}

function atCut(group: ReplayedGroup, images: readonly GroupImage[]): GroupImage | null {
  if (group.position.sequence === 0) return null;
  const image = images.find((candidate) => candidate.group === group.group);
  if (image !== undefined) return image;
  throw new StartError(`This node got its copy of \`${group.group}\` after the snapshot.`, {
    hint: 'use `engram restore --until`, which reads its state from the export of another node',
  });
}

function report(
  { json, toMs }: WalReplayWork,
  groups: readonly ReplayedGroup[],
  { node_id }: RestoredRecord,
): BackupOutput {
  const rows = groups.map(({ group, entries }) => ({ group, replayed: entries.length }));
  const to = momentText(toMs);
  if (json)
    return { ok: true, text: `${JSON.stringify({ node_id, to, groups: rows }, null, 2)}\n` };
  const lines = rows.map(({ group, replayed }) => `  ${group}: ${replayed} entries replayed`);
  const head = `${node_id} replayed to ${to}`;
  const next = 'replay on all nodes of the cluster before you start any of them';
  return { ok: true, text: `${[head, ...lines, next].join('\n')}\n` };
}
