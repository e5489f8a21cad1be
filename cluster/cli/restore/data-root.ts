/** The data directory of a stopped node: what is known of it before it is replaced, and the replacing. */
import { access, chown, constants, readdir, rm, stat, statfs } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { decodeRestored, type RestoredRecord, restoredName } from '../../backup/restored.ts';
import { StartError } from '../../errors.ts';
import type { Disk } from '../../io/disk.ts';
import { dataFolder } from '../../node/disk/data-folder.ts';
import { type Identity, readIdentity } from '../../node/disk/identity.ts';
import { runningPid } from '../../node/disk/running.ts';
import { requireServiceStopped } from './service.ts';

export type DataRoot = {
  /** Absolute path. */
  readonly path: string;
  /** There is one. After a restore that was interrupted there may be none. */
  readonly exists: boolean;
  /** Null: no node ever started with it. */
  readonly identity: Identity | null;
  /** What it was restored from, if no node has started with it since. */
  readonly fresh: RestoredRecord | null;
};

/** Rejects if the folder cannot be replaced: it belongs to another user or another node. */
export async function inspectDataRoot(disk: Disk, path: string, node: string): Promise<DataRoot> {
  const exists = await isFolder(path);
  if (exists) await requireReplaceable(path);
  // Between its two renames a restore that was interrupted has left no folder, only the one that it moved aside.
  const known = exists ? path : await newestAside(disk, path);
  const identity = known === null ? null : await readIdentity(disk, known);
  if (identity !== null && identity.nodeId !== node) {
    throw new StartError(
      `Unexpected data directory \`${path}\`: it belongs to node \`${identity.nodeId}\`, expected one of \`${node}\`.`,
      { hint: 'pass the configuration of the node that this folder belongs to' },
    );
  }
  return { path, exists, identity, fresh: exists ? await readFresh(disk, path) : null };
}

export async function requireStopped(disk: Disk, path: string): Promise<void> {
  const pid = await runningPid(disk, path);
  if (pid === null) return await requireServiceStopped(path);
  throw new StartError(`A running node uses \`${path}\`: process ${pid}.`, {
    hint: 'stop the service on all nodes, so that it does not restart: `systemctl stop engram`; on Kubernetes, restore into new volumes',
  });
}

/** Where the new folder is built. */
export function buildingPath(path: string): string {
  return `${path}.restoring`;
}

/** Puts what was built in the place of the folder. `aside`: where the old one goes; null without one. */
export async function switchDataRoot(
  disk: Disk,
  path: string,
  aside: string | null,
): Promise<void> {
  await requireStopped(disk, path);
  if (aside !== null) await disk.rename(path, aside);
  await disk.rename(buildingPath(path), path);
  await disk.syncDirectory(dirname(path));
}

/**
 * Gives what was built to the user of the folder that it replaces, or of the folder above where there is none: what
 * root restores must be readable for a node that is not root.
 */
export async function giveToOwner({ path, exists }: DataRoot, built: string): Promise<void> {
  if (process.getuid?.() !== 0) return;
  const { uid, gid } = await stat(exists ? path : dirname(path));
  const names = await readdir(built, { recursive: true });
  for (const name of ['', ...names]) await chown(join(built, name), uid, gid);
}

/** Removes what an attempt has left that was not put into place. */
export async function removeUnfinished(path: string): Promise<void> {
  await rm(buildingPath(path), { recursive: true, force: true });
}

export async function readRestored(disk: Disk, path: string): Promise<RestoredRecord | null> {
  const file = `${path}/${restoredName}`;
  return (await disk.size(file)) === null ? null : decodeRestored(await disk.read(file));
}

async function readFresh(disk: Disk, path: string): Promise<RestoredRecord | null> {
  // A node that starts begins its log before anything else.
  return (await disk.list(dataFolder(path).wal)).length > 0 ? null : await readRestored(disk, path);
}

async function requireReplaceable(path: string): Promise<void> {
  const [own, parent] = await Promise.all([stat(path), stat(dirname(path))]);
  if (own.dev !== parent.dev) {
    throw new StartError(`\`${path}\` is a mount point: it cannot be moved aside.`, {
      hint: 'set `persistence.data_root` to a folder in it, and move the data there',
    });
  }
  const uid = process.getuid?.();
  // Only root can give the new folder to the owner of the old one.
  if (uid !== undefined && uid !== 0 && uid !== own.uid) {
    throw new StartError(
      `\`${path}\` belongs to user ${own.uid}, but this command runs as user ${uid}.`,
      {
        hint: 'run the command as the user that the node runs as: `sudo -u engram engram restore …`',
      },
    );
  }
}

export async function isFolder(path: string): Promise<boolean> {
  return await stat(path).then(
    (found) => found.isDirectory(),
    () => false,
  );
}

async function newestAside(disk: Disk, path: string): Promise<string | null> {
  const names = await disk.list(dirname(path));
  const prefix = `${basename(path)}.before-restore-`;
  const name = names.filter((candidate) => candidate.startsWith(prefix)).at(-1);
  return name === undefined ? null : `${dirname(path)}/${name}`;
}

export function nameAside(path: string, wallMs: number): string {
  return `${path}.before-restore-${new Date(wallMs).toISOString().replaceAll(/[-:]|\.\d+/g, '')}`;
}

/** Where the data from before a restore is; null if there was none. */
export function findPrevious(path: string, record: RestoredRecord): string | null {
  const { previous_folder: name, restored_at_ms: wallMs } = record;
  if (name === undefined) return nameAside(path, wallMs);
  return name === null ? null : join(dirname(path), name);
}

export async function findFreePath(plain: string): Promise<string> {
  let candidate = plain;
  for (let number = 2; await isFolder(candidate); number += 1) candidate = `${plain}_${number}`;
  return candidate;
}

/** Rejects if the new folder could not be written beside the old one. */
export async function requireRoom(path: string, bytes: number): Promise<void> {
  const parent = dirname(path);
  if (!(await isFolder(parent))) return await requireRoom(parent, bytes);
  await access(parent, constants.W_OK);
  const { bsize, blocks, bavail } = await statfs(parent);
  if (blocks === 0 || bavail * bsize > bytes) return;
  throw new StartError(
    `The restored data needs ${bytes} bytes in \`${parent}\`, and ${bavail * bsize} are free.`,
    {
      hint: 'grow the volume: the old data stays beside the new',
    },
  );
}
