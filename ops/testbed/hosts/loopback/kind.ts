// Hosts on loopback addresses, for systems without namespaces. Nothing keeps them apart.
import { spawn } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { HostKind } from '../../nodes/cluster.ts';
import { writeEnterScripts } from '../../nodes/enter-script.ts';
import { environmentsOf, operatorEnvironment } from '../../nodes/environment.ts';
import { PipeLauncher } from '../../nodes/launcher.ts';
import { NodeHost } from '../../nodes/node-host.ts';
import {
  clusterInFolders,
  prepareCluster,
  prepareNodeFolders,
  removeHosts,
} from '../../nodes/prepare.ts';
import { clusterFiles, nodeFiles, programs } from '../../state/layout.ts';
import type { ClusterRecord, HostRecord } from '../../state/record.ts';
import { takeClusterNumber } from './addresses.ts';
import { endLeftNodes, rememberProcess } from './leftovers.ts';

const listenTimeoutMs = 20_000;

export const loopbackHosts: HostKind = {
  isIsolated: false,
  whyUnavailable: async () => undefined,
  supervisorPrefix: () => [],
  async create(spec, folder) {
    const { number, mark } = await takeClusterNumber(spec.record.hosts.length);
    const record = await prepareCluster(
      spec,
      folder,
      {},
      (index) => `127.0.${number}.${index + 1}`,
    );
    prepareNodeFolders(spec, folder);
    writeCurlNames(clusterFiles(folder).curl, record.hosts);
    const hosts = record.hosts.map((host) => createHost(record, folder, host));
    await Promise.all(hosts.map((host) => host.listening(listenTimeoutMs)));
    for (const host of hosts) rememberProcess(host, folder);
    const remove = () => removeHosts(hosts).finally(() => mark.close());
    return { ...clusterInFolders(record, folder, hosts), remove };
  },
  environment: (record, folder) => ({
    ...operatorEnvironment(record, folder, [programs.loopbackShims]),
    ENGRAM_HOSTS: clusterFiles(folder).hosts,
    CURL_HOME: clusterFiles(folder).curl,
  }),
  enter: () => ['env'],
  removeRemains: endLeftNodes,
};

function createHost(record: ClusterRecord, folder: string, { id, address }: HostRecord): NodeHost {
  const files = nodeFiles(folder, id);
  writeCurlNames(files.curl, [...record.hosts, { id: 'localhost', address }]);
  const environments = environmentsOf(record, folder, id, {
    operator: loopbackHosts.environment(record, folder),
    host: { CURL_HOME: files.curl },
    node: {
      ENGRAM_HOSTS: clusterFiles(folder).hosts,
      ENGRAM_HTTP_BIND: address,
      // Without a port, which comes from the configuration, so that a second node can run on this host.
      ENGRAM_SWIM_BIND: address,
      ENGRAM_CLUSTER_ADVERTISE_ADDR: address,
      // Without a network per node, `engram ping` has to read the injected faults itself.
      ENGRAM_PING_FAULTS: files.faults,
    },
  });
  const child = spawn('sh', [programs.launch], {
    env: environments.launcher,
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  writeEnterScripts(folder, id, environments, {
    root: ['env -u ENGRAM_OPS_SUDO'],
    login: ['env -i'],
  });
  return new NodeHost(id, new PipeLauncher(child), files.log);
}

/** curl can resolve names without a change to the machine's settings. */
function writeCurlNames(folder: string, hosts: readonly Omit<HostRecord, 'url'>[]): void {
  mkdirSync(folder, { recursive: true });
  const lines = hosts.map(({ id, address }) => `connect-to = "${id}::${address}:"\n`);
  writeFileSync(join(folder, '.curlrc'), lines.join(''));
}
