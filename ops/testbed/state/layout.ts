// Paths of this checkout's programs and of the files in a cluster's state folder.
import { join } from 'node:path';
import { supervisorFiles } from '../../../lab/index.ts';
import { opsFolder } from '../../location.ts';

export const programs = {
  bin: join(opsFolder, 'bin'),
  shims: join(opsFolder, 'shims'),
  loopbackShims: join(opsFolder, 'shims', 'loopback'),
  releases: join(opsFolder, 'releases'),
  launch: join(opsFolder, 'testbed/nodes/launch.sh'),
  installEngram: join(opsFolder, 'testbed/hosts/machine/install.sh'),
  accounts: join(opsFolder, 'testbed/hosts/machine/accounts.sh'),
  pages: join(opsFolder, '..', 'content'),
  deployments: join(opsFolder, '..', 'deployments'),
  /** The systemd unit that is installed on a host. */
  unit: join(opsFolder, '..', 'deployments', 'systemd', 'engram.service'),
} as const;

/** Files that belong to the whole cluster. */
export function clusterFiles(folder: string) {
  return {
    ...supervisorFiles(folder),
    curl: join(folder, 'curl'),
    /** The part of this folder that the operator's machine sees. */
    controlMount: join(folder, '_control'),
    /** Generated script that runs its arguments on the operator's machine, without sight of that part. */
    hide: join(folder, '_control', 'hide'),
    /** Stands for `~/.config` of an operator who has no machine. */
    settings: join(folder, '_settings'),
    /** Mounted on `/mnt/backups` of all hosts, like a network share. */
    share: join(folder, 'share'),
    /** The CA certificate and the nodes' certificate; they exist only if the cluster uses TLS. */
    ca: join(folder, 'ca.pem'),
    certificate: join(folder, 'node.pem'),
    certificateKey: join(folder, 'node.key'),
  } as const;
}

/** Files that belong to one node. */
export function nodeFiles(folder: string, id: string) {
  const root = join(folder, id);
  return {
    root,
    config: join(root, 'engram.toml'),
    /** Corresponds to /var/lib/engram. */
    state: join(root, 'state'),
    data: join(root, 'state', 'data'),
    log: join(root, 'log.jsonl'),
    /** Corresponds to /opt/engram: the installed releases, and a link to the current one. */
    home: join(root, 'opt'),
    /** Exists while the unit is enabled in the stand-in for systemctl. */
    enabled: join(root, 'engram.service.enabled'),
    engram: join(root, 'opt', 'current', 'engram'),
    keys: join(root, 'api_keys.json'),
    /** The secret that all nodes share. */
    secret: join(root, 'cluster-secret'),
    ca: join(root, 'ca.pem'),
    certificate: join(root, 'node.pem'),
    certificateKey: join(root, 'node.key'),
    /** Generated scripts that run their arguments on the node's host: as root, and as the operator. */
    enter: join(root, 'enter'),
    login: join(root, 'login'),
    loginHome: join(root, 'home'),
    /** Generated script with the variables that `engram` needs in place of the documented paths. */
    defaults: join(root, 'defaults'),
    /** The faults that the node simulates, read at its start. */
    faults: join(root, 'faults', 'faults.json'),
    curl: join(root, 'curl'),
  } as const;
}

/** Where the operator's machine has those files of the cluster's state folder that `engram-ops` needs. */
export const controlMountPath = '/run/engram-ops';
