/**
 * Holds back space and inodes in the folder `reserve` of the data directory. On a full disk an operator deletes that
 * folder, and the node can run while the cause is found.
 */
import { randomBytes } from 'node:crypto';
import { mkdir, open, readdir, stat, statfs, writeFile } from 'node:fs/promises';
import type { Logger } from '../../io/logger.ts';
import { dataFolder } from './data-folder.ts';

const mebibyte = 2 ** 20;
const leastBytes = 4 * mebibyte;
const inodes = 32;
/** Above the 20 % at which the alert fires, so that the reserve never takes back what was freed in need. */
const freeShare = 0.25;
const everyMs = 60_000;

export type Room = {
  readonly size: number;
  readonly free: number;
  /** Of the log and the checkpoints. */
  readonly data: number;
  readonly held: number;
};

/** Bytes to hold: room for the next checkpoint and some log, in whole MiB. It shrinks only for a lower limit. */
export function planReserve({ size, free, data, held }: Room, limit: number): number {
  const most = Math.min(Math.max(2 * data, leastBytes), size / 20, limit);
  const wanted = most - (most % mebibyte);
  const fits = free - (wanted - held) >= size * freeShare;
  return wanted > held && fits ? wanted : Math.min(held, limit);
}

/** Files come and go meanwhile. */
const measureFile = (path: string): Promise<number> =>
  stat(path).then(
    ({ size }) => size,
    () => 0,
  );

async function measureFolder(path: string): Promise<number> {
  const names = await readdir(path).catch(() => []);
  const sizes = await Promise.all(names.map((name) => measureFile(`${path}/${name}`)));
  return sizes.reduce((sum, size) => sum + size, 0);
}

async function fillReserve(dataRoot: string, limit: number): Promise<void> {
  const { wal, checkpoints } = dataFolder(dataRoot);
  const folder = `${dataRoot}/reserve`;
  const { bsize, blocks, bfree, bavail, files, ffree } = await statfs(dataRoot);
  const held = await measureFile(`${folder}/space`);
  const data = (await measureFolder(wal)) + (await measureFolder(checkpoints));
  // File systems without a fixed number of inodes report 0 of 0.
  const hasInodes = files === 0 || ffree - inodes > files * freeShare;
  const wanted = planReserve(
    { size: (blocks - bfree + bavail) * bsize, free: hasInodes ? bavail * bsize : 0, data, held },
    limit,
  );
  if (wanted === held) return;
  // Not recursive: a data directory that was moved away must not appear again.
  await mkdir(folder, { mode: 0o700 }).catch((error: NodeJS.ErrnoException) => {
    if (error.code !== 'EEXIST') throw error;
  });
  for (let number = 0; held === 0 && number < inodes; number += 1)
    await writeFile(`${folder}/inode-${number}`, '', { mode: 0o600 });
  await using file = await open(`${folder}/space`, 'a', 0o600);
  if (wanted < held) await file.truncate(wanted);
  // Zeros would be compressed. Small syncs do not hold up those of the log.
  for (let at = held; at < wanted; at += leastBytes) {
    await file.appendFile(randomBytes(Math.min(leastBytes, wanted - at)));
    await file.datasync();
  }
}

/** For the life of the process. A node runs without a reserve too. */
export function keepReserve(dataRoot: string, limit: number, logger: Logger): void {
  void fillReserve(dataRoot, limit)
    .catch((cause: unknown) => logger.warn('reserve-not-written', { cause }))
    .finally(() => setTimeout(() => keepReserve(dataRoot, limit, logger), everyMs).unref());
}
