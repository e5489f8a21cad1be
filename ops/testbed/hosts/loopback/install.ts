// Engram on loopback addresses: each node has a folder and a launcher, and variables tell it its address.
import { spawn } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { rememberProcess, reserveAddresses } from '../../../../lab/index.ts';
import { ports } from '../../../client/ports.ts';
import type { Installation } from '../../nodes/cluster.ts';
import { writeEnterScripts } from '../../nodes/enter-script.ts';
import { environmentsOf, operatorEnvironment } from '../../nodes/environment.ts';
import { PipeLauncher } from '../../nodes/launcher.ts';
import { NodeHost } from '../../nodes/node-host.ts';
import { clusterInFolders, prepareCluster, prepareNodeFolders } from '../../nodes/prepare.ts';
import { clusterFiles, nodeFiles, programs } from '../../state/layout.ts';
import type { ClusterRecord, HostRecord } from '../../state/record.ts';

const listenTimeoutMs = 20_000;

export const onLoopback: Installation = {
  async create(spec, folder) {
    const addresses = await reserveAddresses(spec.record.hosts.length, ports.http);
    const record = await prepareCluster(spec, folder, {}, (index) => addresses[index] ?? '');
    prepareNodeFolders(spec, folder);
    writeCurlNames(clusterFiles(folder).curl, record.hosts);
    const hosts = record.hosts.map((host) => createHost(record, folder, host));
    await Promise.all(hosts.map((host) => host.listening(listenTimeoutMs)));
    for (const host of hosts) followProcess(host, folder);
    return clusterInFolders(record, folder, hosts);
  },
  environment: (record, folder) => ({
    ...operatorEnvironment(record, folder, [programs.loopbackShims]),
    ENGRAM_HOSTS: clusterFiles(folder).hosts,
    CURL_HOME: clusterFiles(folder).curl,
  }),
};

function createHost(record: ClusterRecord, folder: string, { id, address }: HostRecord): NodeHost {
  const files = nodeFiles(folder, id);
  writeCurlNames(files.curl, [...record.hosts, { id: 'localhost', address }]);
  const environments = environmentsOf(record, folder, id, {
    operator: onLoopback.environment(record, folder),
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

function followProcess(host: NodeHost, folder: string): void {
  let last: number | undefined;
  host.onChange(() => {
    if (host.state.pid === last) return;
    last = host.state.pid;
    rememberProcess(nodeFiles(folder, host.id).root, last);
  });
}

/** curl can resolve names without a change to the machine's settings. */
function writeCurlNames(folder: string, hosts: readonly Omit<HostRecord, 'url'>[]): void {
  mkdirSync(folder, { recursive: true });
  const lines = hosts.map(({ id, address }) => `connect-to = "${id}::${address}:"\n`);
  writeFileSync(join(folder, '.curlrc'), lines.join(''));
}
