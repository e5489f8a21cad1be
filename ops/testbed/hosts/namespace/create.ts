// Namespace mode: one network, pid, mount and UTS namespace per node, connected by a bridge that has the operator's
// address. Runs inside the cluster's namespaces, which sandbox.sh created.

import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import * as shlex from 'shlex';
import { Failure } from '../../../cli/failure.ts';
import { runProgram } from '../../../cli/run-program.ts';
import { type Entrances, namespaceFiles, writeEnterScripts } from '../../nodes/enter-script.ts';
import { environmentsOf, operatorEnvironment } from '../../nodes/environment.ts';
import { PipeLauncher } from '../../nodes/launcher.ts';
import { NodeHost } from '../../nodes/node-host.ts';
import { readLogSince } from '../../nodes/node-log.ts';
import { gateway } from '../../nodes/prepare.ts';
import { clusterFiles, nodeFiles, programs } from '../../state/layout.ts';
import type { ClusterRecord, HostRecord } from '../../state/record.ts';
import { becomeRoot, protectedView, withoutMounting } from './privileges.ts';

const prefixBits = 24;
/** Time for a host to start. */
const hostTimeoutMs = 20_000;

/** Starts all hosts and connects them. */
export async function createNamespaceHosts(
  record: ClusterRecord,
  folder: string,
): Promise<readonly NodeHost[]> {
  writeFileSync(clusterFiles(folder).unreadable, '', { mode: 0 });
  const created = record.hosts.map((host) => createHost(record, folder, host));
  const pids = await Promise.all(created.map((host) => host.pid));
  await connectHosts(pids);
  await Promise.all(
    created.map(async ({ host, launcher, environments }, index) => {
      launcher.attach();
      await host.listening(hostTimeoutMs);
      writeEnterScripts(folder, host.id, environments, entrancesOf(pids[index], folder, host.id));
    }),
  );
  return created.map(({ host }) => host);
}

function createHost(record: ClusterRecord, folder: string, { id, address }: HostRecord) {
  const files = nodeFiles(folder, id);
  const args = [
    protectedView,
    'unshare',
    '--net',
    '--uts',
    '--mount',
    '--pid',
    '--fork',
    '--kill-child',
    'sh',
    programs.host,
  ];
  const environments = environmentsOf(record, folder, id, {
    operator: operatorEnvironment(record, folder),
  });
  const child = spawn('nsenter', [...args, id, `${address}/${prefixBits}`, programs.launch], {
    env: environments.launcher,
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const launcher = new PipeLauncher(child);
  const host = new NodeHost(id, launcher, files.log);
  return { host, launcher, environments, pid: hostPid(host, folder) };
}

/** Pid of the host's first process, as it reports it. */
function hostPid(host: NodeHost, folder: string): Promise<number> {
  const { promise, resolve, reject } = Promise.withResolvers<number>();
  host.onLine((line) => {
    const pid = /^@host (\d+)$/.exec(line)?.[1];
    if (pid !== undefined) resolve(Number(pid));
  });
  host.onChange(() => {
    if (host.gone === undefined) return;
    reject(
      new Failure('could-not', `The host of \`${host.id}\` did not come up: ${host.gone}`, {
        details: readLogSince(clusterFiles(folder).supervisorLog, 0),
        hint: 'try `--hosts loopback`',
      }),
    );
  });
  return promise;
}

async function connectHosts(pids: readonly number[]): Promise<void> {
  const lines = [
    'link add br0 type bridge',
    `address add ${gateway}/${prefixBits} dev br0`,
    'link set br0 up',
    ...pids.flatMap((pid, index) => [
      `link add veth${index + 1} type veth peer name eth0 netns ${pid}`,
      `link set veth${index + 1} master br0 up`,
    ]),
  ];
  const { code, err } = await runProgram(
    ['ip', '-batch', '-'],
    process.env,
    hostTimeoutMs,
    `${lines.join('\n')}\n`,
  );
  if (code === 0) return;
  throw new Failure('could-not', `Could not connect the hosts: ${err.trim()}`, {
    hint: 'try `--hosts loopback`',
  });
}

/** `pid`: the host's first process, as the sandbox sees it. */
function entrancesOf(pid: number | undefined, folder: string, id: string): Entrances {
  const inside = ['nsenter --preserve-credentials', ...namespaceFiles(pid, ['net', 'uts', 'pid'])];
  return {
    root: [
      ...inside,
      ...namespaceFiles(pid, ['user']),
      `--mount=/proc/${pid}/fd/7 --`,
      withoutMounting,
      'env -u ENGRAM_OPS_SUDO --chdir="$PWD"',
    ],
    login: [
      ...inside,
      ...namespaceFiles(pid, ['mount']),
      '--user=/proc/1/fd/9 -- env -i',
      shlex.quote(`--chdir=${nodeFiles(folder, id).loginHome}`),
      shlex.quote(`ENGRAM_OPS_SUDO=${becomeRoot}`),
    ],
  };
}
