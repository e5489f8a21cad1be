// Sets up the operator's machine: an ssh key that all nodes accept, `engram-ops`, and the address of the cluster.
import { appendFileSync, copyFileSync, mkdirSync, rmSync, symlinkSync } from 'node:fs';
import { basename, join } from 'node:path';
import { chownToOwner, type Machine, run, type SshKey } from '../../../../lab/index.ts';
import { ports } from '../../../client/ports.ts';
import type { MonitoringRecord } from '../../state/record.ts';

const home = 'home/ops';
const settingsFile = `${home}/.config/engram-ops.env`;
const authority = 'etc/engram/ca.pem';

/** Reuses connections: a login takes a second on a busy machine, further ones over it almost no time. */
const loginSettings = `Host *
  ControlMaster auto
  ControlPath ~/.ssh/%C
  ControlPersist 10m
  ConnectTimeout 5
`;

/** The initial state of newly ordered hosts: only a key to log in with. */
export function writeFirstLoginKey(machine: Machine, key: SshKey): void {
  machine.write(`${home}/first-login.key`, key.secret, 0o600);
  chownToOwner(join(machine.root, home));
}

/** Copies release files to the operator's home folder, as if they had been downloaded. */
export function bringArchive(machine: Machine, files: readonly string[]): void {
  for (const file of files) copyFileSync(file, join(machine.root, home, basename(file)));
  chownToOwner(join(machine.root, home));
}

export async function writeOperator(machine: Machine, key: SshKey): Promise<void> {
  machine.write(`${home}/.ssh/id_ed25519`, key.secret, 0o600);
  machine.write(`${home}/.ssh/id_ed25519.pub`, key.public);
  machine.write(`${home}/.ssh/config`, loginSettings, 0o600);
  mkdirSync(join(machine.root, home, '.config'));
  chownToOwner(join(machine.root, home));
  for (const name of ['engram-ops', 'runbook'])
    symlinkSync(`/opt/engram/current/${name}`, join(machine.root, 'usr/local/bin', name));
  // No node runs on this machine.
  rmSync(join(machine.root, 'etc/systemd/system/engram.service'));
  await run(['chroot', machine.root, 'userdel', 'engram']);
}

export type Operated = {
  /** The initial members of the cluster. */
  readonly members: readonly string[];
  readonly apiKey: string | undefined;
  /** The CA certificate; undefined if the nodes do not use TLS. */
  readonly ca: string | undefined;
  /** Secret files for the hosts of the cluster, by file name. */
  readonly secrets: Readonly<Record<string, string>>;
};

/** Writes what the operator knows about the cluster. */
export function writeSettings(machine: Machine, { members, apiKey, ca, secrets }: Operated): void {
  if (ca !== undefined) machine.write(authority, ca);
  const scheme = ca === undefined ? '' : 'https://';
  const port = ca === undefined ? '' : `:${ports.http}`;
  const urls = members.map((node) => `${scheme}${node}${port}`);
  mkdirSync(join(machine.root, home, 'engram-secrets'), { mode: 0o700 });
  for (const [name, text] of Object.entries(secrets))
    machine.write(`${home}/engram-secrets/${name}`, text, 0o600);
  const settings = [
    ...(members.length === 0 ? [] : [`CLUSTER_NODES=${urls.join(',')}\n`]),
    ...(apiKey === undefined ? [] : [`ENGRAM_API_KEY=${apiKey}\n`]),
    ...(ca === undefined ? [] : [`ENGRAM_CA_FILE=/${authority}\n`]),
  ];
  machine.write(settingsFile, settings.join(''), 0o600);
  chownToOwner(join(machine.root, home));
}

export function addClusterId(machine: Machine, id: string): void {
  appendFileSync(join(machine.root, settingsFile), `ENGRAM_CLUSTER_ID=${id}\n`);
}

/** Adds the addresses of the monitoring to the operator's settings. */
export function addMonitoring(machine: Machine, monitoring: MonitoringRecord): void {
  const lines = `PROMETHEUS_URL=${monitoring.prometheus}\nALERTMANAGER_URL=${monitoring.alertmanager}\n`;
  appendFileSync(join(machine.root, settingsFile), lines);
}

/** Writes a file in the operator's home folder. */
export function writeAsOperator(machine: Machine, path: string, text: string): void {
  machine.write(path, text);
  chownToOwner(join(machine.root, home));
}

/** Command prefix on a machine: like a fresh login, without the caller's environment. It can be followed by variables. */
export const asOperator = [
  ...['setpriv', '--reuid=ops', '--regid=ops', '--init-groups', '--reset-env', '--'],
  ...['sh', '-c', 'umask 022 && exec "$@"', 'sh'],
  ...['env', '--chdir=/home/ops'],
] as const;
