// Steps of creating hosts that several kinds share.
import { chmodSync, chownSync, mkdirSync, writeFileSync } from 'node:fs';
import { ports } from '../../client/ports.ts';
import { clusterFiles, nodeFiles } from '../state/layout.ts';
import { type ClusterRecord, clusters } from '../state/record.ts';
import { installReleases } from '../state/releases.ts';
import type { ClusterSpec } from '../state/spec.ts';
import { makeCertificates } from './certificates.ts';
import type { Cluster } from './cluster.ts';
import { writeFaultsFile } from './faults-file.ts';
import type { NodeHost } from './node-host.ts';
import { keepRotating } from './rotate-logs.ts';
import { secretFiles } from './secrets.ts';

/** The documented network: nodes from .10 on, the operator at .1. */
const documentedNetwork = '10.0.1';
export const gateway = `${documentedNetwork}.1`;

export function documentedAddress(index: number): string {
  return `${documentedNetwork}.${10 + index}`;
}

/** Gives the hosts their addresses, and writes the files of the whole cluster. */
export async function prepareCluster(
  { record: draft, tls }: ClusterSpec,
  folder: string,
  sandbox: ClusterRecord['sandbox'],
  addressOf: (index: number) => string,
): Promise<ClusterRecord> {
  const hosts = draft.hosts.map(({ id }, index) => {
    const address = addressOf(index);
    return { id, address, url: `${tls ? 'https' : 'http'}://${address}:${ports.http}` };
  });
  const record = { ...draft, sandbox, hosts };
  clusters.write(folder, record);
  const files = clusterFiles(folder);
  const names = hosts.map(({ id, address }) => `${address} ${id}\n`);
  writeFileSync(files.hosts, `127.0.0.1 localhost\n::1 localhost ip6-localhost\n${names.join('')}`);
  if (tls) await makeCertificates(folder, hosts);
  mkdirSync(files.share, { recursive: true });
  chmodSync(files.share, 0o1777);
  return record;
}

/** For hosts that have folders instead of disks. */
export function prepareNodeFolders(spec: ClusterSpec, folder: string): void {
  for (const { id } of spec.record.hosts) {
    const files = nodeFiles(folder, id);
    mkdirSync(files.root, { recursive: true });
    writeFileSync(files.log, '');
    mkdirSync(files.state, { mode: 0o700 });
    mkdirSync(files.loginHome);
    installReleases(files.home, spec.version);
    writeFaultsFile(folder, id);
  }
  giveSecrets(spec, folder, () => undefined);
}

export function clusterInFolders(
  record: ClusterRecord,
  folder: string,
  hosts: readonly NodeHost[],
): Cluster {
  return {
    record,
    folder,
    hosts,
    enable: (id) => {
      writeFileSync(nodeFiles(folder, id).enabled, '');
      return nodeFiles(folder, id);
    },
    engramOutside: (id) => nodeFiles(folder, id).engram,
    onReady: (_record, note) =>
      keepRotating(
        hosts.map(({ id }) => nodeFiles(folder, id).log),
        note,
      ),
  };
}

/** Spare hosts get the files too, as if an operator had copied them during the installation. */
export function giveSecrets(
  spec: ClusterSpec,
  folder: string,
  ownerOn: (id: string) => readonly [user: number, group: number] | undefined,
): void {
  for (const { id } of spec.record.hosts)
    for (const [path, text, mode] of secretFiles(folder, id, spec)) {
      writeFileSync(path, text, { mode });
      const owner = ownerOn(id);
      if (owner !== undefined) chownSync(path, ...owner);
    }
}
