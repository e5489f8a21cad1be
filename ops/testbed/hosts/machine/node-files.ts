// Links the files of a node on its machine to the paths that the supervisor uses for all kinds of hosts.
import { mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { attachVolume, type DataVolume, type Machine } from '../../../../lab/index.ts';
import { defaultFaultsFile } from '../../nodes/faults-file.ts';
import { nodeFiles } from '../../state/layout.ts';
import type { ClusterSpec } from '../../state/spec.ts';

/** The documented data directory. */
export const dataOnMachine = '/var/lib/engram/data';
export const dataVolume: DataVolume = {
  name: 'engram-data',
  path: dirname(dataOnMachine),
  sizeMiB: 256,
};
export const configOnMachine = '/etc/engram/engram.toml';

/** Paths in the node's configuration, as they are inside the machine. */
export const filesOnMachine = {
  data: dataOnMachine,
  faults: defaultFaultsFile,
  keys: '/etc/engram/api_keys.json',
  secret: '/etc/engram/cluster-secret',
  ca: '/etc/engram/ca.pem',
  certificate: '/etc/engram/node.pem',
  certificateKey: '/etc/engram/node.key',
} as const;

/** User id and group id of the service. */
export function serviceUser(folder: string, id: string): readonly [user: number, group: number] {
  const users = readFileSync(join(nodeFiles(folder, id).root, 'root/etc/passwd'), 'utf8');
  const [, user, group] = /^engram:[^:]*:(\d+):(\d+):/m.exec(users) ?? [];
  return [Number(user), Number(group)];
}

/** Creates the links. `root` in a node's folder is the disk of its machine. */
export function linkNodeFiles(folder: string, id: string): void {
  const files = nodeFiles(folder, id);
  const links = [
    [files.config, configOnMachine.slice(1)],
    [dirname(files.faults), dirname(defaultFaultsFile).slice(1)],
    [files.state, dirname(dataOnMachine).slice(1)],
    [files.home, 'opt/engram'],
    [files.keys, filesOnMachine.keys.slice(1)],
    [files.secret, filesOnMachine.secret.slice(1)],
    [files.ca, filesOnMachine.ca.slice(1)],
    [files.certificate, filesOnMachine.certificate.slice(1)],
    [files.certificateKey, filesOnMachine.certificateKey.slice(1)],
  ] as const;
  for (const [link, target] of links) symlinkSync(join('root', target), link);
  mkdirSync(join(files.root, 'root', dirname(defaultFaultsFile)), { recursive: true });
}

/** Starts the node when its machine boots, like `systemctl enable engram`. */
export function enableUnit(folder: string, id: string): void {
  const units = join(nodeFiles(folder, id).root, 'root/etc/systemd/system');
  const wanted = join(units, 'multi-user.target.wants');
  mkdirSync(wanted, { recursive: true });
  symlinkSync('/etc/systemd/system/engram.service', join(wanted, 'engram.service'));
}

/** Attaches the data volume, if the cluster is to have one. */
export async function provideVolume(
  machine: Machine,
  spec: Pick<ClusterSpec, 'dataVolume' | 'installed'>,
  folder: string,
): Promise<void> {
  if (spec.dataVolume)
    await attachVolume(
      machine,
      dataVolume,
      spec.installed === 'all' ? serviceUser(folder, machine.name) : [0, 0],
    );
}
