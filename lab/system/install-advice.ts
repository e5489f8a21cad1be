// Says how to get missing programs, with the package manager that this system has.
import { existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import * as shlex from 'shlex';
import { scriptPath } from '../location.ts';
import { systemPath } from './defaults.ts';

const installers = ['apt install', 'dnf install', 'pacman -S'] as const;

/** The packages of each program, in the order of the installers. Empty: we know of none. */
const packages = {
  'systemd-nspawn': ['systemd-container', 'systemd-container', 'systemd'],
  mmdebstrap: ['mmdebstrap debian-archive-keyring', '', ''],
  ip: ['iproute2', 'iproute', 'iproute2'],
  nft: ['nftables', 'nftables', 'nftables'],
  'ssh-keygen': ['openssh-client', 'openssh', 'openssh'],
  nsenter: ['util-linux', 'util-linux', 'util-linux'],
  flock: ['util-linux', 'util-linux', 'util-linux'],
} as const;

export type Program = keyof typeof packages;

/** With the path of the program, which is seldom in PATH. */
export function adviseContainer(): string {
  const program = relative('.', scriptPath('runbook-lab', 'bin'));
  return `put \`${shlex.quote(program)} container --\` before the command`;
}

export function isInstalled(program: string): boolean {
  return systemPath()
    .split(':')
    .some((folder) => existsSync(join(folder, program)));
}

export function adviseInstall(programs: readonly Program[], has = isInstalled): string {
  const index = installers.findIndex((line) => has(line.replace(/ .*/, '')));
  const names = [...new Set(programs.map((program) => packages[program][Math.max(index, 0)]))];
  if (index < 0)
    return `this needs root and the equivalent of Debian's \`${names.join(' ')}\`; or ${adviseContainer()}`;
  if (names.includes('')) return `${adviseContainer()}, which brings Debian's tools`;
  return `as root, run \`${installers[index]} ${names.join(' ')}\``;
}
