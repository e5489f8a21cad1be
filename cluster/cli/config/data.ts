/** Whether a node could start on its data directory: the reading of a start, on a disk that takes no writes. */
import { constants, existsSync } from 'node:fs';
import { access, realpath, stat, statfs } from 'node:fs/promises';
import { userInfo } from 'node:os';
import { dirname, join, relative } from 'node:path';
import type { NodeConfig } from '../../config.ts';
import { StartError } from '../../errors.ts';
import { createSilentLogger } from '../../io/logger.ts';
import { createSystemDisk } from '../../io/system-disk.ts';
import { catalogGroup } from '../../model/ids.ts';
import { type Release, whyUnreadable } from '../../model/release.ts';
import { dataFolder } from '../../node/disk/data-folder.ts';
import { openIdentity } from '../../node/disk/identity.ts';
import { runningPid } from '../../node/disk/running.ts';
import { openStorage } from '../../node/disk/storage.ts';
import { versionInLog, versionInState } from '../../placement/settings.ts';
import { withoutWrites } from '../data/without-writes.ts';
import type { Unit } from './unit.ts';

const { R_OK, W_OK, X_OK } = constants;

/** Rejects with what the start would fail with. Resolves with the pid of the node that may run on this data, if any. */
export async function checkData(
  config: NodeConfig,
  release: Release,
  unit: Unit | null,
): Promise<number | null> {
  const { dataRoot, nodeId } = config;
  await checkPlace(dataRoot, unit);
  const disk = withoutWrites(createSystemDisk(), (path) => requireAccess(path, W_OK));
  const pid = await runningPid(disk, dataRoot);
  await openIdentity(disk, dataRoot, nodeId);
  const read = () =>
    openStorage(dataRoot, {
      disk,
      logger: createSilentLogger(),
      wallMs: Date.now,
      onFailed: () => undefined,
    });
  // A running node may replace its checkpoint and trim its log while they are read.
  const storage = await (pid === null ? read() : read().catch(read));
  await storage.close();
  const catalog = storage.recovered.get(catalogGroup);
  const agreed =
    catalog === undefined
      ? null
      : (versionInLog(catalog.entries) ?? versionInState(catalog.base.state));
  const foreign = agreed === null ? null : whyUnreadable(release.version, agreed);
  if (foreign !== null) throw new StartError(foreign);
  return pid;
}

async function checkPlace(root: string, unit: Unit | null): Promise<void> {
  const nearest = nearestExisting(root);
  const real = join(await realpath(nearest), relative(nearest, root));
  const below = async (folder: string) =>
    `${real}/`.startsWith(`${await realpath(folder).catch(() => folder)}/`);
  if (unit?.writable && !(await Promise.all(unit.writable.map(below))).includes(true)) {
    throw new StartError(
      `The unit lets the node write only below ${unit.writable.join(' and ')}, and not in \`${root}\`.`,
      {
        hint: `add \`ReadWritePaths=${root}\` with \`systemctl edit engram\`, or change \`persistence.data_root\``,
      },
    );
  }
  if (!(await stat(nearest)).isDirectory())
    throw new StartError(`Unexpected file \`${nearest}\`, expected a directory.`);
  // systemd creates the state directory, or gives an empty volume there to the unit's user.
  const state = unit?.env['STATE_DIRECTORY']?.split(':') ?? [];
  const isProvided = state.some(
    (folder) => `${root}/`.startsWith(`${folder}/`) && folder.startsWith(nearest),
  );
  await requireAccess(nearest, R_OK | W_OK | X_OK).catch((refusal: StartError) => {
    if (!isProvided || (refusal.cause as NodeJS.ErrnoException).code === 'EROFS') throw refusal;
  });
  const { wal, checkpoints, archive } = dataFolder(root);
  for (const folder of [wal, checkpoints, archive].filter((path) => existsSync(path)))
    await requireAccess(folder, R_OK | W_OK | X_OK);
  const { blocks, bavail, bfree, files, ffree } = await statfs(nearest);
  const lacks =
    blocks > 0 && (userInfo().uid === 0 ? bfree : bavail) === 0
      ? 'space'
      : files > 0 && ffree === 0
        ? 'inodes'
        : null;
  if (lacks === null) return;
  throw new StartError(`The volume of \`${root}\` has no ${lacks} left.`, {
    hint: `see \`df ${lacks === 'space' ? '-h' : '-i'} ${nearest}\``,
  });
}

function nearestExisting(path: string): string {
  return existsSync(path) || path === dirname(path) ? path : nearestExisting(dirname(path));
}

async function requireAccess(path: string, mode: number): Promise<void> {
  await access(path, mode).catch(async (cause: NodeJS.ErrnoException) => {
    if (cause.code === 'ENOENT') return;
    if (cause.code === 'EROFS') {
      throw new StartError(`The file system of \`${path}\` is read-only.`, {
        cause,
        hint: `see \`findmnt -T ${path}\``,
      });
    }
    const { uid, mode: bits } = await stat(path);
    const { username } = userInfo();
    throw new StartError(
      `The user \`${username}\` cannot write \`${path}\`, which has owner ${uid} and mode ${(bits & 0o777).toString(8)}.`,
      {
        cause,
        hint: `the data directory and all in it must belong to \`${username}\`, and be writable`,
      },
    );
  });
}
