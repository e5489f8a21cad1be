// The scripts that lead from the real host onto the machines. They hold for one boot.
import { writeFileSync } from 'node:fs';
import * as shlex from 'shlex';
import { assignments, cleanEnvironment } from '../file/host.ts';
import { operatorHost, user } from '../file/plan.ts';
import { noGreeting } from '../lived-in/furnish.ts';
import type { Machine } from '../machines/machine.ts';
import { labFiles } from '../state/labs.ts';
import type { FileLabSpec } from './spec.ts';

/** Where the operator's host has the control folder. */
export const controlMount = '/mnt/lab';

/** Command prefix on a machine: like a fresh login, with what /etc/profile.d sets. */
export const asUser = [
  ...['setpriv', `--reuid=${user}`, `--regid=${user}`, '--init-groups', '--reset-env', '--'],
  ...['env', `--chdir=/home/${user}`, 'LANG=C.UTF-8', 'bash', '--login', '-c', 'exec "$@"', 'bash'],
];

const after = (command: string): readonly string[] => ['sh', '-c', `${command} && exec "$@"`, 'sh'];

export function writeLogins(machine: Machine, { record, plan }: FileLabSpec): void {
  const files = labFiles(record.name);
  const sandbox = [
    'nsenter',
    '--target',
    `${process.env['SANDBOX_PID']}`,
    '--mount',
    '--pid',
    '--',
  ];
  const write = (path: string, prefix: readonly string[]): void => {
    const line = shlex.join([
      ...sandbox,
      ...machine.enterForLogin([...cleanEnvironment, ...prefix]),
    ]);
    // After a crash the pid may belong to another process.
    const guard = `grep -qsF ${record.name} /proc/${process.env['SANDBOX_PID']}/cmdline || { echo '${record.name} has ended' >&2; exit 3; }`;
    writeFileSync(path, `#!/bin/sh\n${guard}\numask 022\nexec ${line} "$@"\n`, { mode: 0o700 });
  };
  const isOperator = machine.name === operatorHost;
  // A page has no way to the faults.
  const hidden = ['unshare', '--mount', '--propagation=slave', ...after(`umount ${controlMount}`)];
  write(files.login(machine.name), [...(isOperator ? hidden : []), ...asUser]);
  if (isOperator)
    write(files.scenarioShell, [
      ...[...asUser, 'env', noGreeting, ...assignments(plan.variables)],
      ...after(`PATH=${controlMount}:$PATH`),
    ]);
}
