// Command prefixes and variables to run something in the operator's environment ("place") or on one node's host.

import { dirname, join } from 'node:path';
import { clusterFiles, nodeFiles, programs } from '../layout.ts';
import { namespaceOf } from '../state/process.ts';
import { type ClusterRecord, type Isolation, usesTls } from '../state/record.ts';

/** Where the operator's machine has those files of the cluster's state folder that `engram-ops` needs. */
export const doorFolder = '/run/engram-ops';

/** Option of nsenter for root's view of the files, in the place and on a node's host; see protect.sh. */
export const protectedView = '--mount=/proc/1/fd/7';

/** Command prefix after which root cannot undo the mounts that protect the real host. */
export const withoutMounting = 'setpriv --bounding-set=-sys_admin';

/** Command prefix that leads from the namespaces of an ordinary user to those of root; see users.sh. */
export const becomeRoot = `nsenter --user=/proc/1/ns/user --preserve-credentials ${protectedView} ${withoutMounting}`;

/** Command prefix on a machine: like a fresh login, without the caller's environment. It can be followed by variables. */
export const asOperator = [
  ...['setpriv', '--reuid=ops', '--regid=ops', '--init-groups', '--reset-env', '--'],
  ...['env', '--chdir=/home/ops'],
] as const;

/** Whether this process runs where the cluster's addresses are valid. */
export function isInside(record: ClusterRecord): boolean {
  const { network, operator } = record.place;
  return network === undefined || [network, operator?.network].includes(namespaceOf('net'));
}

/** True while any process of the place is alive: its first process ends last. */
export function placeExists({ place: { pid, network } }: ClusterRecord): boolean {
  return pid !== undefined && namespaceOf('net', pid) === network;
}

/**
 * Command prefix that enters the operator's place. Needs the directory, because entering a mount namespace changes it.
 * `folder` is the cluster's state folder.
 */
export function placePrefix(
  record: ClusterRecord,
  folder: string,
  directory: string,
): readonly string[] {
  const variables = Object.entries(placeEnvironment(record, folder)).map(
    ([key, value]) => `${key}=${value}`,
  );
  if (record.place.pid === undefined) return ['env', ...variables];
  const { pid } = record.place;
  const inside = ['env', `--chdir=${directory}`, ...variables];
  if (record.isolation === 'machine') return [...nsenter(pid, []), ...inside];
  const operator = [`--user=/proc/${pid}/fd/8`, '--preserve-credentials'];
  return [...nsenter(pid, operator), ...inside, 'USER=ops', `ENGRAM_OPS_SUDO=${becomeRoot}`];
}

/** Command prefix for a command that runs as the operator of this cluster. */
export function operatorPrefix(
  record: ClusterRecord,
  folder: string,
  directory: string,
): readonly string[] {
  const machine = ontoOperatorMachine(record);
  if (machine === undefined) return placePrefix(record, folder, directory);
  return [
    ...machine,
    ...asOperator,
    // Only commands about test clusters need it.
    `ENGRAM_OPS_HOME=${doorFolder}`,
  ];
}

/** Command prefix for root on the operator's machine; undefined if the hosts are not machines. */
export function ontoOperatorMachine({ place }: ClusterRecord): readonly string[] | undefined {
  const { pid, operator } = place;
  if (pid === undefined || operator === undefined) return undefined;
  return [...nsenter(pid, []), ...nsenter(operator.pid, ['--uts', '--ipc'])];
}

function nsenter(pid: number, more: readonly string[]): readonly string[] {
  return ['nsenter', '--target', String(pid), ...more, '--net', '--mount', '--pid', '--'];
}

/** Command prefix for a node's host; only valid inside the operator's place. */
export function hostPrefix(folder: string, id: string): readonly string[] {
  return [nodeFiles(folder, id).enter];
}

