// Writes files, folders and volumes to the disk of a machine before it boots.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as shlex from 'shlex';
import { cleanEnvironment, type Host } from '../file/host.ts';
import type { PlannedFile } from '../file/plan.ts';
import type { Machine } from '../machines/machine.ts';
import { LabError, lastLines } from '../system/error.ts';
import { attempt } from '../system/run.ts';

/** It keeps the owner and the files that a package has given the folder. */
const ownVolume = `mkdir -p "$1"; cd "$1"
mount --no-mtab -t tmpfs -o "size=$2" data "$1"
tar --create . | tar --extract --directory "$1"`;

const unpackFolder = `draft=$(mktemp -d); tar --extract --no-same-owner --directory "$draft"
mkdir -p "$1"; cp -RP --force "$draft/." "$1"; rm -rf "$draft"
[ -z "$2" ] || chown -hR "$2:" "$1"`;

/** Outer ones first. Services with the same data directory share it. */
export function listVolumes({
  services,
}: Host): readonly { readonly path: string; readonly size: string }[] {
  const paths = services.map(({ data }) => data && join(data, '.'));
  return [...new Set(paths)].sort().flatMap((path) => {
    const sizes = services
      .filter((_, index) => paths[index] === path)
      .map(({ dataMiB }) => dataMiB);
    return path ? { path, size: `${Math.max(...sizes)}m` } : [];
  });
}

export async function mountVolumes(host: Host): Promise<void> {
  for (const { path, size } of listVolumes(host))
    await runOnDisk(host.machine, path, inRoot(host.machine, ownVolume, path, size));
}

/** A file that exists keeps its owner and mode. */
export function writeFile(machine: Machine, file: PlannedFile): Promise<void> {
  const { path } = file;
  if ('folder' in file) {
    // Services must be able to read root's files, whatever the mask of their author was.
    const mode = file.owner ? 'u+rw' : 'u+rw,go=rX';
    const pack = shlex.join([
      'tar',
      '--create',
      `--mode=${mode}`,
      '--no-unquote',
      '--directory',
      file.folder,
    ]);
    const unpack = inRoot(machine, unpackFolder, path, file.owner ?? '');
    const names = file.entries.map((entry) => `./${entry}\0`).join('');
    return runOnDisk(
      machine,
      path,
      `${pack} --no-recursion --null --files-from - | ${unpack}`,
      names,
    );
  }
  const script = `mkdir -p "$(dirname "$1")"; cat >"$1"${file.isExecutable ? '; chmod +x "$1"' : ''}`;
  return runOnDisk(
    machine,
    path,
    inRoot(machine, script, path),
    'text' in file ? file.text : readFileSync(file.copyOf),
  );
}

/** A command that runs inside the machine's root, so that an absolute link there cannot lead to the real host. */
export function inRoot({ root }: Machine, script: string, ...args: readonly string[]): string {
  return shlex.join([...cleanEnvironment, 'chroot', root, 'sh', '-euc', script, 'sh', ...args]);
}

/** `path`: what the command writes, for the message. */
export async function runOnDisk(
  { name }: Machine,
  path: string,
  command: string,
  input: string | Uint8Array = '',
): Promise<void> {
  const { failed, stderr } = await attempt(
    [...cleanEnvironment, 'bash', '--norc', '-euo', 'pipefail', '-c', command],
    { input, timeoutMs: 600_000 },
  );
  if (failed)
    throw new LabError(
      'machine-failed',
      `Could not create \`${path}\` on \`${name}\``,
      lastLines(stderr),
    );
}
