/**
 * The one answer to the question of what can be restored from a location. Listing, checking, the choice for a restore,
 * and the pruning of exports and of logs all ask here.
 */
import { createHash } from 'node:crypto';
import { bySnapshot, type ExportedSnapshot, type FoundExport } from '../../backup/exported.ts';
import { judgeStandings, type OwnHistory, type Standing } from '../../backup/histories.ts';
import type { SnapshotManifest } from '../../backup/manifest.ts';
import { StartError, sentenceOf } from '../../errors.ts';
import { type BackupPlace, FileMissing } from '../../io/backup-place.ts';
import { parseClusterEpoch } from '../../model/cluster-epoch.ts';
import { type FoundLogs, findLogs, isForeign } from '../restore/read-logs.ts';
import { measureReach, type Reach } from '../restore/replay.ts';

export type Verdict = {
  /** `unreadable`: the location has failed, which says nothing about the export. */
  readonly state: 'restorable' | 'abandoned' | 'incomplete' | 'damaged' | 'unreadable';
  /** Why it cannot be restored; or else the files for which the export of another node stands in. */
  readonly faults: readonly string[];
};

export type Choice = {
  /** Null if no snapshot can be restored. */
  readonly chosen: { readonly one: ExportedSnapshot; readonly reach: Reach } | null;
  /** The newer snapshots that cannot be restored. */
  readonly passedOver: readonly { readonly one: ExportedSnapshot; readonly verdict: Verdict }[];
  /** Files of the chosen snapshot and its logs that are missing or damaged. */
  readonly faults: readonly string[];
};

/** Where `engram-ops` archives the logs, below the location of the exports. */
const logFolder = 'wal/';

export class Backups {
  /** Newest first. */
  readonly snapshots: readonly ExportedSnapshot[];
  readonly #place: BackupPlace;
  readonly #logs: FoundLogs;
  readonly #standings: ReadonlyMap<SnapshotManifest, Standing>;
  readonly #files = new Map<string, Promise<FileFault | null>>();

  /** `exports`: those of one cluster. `own`: null if this host has no data of that cluster. */
  static async open(
    place: BackupPlace,
    exports: readonly FoundExport[],
    own: OwnHistory | null,
  ): Promise<Backups> {
    return new Backups(place, bySnapshot(exports), await findLogs(place, logFolder), own);
  }

  private constructor(
    place: BackupPlace,
    snapshots: readonly ExportedSnapshot[],
    logs: FoundLogs,
    own: OwnHistory | null,
  ) {
    this.snapshots = snapshots;
    this.#place = place;
    this.#logs = logs;
    this.#standings = this.#judgeStandings(own);
  }

  /** The highest cluster epoch that the location has seen. A new restore must not use it again. */
  get highestEpoch(): number {
    const used = this.#ownLogs().filter(({ segments }) => segments.length > 0);
    return Math.max(
      0,
      ...this.snapshots.map(({ clusterEpoch }) => clusterEpoch),
      ...used.map(({ cluster_epoch }) => parseClusterEpoch(cluster_epoch)?.number ?? 0),
    );
  }

  standingOf({ manifest }: ExportedSnapshot): Standing {
    return this.#standings.get(manifest) ?? 'abandoned';
  }

  async judge(one: ExportedSnapshot): Promise<Verdict> {
    if (this.standingOf(one) !== 'abandoned') return await this.#judgeFiles(one, 'first');
    const fault = 'it was taken after a restore that the cluster has since left';
    return { state: 'abandoned', faults: [fault] };
  }

  /** The newest snapshots that can be restored. It reads no more files than it needs to find that many. */
  async findNewest(
    count: number,
    among: readonly ExportedSnapshot[] = this.snapshots,
  ): Promise<readonly ExportedSnapshot[]> {
    const found: ExportedSnapshot[] = [];
    for (const one of among) {
      if (found.length === count) break;
      if ((await this.judge(one)).state === 'restorable') found.push(one);
    }
    return found;
  }

