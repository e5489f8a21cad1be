/** Finds the exports in a place. */
import { decodeExport, exportManifestName } from '../../backup/export-manifest.ts';
import type { FoundExport } from '../../backup/exported.ts';
import { StartError } from '../../errors.ts';
import { type BackupPlace, FileMissing } from '../../io/backup-place.ts';

export type Findings = {
  readonly exports: readonly FoundExport[];
  /** Paths of manifests that cannot be read. */
  readonly unreadable: readonly string[];
};

export async function findExports(place: BackupPlace): Promise<Findings> {
  const exports: FoundExport[] = [];
  const unreadable: string[] = [];
  for (const path of await place.list()) {
    if (path !== exportManifestName && !path.endsWith(`/${exportManifestName}`)) continue;
    const bytes = await tryToRead(place, path);
    const manifest = typeof bytes === 'string' ? null : decodeExport(bytes);
    if (manifest === null) unreadable.push(path);
    else exports.push({ folder: path.slice(0, -exportManifestName.length), manifest });
  }
  return { exports, unreadable };
}

/** The file, or a sentence. One file that cannot be read must not hide those of the other nodes. */
export async function tryToRead(place: BackupPlace, path: string): Promise<Buffer | string> {
  try {
    return await readAll(place, path);
  } catch (thrown) {
    if (thrown instanceof FileMissing || thrown instanceof StartError) return thrown.message;
    throw thrown;
  }
}

export async function readAll(place: BackupPlace, path: string): Promise<Buffer> {
  const blocks: Uint8Array[] = [];
  for await (const block of place.read(path)) blocks.push(block);
  return Buffer.concat(blocks);
}
