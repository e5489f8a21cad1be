// Hosts as namespaces: fast, with the files and tools of this system.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import type { HostKind } from '../../nodes/cluster.ts';
import { namespaceFiles, sandboxFlags } from '../../nodes/enter-script.ts';
import { operatorEnvironment } from '../../nodes/environment.ts';
import {
  clusterInFolders,
  documentedAddress,
  ownSandbox,
  prepareCluster,
  prepareNodeFolders,
} from '../../nodes/prepare.ts';
import { clusterFiles, programs } from '../../state/layout.ts';
import { createNamespaceHosts } from './create.ts';
import { openPrivateFolders } from './private-folders.ts';
import { becomeRoot } from './privileges.ts';
import { whyNoNamespaces } from './probe.ts';

export const namespaceHosts: HostKind = {
  isIsolated: true,
  whyUnavailable: whyNoNamespaces,
  supervisorPrefix({ monitoring }, folder) {
    writeFileSync(clusterFiles(folder).passwd, usersWithOperator());
    // The operator's sudo may restart Prometheus, which writes there.
    const samples = monitoring?.samples ?? '';
    if (samples !== '') mkdirSync(samples, { recursive: true });
    const sandbox = ['sh', programs.sandbox, folder, samples];
    return [...openPrivateFolders(), 'sh', programs.users, ...sandboxFlags, ...sandbox];
  },
  async create(spec, folder) {
    const record = await prepareCluster(spec, folder, ownSandbox(), documentedAddress);
    prepareNodeFolders(spec, folder);
    return clusterInFolders(record, folder, await createNamespaceHosts(record, folder));
  },
  environment: operatorEnvironment,
  enter: ({ sandbox: { pid } }, directory) => [
    ...['nsenter', `--user=/proc/${pid}/fd/8`, '--preserve-credentials'],
    ...[...namespaceFiles(pid, ['net', 'mount', 'pid']), '--'],
    ...['env', `--chdir=${directory}`, 'USER=ops', `ENGRAM_OPS_SUDO=${becomeRoot}`],
  ],
  removeRemains: () => {},
};

/** This system's /etc/passwd, with a name for the ordinary user of users.sh. The first entry for an id counts. */
function usersWithOperator(): string {
  return `ops:x:1000:1000::${homedir()}:/bin/bash\n${readFileSync('/etc/passwd', 'utf8')}`;
}
