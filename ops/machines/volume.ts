// A volume of its own for a node's data. The supervisor mounts it, so it outlasts a reboot of the machine.
import { mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Machine } from './machine.ts';
import { dataOnMachine } from './node-files.ts';
import { run } from './run.ts';

const size = '256m';

function mountPoint(machine: Machine): string {
  return join(machine.root, dirname(dataOnMachine));
}

export async function attachVolume(
  machine: Machine,
  [user, group]: readonly [user: number, group: number],
): Promise<void> {
  const options = `size=${size},mode=0700,uid=${user},gid=${group}`;
  mkdirSync(mountPoint(machine));
  await run(['mount', '-t', 'tmpfs', '-o', options, 'engram-data', mountPoint(machine)]);
}

/** Discards the volume with its data. */
export async function detachVolume(machine: Machine): Promise<void> {
  await run(['umount', '--lazy', mountPoint(machine)]);
}
