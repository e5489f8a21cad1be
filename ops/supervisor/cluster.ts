// Creates and removes the hosts of a cluster, for every isolation mode.
import { chmodSync, chownSync, mkdirSync, writeFileSync } from 'node:fs';
import type { Server } from 'node:net';
import { writeFaultsFile } from '../faults/faults-file.ts';
import { createLoopbackHosts, takeClusterNumber } from '../isolation/loopback-hosts.ts';
import { writeNames } from '../isolation/names.ts';
import { createNamespaceHosts } from '../isolation/namespace-hosts.ts';
import { clusterFiles, nodeFiles, ports } from '../layout.ts';
import { createMachines, followNodes, removeMachines, type Site } from '../machines/create.ts';
import { furnishMachines } from '../machines/furnish.ts';
import { renameMachines } from '../machines/identity.ts';
import { serviceUser } from '../machines/node-files.ts';
import { installReleases } from '../releases.ts';
import { identifyProcess, namespaceOf } from '../state/process.ts';
import { type ClusterRecord, type HostRecord, writeRecord } from '../state/record.ts';
import { makeCertificates } from './certificates.ts';
import type { NodeHost } from './node-host.ts';
import type { Order } from './order.ts';
import { secretFiles } from './secrets.ts';

export type Cluster = {
  readonly record: ClusterRecord;
  readonly folder: string;
  readonly hosts: readonly NodeHost[];
  /** Only in machine mode. */
  readonly site?: Site;
  /** Open socket that reserves the cluster's number in loopback mode. */
  readonly mark: Server | undefined;
};

/** The documented network: nodes from .10 on, the operator at .1. */
const documentedNetwork = '10.0.1';
export const gateway = `${documentedNetwork}.1`;
const firstHost = 10;
/** Milliseconds for the hosts to end. Their namespaces end with the supervisor in any case. */
const removeDeadline = 5_000;

/** Creates the hosts, and all files that a node needs at its start. */
export async function createCluster(order: Order, folder: string): Promise<Cluster> {
  const { isolation } = order.record;
  const taken = isolation === 'loopback' ? await takeClusterNumber() : undefined;
  const record: ClusterRecord = {
    ...order.record,
    place:
      taken === undefined
        ? { pid: Number(process.env['ENGRAM_PLACE_PID']), network: namespaceOf('net') }
        : {},
    hosts: order.record.hosts.map((host, index) =>
      place(
        host.id,
        taken === undefined ? addressOf(index) : `127.0.${taken.number}.${index + 1}`,
        order,
      ),
    ),
  };
  if (order.tls) await makeCertificates(folder, record.hosts);
  const { share } = clusterFiles(folder);
  mkdirSync(share);
  chmodSync(share, 0o1777);
  for (const host of isolation === 'machine' ? [] : record.hosts) {
    const files = nodeFiles(folder, host.id);
    mkdirSync(files.root, { recursive: true });
    writeFileSync(files.log, '');
    mkdirSync(files.state, { mode: 0o700 });
    mkdirSync(files.loginHome);
    installReleases(files.home, order.version);
    writeFaultsFile(folder, host.id);
  }
  writeNames(record, folder);
  writeRecord(folder, record);
  if (order.base !== undefined) {
    const created = await createMachines({ ...order, record, folder, gateway, base: order.base });
    return onMachines({ ...created, folder }, order);
  }
  giveSecrets(order, folder, () => undefined);
  const hosts =
    isolation === 'namespace'
      ? await createNamespaceHosts(record, folder, gateway)
      : await createLoopbackHosts(record, folder);
  if (isolation === 'loopback') for (const host of hosts) rememberProcess(host, folder);
  return { record, folder, hosts, mark: taken?.mark };
}

/** The cluster of a new order, on the machines of one that has been reset. */
export async function reuseCluster(former: Cluster, order: Order): Promise<Cluster> {
  const { folder, site } = former;
  if (site === undefined) throw new Error('only machines are used again');
  const { name, keeper, pidView, place: where } = former.record;
  const hosts = order.record.hosts.map(({ id }, index) => place(id, addressOf(index), order));
  const record = { ...order.record, name, keeper, pidView, place: where, hosts };
  writeRecord(folder, record);
  writeNames(record, folder);
  await renameMachines(
    site,
    hosts.map(({ id }) => id),
    folder,
  );
  if (order.tls) await makeCertificates(folder, hosts);
  return onMachines({ record, folder, site }, order);
}

async function onMachines(
  booted: { readonly record: ClusterRecord; readonly folder: string; readonly site: Site },
  order: Order,
): Promise<Cluster> {
  const { site, folder } = booted;
  await furnishMachines(site, order, booted);
  if (order.installed === 'all') giveSecrets(order, folder, (id) => serviceUser(folder, id));
  return { ...booted, hosts: followNodes(site, folder), mark: undefined };
}

/** Spare hosts get the files too, as if an operator had copied them during the installation. */
function giveSecrets(
  order: Order,
  folder: string,
  ownerOn: (id: string) => readonly [user: number, group: number] | undefined,
): void {
  for (const { id } of order.record.hosts)
    for (const [path, text, mode] of secretFiles(folder, id, order)) {
      writeFileSync(path, text, { mode });
      const owner = ownerOn(id);
      if (owner !== undefined) chownSync(path, ...owner);
    }
}

/** Ends every host and waits until it is gone. */
export async function removeCluster(cluster: Cluster | undefined): Promise<void> {
  if (cluster === undefined) return;
  for (const host of cluster.hosts) host.remove();
  cluster.site?.operator.end();
  await Promise.all(cluster.hosts.map((host) => host.removed(removeDeadline)));
  if (cluster.site !== undefined) await removeMachines(cluster.site, cluster.record);
  cluster.mark?.close();
}

function addressOf(index: number): string {
  return `${documentedNetwork}.${firstHost + index}`;
}

function place(id: string, address: string, { tls }: Order): HostRecord {
  return { id, address, url: `${tls ? 'https' : 'http'}://${address}:${ports.http}` };
}

/** Without namespaces a node may outlive the supervisor. The next command needs its pid to kill it. */
function rememberProcess(host: NodeHost, folder: string): void {
  let last: number | undefined;
  host.onChange(() => {
    const pid = host.state.pid;
    if (pid === last) return;
    last = pid;
    const identity = pid === undefined ? undefined : identifyProcess(pid);
    writeFileSync(nodeFiles(folder, host.id).process, JSON.stringify(identity ?? {}));
  });
}
