// The three kinds of host.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { scriptPath } from '../location.ts';
import { endLeftProcesses } from '../loopback/leftovers.ts';
import { removeGroups, removeOldGroups } from '../machines/control-groups.ts';
import { openPrivateFolders } from '../namespaces/private-folders.ts';
import type { HostKind, Isolation } from './kind.ts';
import { endingWithParent, namespaceFiles, nsenter, sandboxFlags } from './sandbox.ts';

/** Debian machines with systemd and disks of their own. */
const machine: HostKind = {
  isIsolated: true,
  prepareSandbox: (folder) => [
    ...[...endingWithParent, 'unshare', ...sandboxFlags],
    ...['sh', scriptPath('sandbox.sh'), folder],
  ],
  enter: ({ pid }, directory) => [...nsenter(pid, []), 'env', `--chdir=${directory}`],
  removeRemains(_folder, owner) {
    removeGroups(owner);
    removeOldGroups(owner.prefix);
  },
};

/** Namespaces with the files and tools of this system. They start fast, and need no root. */
const namespace: HostKind = {
  isIsolated: true,
  prepareSandbox(folder, writable) {
    // This names the ordinary user of users.sh. The first entry for an id counts.
    const user = `ops:x:1000:1000::${homedir()}:/bin/bash\n`;
    writeFileSync(join(folder, 'passwd'), `${user}${readFileSync('/etc/passwd', 'utf8')}`);
    if (writable !== undefined) mkdirSync(writable, { recursive: true });
    return [
      ...[...endingWithParent, ...openPrivateFolders()],
      ...['sh', scriptPath('users.sh', 'namespaces'), ...sandboxFlags],
      ...['sh', scriptPath('sandbox.sh', 'namespaces'), folder, writable ?? ''],
    ];
  },
  enter: ({ pid }, directory) => [
    ...['nsenter', `--user=/proc/${pid}/fd/8`, '--preserve-credentials'],
    ...[...namespaceFiles(pid, ['net', 'mount', 'pid']), '--'],
    ...['env', `--chdir=${directory}`, 'USER=ops'],
  ],
  removeRemains: () => {},
};

/** Loopback addresses, for systems without namespaces. Nothing keeps the hosts apart. */
const loopback: HostKind = {
  isIsolated: false,
  prepareSandbox: () => [],
  enter: () => ['env'],
  removeRemains: endLeftProcesses,
};

const kinds: Readonly<Record<Isolation, HostKind>> = { machine, namespace, loopback };

export function kindOf({ isolation }: { readonly isolation: Isolation }): HostKind {
  return kinds[isolation];
}