  /**
   * The newest snapshot that a host without any data would restore. It differs from this host's own choice if the
   * other nodes were restored without this one.
   */
  async findNewestOfOthers(): Promise<ExportedSnapshot | null> {
    const standings = this.#judgeStandings(null);
    for (const one of this.snapshots) {
      if (standings.get(one.manifest) === 'abandoned') continue;
      if ((await this.#judgeFiles(one, 'first')).state === 'restorable') return one;
    }
    return null;
  }

  /**
   * The newest snapshot up to the moment that can be restored, and how far its logs reach. If they do not reach the
   * moment, no older snapshot helps, because that needs the same logs and more. `untilMs` null: as late as possible.
   */
  async choose(untilMs: number | null, isShared: boolean): Promise<Choice> {
    const passedOver = [];
    for (const one of this.snapshots) {
      if (untilMs !== null && one.cutMs > untilMs) continue;
      const verdict = await this.judge(one);
      if (verdict.state !== 'restorable') {
        passedOver.push({ one, verdict });
        continue;
      }
      const { faults } = await this.#judgeFiles(one, 'every');
      const archive = { place: this.#place, found: this.#logs, isShared };
      const reach = await measureReach(one.manifest, archive, untilMs);
      return { chosen: { one, reach }, passedOver, faults: [...faults, ...reach.faults] };
    }
    return { chosen: null, passedOver, faults: [] };
  }

  #ownLogs() {
    const ids = this.snapshots.flatMap(({ manifest }) => manifest.cluster_id ?? []);
    const own = this.#logs.logs.filter((log) => !isForeign(log, ids[0] ?? null));
    return own.map(({ manifest }) => manifest);
  }

  #judgeStandings(own: OwnHistory | null) {
    const manifests = this.snapshots.map(({ manifest }) => manifest);
    return judgeStandings(manifests, this.#ownLogs(), own);
  }

  /** All copies of a group have the same bytes at the cut, so one good copy of each group is enough. */
  async #judgeFiles(one: ExportedSnapshot, copies: 'first' | 'every'): Promise<Verdict> {
    if (one.isDisputed)
      return { state: 'damaged', faults: ['the manifests of its exports contradict each other'] };
    if (one.missingGroups.length > 0)
      return { state: 'incomplete', faults: [`no export has ${one.missingGroups.join(', ')}`] };
    const faults: string[] = [];
    for (const { group, sha256 } of one.manifest.groups) {
      const paths = listCopies(one, group);
      const found = await this.#checkCopies(paths, sha256, copies);
      const sentences = found.map(({ sentence }) => sentence);
      if (found.length === paths.length) {
        const state = found.some(({ isOfPlace }) => isOfPlace) ? 'unreadable' : 'damaged';
        return { state, faults: sentences };
      }
      faults.push(...sentences);
    }
    return { state: 'restorable', faults };
  }

  async #checkCopies(paths: readonly string[], sha256: string, copies: 'first' | 'every') {
    const found: FileFault[] = [];
    for (const path of paths) {
      const fault = await this.#checkFile(path, sha256);
      if (fault !== null) found.push(fault);
      else if (copies === 'first') break;
    }
    return found;
  }

  #checkFile(path: string, sha256: string): Promise<FileFault | null> {
    const checked = this.#files.get(path) ?? checkFile(this.#place, path, sha256);
    this.#files.set(path, checked);
    return checked;
  }
}

function listCopies({ exports }: ExportedSnapshot, group: string): readonly string[] {
  return exports.flatMap(({ folder, manifest }) =>
    manifest.files.filter((file) => file.group === group).map(({ name }) => `${folder}${name}`),
  );
}

type FileFault = { readonly sentence: string; readonly isOfPlace: boolean };

async function checkFile(
  place: BackupPlace,
  path: string,
  sha256: string,
): Promise<FileFault | null> {
  const hash = createHash('sha256');
  try {
    for await (const block of place.read(path)) hash.update(block);
  } catch (thrown) {
    if (!(thrown instanceof FileMissing || thrown instanceof StartError)) throw thrown;
    return { sentence: sentenceOf(thrown), isOfPlace: thrown instanceof StartError };
  }
  if (hash.digest('hex') === sha256) return null;
  return { sentence: `the checksum of \`${path}\` does not match`, isOfPlace: false };
}
