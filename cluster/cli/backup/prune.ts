/** `engram backup prune`: removes old exports, and never the last way back. */
import { exportManifestName } from '../../backup/export-manifest.ts';
import type { ExportedSnapshot } from '../../backup/exported.ts';
import { isBeforeUpgrade } from '../../backup/way-back.ts';
import type { BackupPlace } from '../../io/backup-place.ts';
import { momentText } from '../moment.ts';
import type { BackupWork, PruneRule } from './arguments.ts';
import type { BackupOutput } from './edges.ts';
import type { Backups } from './restorable.ts';

type PrunePlan = {
  readonly going: readonly ExportedSnapshot[];
  /** Those that the rule alone would remove, each with the reason why it stays. */
  readonly spared: readonly { readonly snapshot_id: string; readonly reason: string }[];
};

export async function pruneExports(
  { rule, dryRun, json }: Extract<BackupWork, { kind: 'prune' }>,
  place: BackupPlace,
  backups: Backups,
  wallMs: number,
): Promise<BackupOutput> {
  const { going, spared } = await planPrune(backups, rule, wallMs);
  if (!dryRun) for (const one of going) await removeExports(place, one);
  const kept = backups.snapshots.filter((one) => !going.includes(one));
  if (json) {
    const ids = (list: readonly ExportedSnapshot[]) => list.map(({ snapshot }) => snapshot);
    const result = { dry_run: dryRun, removed: ids(going), kept: ids(kept), spared };
    return { ok: true, text: `${JSON.stringify(result, null, 2)}\n` };
  }
  const verb = dryRun ? 'would remove' : 'removed';
  const lines = [
    ...going.map(({ snapshot, cutMs }) => `${verb} ${snapshot}, cut ${momentText(cutMs)}`),
    ...spared.map(({ snapshot_id, reason }) => `${snapshot_id} stays: ${reason}`),
    `${kept.length} snapshots kept`,
  ];
  return { ok: true, text: `${lines.join('\n')}\n` };
}

async function planPrune(
  backups: Backups,
  { keepLast, olderThanMs }: PruneRule,
  wallMs: number,
): Promise<PrunePlan> {
  const old = backups.snapshots.filter(({ cutMs }) => cutMs < wallMs - olderThanMs);
  if (old.length === 0) return { going: [], spared: [] };
  const newest = await backups.findNewest(keepLast);
  const upgrades = backups.snapshots.filter(({ manifest }) =>
    isBeforeUpgrade(manifest.description),
  );
  const [wayBack] = await backups.findNewest(1, upgrades);
  const ofOthers = await backups.findNewestOfOthers();
  const findReason = async (one: ExportedSnapshot): Promise<string | null> => {
    if (one === wayBack || one === upgrades[0])
      return 'it is the way back to the time before the last upgrade';
    if (newest.length === 0) return 'no export can be restored, so its files may still be needed';
    if (one === ofOthers) return 'it is the newest export of a history that other nodes may be in';
    // Only those that were tried in the search for the newest ones are read.
    const wasTried = newest.length < keepLast || one.cutMs >= (newest.at(-1)?.cutMs ?? 0);
    if (wasTried && (await backups.judge(one)).state === 'unreadable')
      return 'its files could not be read just now';
    return null;
  };
  const going = [];
  const spared = [];
  for (const one of old.filter((candidate) => !newest.includes(candidate))) {
    const reason = await findReason(one);
    if (reason === null) going.push(one);
    else spared.push({ snapshot_id: one.snapshot, reason });
  }
  return { going, spared };
}

/** The manifest goes first: what a crash leaves behind must not pass for an export. Nothing unknown is touched. */
async function removeExports(place: BackupPlace, { exports }: ExportedSnapshot): Promise<void> {
  for (const { folder, manifest } of exports) {
    await place.remove(`${folder}${exportManifestName}`);
    for (const { name } of manifest.files) await place.remove(`${folder}${name}`);
  }
}