/** Environment variables that the operator's place adds to the caller's. */
export function placeEnvironment(
  record: ClusterRecord,
  folder: string,
): Readonly<Record<string, string>> {
  return {
    ENGRAM_CLUSTER: record.name,
    ...(record.apiKey === undefined ? {} : { ENGRAM_API_KEY: record.apiKey }),
    ...(usesTls(record) ? { ENGRAM_CA_FILE: clusterFiles(folder).ca } : {}),
    ENGRAM_OPS_HOME: dirname(folder),
    ...(record.isolation !== 'loopback'
      ? {}
      : { ENGRAM_HOSTS: clusterFiles(folder).hosts, CURL_HOME: clusterFiles(folder).curl }),
    PATH: placePath(record.isolation, process.env['PATH'] ?? '/usr/local/bin:/usr/bin:/bin'),
  };
}

/** PATH with the stand-ins and the two programs first, without duplicates. */
function placePath(isolation: Isolation, path: string): string {
  const { shims, loopbackShims, bin } = programs;
  const others = path.split(':').filter((entry) => ![shims, loopbackShims, bin].includes(entry));
  return [...(isolation === 'loopback' ? [loopbackShims] : []), shims, bin, ...others].join(':');
}

/** The folder of the `engram` program on a node's host. */
export function hostPrograms(folder: string, id: string): string {
  return join(nodeFiles(folder, id).home, 'current');
}

/** Environment variables of root on a node's host, in addition to the caller's. */
export function hostEnvironment(
  record: ClusterRecord,
  folder: string,
  id: string,
): Readonly<Record<string, string>> {
  const files = nodeFiles(folder, id);
  const place = placeEnvironment(record, folder);
  return {
    ...place,
    ...nodeEnvironment(record, folder, id),
    // `engram` on a host is the current release there.
    PATH: `${hostPrograms(folder, id)}:${place['PATH']}`,
    ENGRAM_OPS_HOST: files.root,
    ...(record.isolation === 'loopback' ? { CURL_HOME: files.curl } : {}),
  };
}

/** Environment variables that tell `engram` where the files and addresses of its host are. */
export function nodeEnvironment(
  record: ClusterRecord,
  folder: string,
  id: string,
): Readonly<Record<string, string>> {
  const files = nodeFiles(folder, id);
  const host = record.hosts.find((candidate) => candidate.id === id);
  const common = {
    ENGRAM_HOME: files.home,
    ENGRAM_NODE: id,
    ENGRAM_CONFIG: files.config,
    ENGRAM_DATA_DIR: files.data,
    // Configuration files contain the documented paths of these files, which exist on machines only.
    ...(record.apiKey === undefined
      ? {}
      : { ENGRAM_API_KEY_PATH: files.keys, ENGRAM_CLUSTER_SECRET_FILE: files.secret }),
    ...(usesTls(record)
      ? {
          ENGRAM_TLS_CERT_FILE: files.certificate,
          ENGRAM_TLS_KEY_FILE: files.certificateKey,
          ENGRAM_TLS_CA_FILE: files.ca,
        }
      : {}),
  };
  if (record.isolation === 'namespace' || host === undefined) return common;
  return {
    ...common,
    ENGRAM_HOSTS: clusterFiles(folder).hosts,
    ENGRAM_HTTP_BIND: host.address,
    // Without a port, which comes from the configuration, so that a second node can run on this host.
    ENGRAM_SWIM_BIND: host.address,
    ENGRAM_CLUSTER_ADVERTISE_ADDR: host.address,
    // Without a network per node, `engram ping` has to read the injected faults itself.
    ENGRAM_PING_FAULTS: files.faults,
  };
}

/** The complete environment of a node's launcher, including what the node inherits. */
export function launcherEnvironment(
  record: ClusterRecord,
  folder: string,
  id: string,
): NodeJS.ProcessEnv {
  const { ENGRAM_OPS_SUPERVISOR: _mark, ENGRAM_PLACE_PID: _pid, ...inherited } = process.env;
  return {
    ...inherited,
    ...hostEnvironment(record, folder, id),
    ENGRAM_BIN: process.env['ENGRAM_BIN'] ?? nodeFiles(folder, id).engram,
    ENGRAM_LOG: nodeFiles(folder, id).log,
  };
}
