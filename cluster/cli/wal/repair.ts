/** Finds what is wrong with the archive of one log, so that `engram wal-backup` can copy it again. */
import {
  type Archived,
  type ArchivedSegment,
  clockToleranceMs,
  decodeLogManifest,
  type LocalSegment,
  logManifestName,
  parseArchivedName,
} from '../../backup/log-archive.ts';
import type { BackupPlace } from '../../io/backup-place.ts';
import { readAll } from '../backup/read-exports.ts';
import { readArchived } from '../restore/read-logs.ts';
import { describeSegment } from './segments.ts';

export type Inspected = {
  readonly archived: Archived;
  /** Segments that the manifest lists, and whose files are missing or damaged. */
  readonly broken: readonly ArchivedSegment[];
  /** The manifest was missing or damaged, and `archived` is what the files say. */
  readonly isRebuilt: boolean;
};

/**
 * Every file must be there. A run every few minutes cannot read weeks of logs, so it reads only the segments that the
 * node still has, and those of the last hour. `engram backup check` reads all that a restore needs.
 */
export async function inspectArchive(
  place: BackupPlace,
  folder: string,
  { local, wallMs }: { readonly local: readonly LocalSegment[]; readonly wallMs: number },
): Promise<Inspected> {
  const paths = (await place.list()).filter((path) => path.startsWith(folder));
  const names = paths.map((path) => path.slice(folder.length));
  const manifest = names.includes(logManifestName)
    ? decodeLogManifest(await readAll(place, `${folder}${logManifestName}`))
    : null;
  if (manifest === null) {
    const segments = await readSegmentFiles(place, folder, names);
    return { archived: { segments, pruned_to: 0 }, broken: [], isRebuilt: names.length > 0 };
  }
  const broken: ArchivedSegment[] = [];
  for (const segment of manifest.segments) {
    const isRead =
      segment.last_ms >= wallMs - clockToleranceMs ||
      local.some(({ first }) => first === segment.first);
    const isBroken =
      !names.includes(segment.name) ||
      (isRead && typeof (await readArchived(place, folder, segment)) === 'string');
    if (isBroken) broken.push(segment);
  }
  return { archived: manifest, broken, isRebuilt: false };
}

/** Every record has a checksum, and the name of a file says which records it has. So files need no manifest. */
async function readSegmentFiles(
  place: BackupPlace,
  folder: string,
  names: readonly string[],
): Promise<ArchivedSegment[]> {
  const segments = new Map<number, ArchivedSegment>();
  // The names are sorted, so of two files with the same first record, the longer one comes last.
  for (const name of names) {
    const first = parseArchivedName(name);
    if (first === null) continue;
    const bytes = await readAll(place, `${folder}${name}`);
    const segment = describeSegment(bytes, first);
    if (segment?.name === name && segment.bytes === bytes.length) segments.set(first, segment);
  }
  return [...segments.values()];
}
