// Engram on hosts in namespaces: each node has a folder, and a launcher in place of systemd.
import { basename } from 'node:path';
import * as shlex from 'shlex';
import { becomeRoot, ownSandbox, startNamespaceHosts } from '../../../../lab/index.ts';
import type { Installation } from '../../nodes/cluster.ts';
import { writeEnterScripts } from '../../nodes/enter-script.ts';
import { environmentsOf, operatorEnvironment } from '../../nodes/environment.ts';
import { PipeLauncher } from '../../nodes/launcher.ts';
import { NodeHost } from '../../nodes/node-host.ts';
import {
  clusterInFolders,
  documentedAddress,
  gateway,
  prepareCluster,
  prepareNodeFolders,
} from '../../nodes/prepare.ts';
import { nodeFiles, programs } from '../../state/layout.ts';
import type { ClusterRecord, HostRecord } from '../../state/record.ts';

/** Time for a host to start. */
const hostTimeoutMs = 20_000;

/** Tells the stand-in for sudo how to become root. */
const sudo = `ENGRAM_OPS_SUDO=${becomeRoot}`;

export const inNamespaces: Installation = {
  async create(spec, folder) {
    const record = await prepareCluster(spec, folder, ownSandbox(), documentedAddress);
    prepareNodeFolders(spec, folder);
    return clusterInFolders(record, folder, await createHosts(record, folder));
  },
  environment: operatorEnvironment,
  onEntering: [sudo],
};

async function createHosts(record: ClusterRecord, folder: string): Promise<readonly NodeHost[]> {
  const planned = record.hosts.map((host) => planHost(record, folder, host));
  const started = await startNamespaceHosts(folder, gateway, planned);
  return await Promise.all(
    started.map(async ({ name, environments, child, asRoot, asUser }) => {
      const { log, loginHome } = nodeFiles(folder, name);
      const host = new NodeHost(name, new PipeLauncher(child), log);
      await host.listening(hostTimeoutMs);
      writeEnterScripts(folder, name, environments, {
        root: [...asRoot, 'env -u ENGRAM_OPS_SUDO --chdir="$PWD"'],
        login: [...asUser, 'env -i', shlex.quote(`--chdir=${loginHome}`), shlex.quote(sudo)],
      });
      return host;
    }),
  );
}

function planHost(record: ClusterRecord, folder: string, { id, address }: HostRecord) {
  const { keys, secret, certificateKey } = nodeFiles(folder, id);
  const operator = operatorEnvironment(record, folder);
  const environments = environmentsOf(record, folder, id, { operator });
  return {
    name: id,
    address,
    secrets: [keys, secret, certificateKey].map((path) => basename(path)),
    script: programs.launch,
    env: environments.launcher,
    environments,
  };
}
