// Saves the disks of hosts that have been set up, and gives a copy to the hosts of a later lab.
import { join } from 'node:path';
import * as shlex from 'shlex';
import { type Host, runOn } from '../file/host.ts';
import { LabError, lastLines } from '../system/error.ts';
import { attempt } from '../system/run.ts';
import { waitUntil } from '../system/wait.ts';
import { inRoot, listVolumes, runOnDisk } from './disk.ts';

/** Twice the time after which systemd kills a service that does not stop. */
const shutdownMs = 180_000;
const tar = `tar --numeric-owner --xattrs --xattrs-include='*' --acls --directory "$1"`;

// What packages install is large, and becomes a layer that labs share. The rest is copied for each lab, because a
// folder in a lower layer cannot be renamed, which databases do.
const splitDisk = `mkdir -p upper layer/var/lib layer/var/cache
cp -a "$upper"/* upper
for path in usr var/lib/apt var/cache/apt; do
  [ "$(realpath -qe "upper/$path")" != "$(pwd -P)/upper/$path" ] || mv "upper/$path" "layer/$path"
done`;

/** Shuts the host down first. */
export async function saveDisk(host: Host, saved: string): Promise<void> {
  const { machine, name } = host;
  await runOn(host, 'kill -s RTMIN+4 1', { isLogin: true });
  if (!(await waitUntil(() => !machine.isUp, { timeoutMs: shutdownMs, intervalMs: 50 })))
    throw new LabError(
      'machine-failed',
      `\`${name}\` did not shut down within ${shutdownMs / 1_000} s, which \`reuse\` needs`,
    );
  const folder = shlex.quote(join(saved, 'hosts', name));
  const lines = [
    `shopt -s dotglob; upper=${shlex.quote(machine.upper)}; mkdir -p ${folder}; cd ${folder}`,
    splitDisk,
    ...listVolumes(host).map(
      ({ path }, index) =>
        `${inRoot(machine, `${tar} --create --sparse --one-file-system .`, path)} >volume-${index}.tar`,
    ),
  ];
  await runOnDisk(machine, saved, lines.join('\n'));
}

/** Also mounts it. */
export async function restoreDisk(
  host: Host,
  saved: string,
  layers: readonly string[],
): Promise<void> {
  const { machine } = host;
  const folder = join(saved, 'hosts', host.name);
  await copyFiles([join(folder, 'upper')], machine.folder);
  await machine.mount([join(folder, 'layer'), ...layers]);
  const unpack = `mount --no-mtab -t tmpfs -o "size=$2" data "$1"; ${tar} --extract`;
  for (const [index, { path, size }] of listVolumes(host).entries())
    await runOnDisk(
      machine,
      path,
      `${inRoot(machine, unpack, path, size)} <${shlex.quote(join(folder, `volume-${index}.tar`))}`,
    );
}

/** What the hosts have in common: the shared folder and the ssh key. */
export function copyCommonFiles(from: string, to: string): Promise<void> {
  return copyFiles(
    ['shared', 'key', 'key.pub'].map((name) => join(from, name)),
    to,
  );
}

async function copyFiles(paths: readonly string[], folder: string): Promise<void> {
  const command = ['sh', '-c', 'mkdir -p "$1" && cp -a -t "$@"', 'sh', folder, ...paths];
  const { failed, stderr } = await attempt(command, { timeoutMs: 600_000 });
  if (failed)
    throw new LabError(
      'machine-failed',
      `Could not copy a setup to \`${folder}\``,
      lastLines(stderr),
    );
}
