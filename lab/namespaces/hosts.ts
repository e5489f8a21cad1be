// Starts hosts that each have a network, pid, mount and UTS namespace, and connects them by a bridge that has the
// operator's address. Runs inside the lab's sandbox.
import { type ChildProcess, spawn } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { namespaceFiles } from '../hosts/sandbox.ts';
import { scriptPath } from '../location.ts';
import { supervisorFiles } from '../state/record.ts';
import { LabError, lastLines } from '../system/error.ts';
import { attempt } from '../system/run.ts';
import { protectedView, withoutMounting } from './privileges.ts';

const prefixBits = 24;

export type NamespaceHostOptions = {
  /** Also that of its folder in the lab's, which has `home` for logins and `state` for root. */
  readonly name: string;
  readonly address: string;
  /** The names of files in its folder that a login cannot read. */
  readonly secrets: readonly string[];
  /** A shell script that root runs there. The host ends with it. */
  readonly script: string;
  readonly env: NodeJS.ProcessEnv;
};

export type NamespaceHost = {
  /** Has the script's stdin and stdout. */
  readonly child: ChildProcess;
  /** Command prefixes in shell syntax that lead onto the host from the sandbox. */
  readonly asRoot: readonly string[];
  readonly asUser: readonly string[];
};

/** `folder`: that of the lab, with `share`, which all hosts can write. Returns the options with the running hosts. */
export async function startNamespaceHosts<Options extends NamespaceHostOptions>(
  folder: string,
  gateway: string,
  hosts: readonly Options[],
): Promise<readonly (Options & NamespaceHost)[]> {
  // It is mounted over the secrets.
  writeFileSync(join(folder, 'unreadable'), '', { mode: 0 });
  const started = await Promise.all(
    hosts.map(async (host) => {
      const child = spawnHost(folder, host);
      return { host, child, pid: await readPid(child, folder, host.name) };
    }),
  );
  await connectHosts(
    gateway,
    started.map(({ pid }) => pid),
  );
  for (const { child } of started) child.stdin?.write('attached\n');
  return started.map(({ host, child, pid }) => ({ ...host, child, ...entrancesOf(pid) }));
}

function spawnHost(folder: string, host: NamespaceHostOptions): ChildProcess {
  const args = [
    ...[protectedView, 'unshare', '--net', '--uts', '--mount', '--pid', '--fork', '--kill-child'],
    ...['sh', scriptPath('host.sh', 'namespaces')],
    ...[host.name, `${host.address}/${prefixBits}`, host.script],
  ];
  // These are no arguments, which a `pkill -f` on the host could match.
  const own = { HOST_FOLDER: join(folder, host.name), HOST_SECRETS: host.secrets.join(' ') };
  const child = spawn('nsenter', args, {
    env: { ...host.env, ...own },
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  child.stdin.on('error', () => {});
  return child;
}

/** The pid of the host's first process in the sandbox. The host prints nothing else until it is attached. */
function readPid(child: ChildProcess, folder: string, name: string): Promise<number> {
  const { promise, resolve, reject } = Promise.withResolvers<number>();
  const fail = (why: string): void => {
    const log = lastLines(readFileSync(supervisorFiles(folder).log, 'utf8'));
    reject(new LabError('host-failed', `The host of \`${name}\` did not come up: ${why}`, log));
  };
  const onExit = (code: number | null, signal: string | null) =>
    fail(`its first process ended (${signal ?? code})`);
  child.once('error', (error) => fail(error.message)).once('exit', onExit);
  child.stdout?.once('data', (line: Buffer) => {
    child.off('exit', onExit).stdout?.pause();
    resolve(Number(line.toString()));
  });
  return promise;
}

async function connectHosts(gateway: string, pids: readonly number[]): Promise<void> {
  const lines = [
    'link add br0 type bridge',
    `address add ${gateway}/${prefixBits} dev br0`,
    'link set br0 up',
    ...pids.flatMap((pid, index) => [
      `link add veth${index + 1} type veth peer name eth0 netns ${pid}`,
      `link set veth${index + 1} master br0 up`,
    ]),
  ];
  const input = `${lines.join('\n')}\n`;
  const { failed, stderr } = await attempt(['ip', '-batch', '-'], { input });
  if (failed) throw new LabError('host-failed', `Could not connect the hosts: ${stderr.trim()}`);
}

function entrancesOf(pid: number): Omit<NamespaceHost, 'child'> {
  const inside = ['nsenter --preserve-credentials', ...namespaceFiles(pid, ['net', 'uts', 'pid'])];
  return {
    asRoot: [
      ...[...inside, ...namespaceFiles(pid, ['user'])],
      ...[`--mount=/proc/${pid}/fd/7 --`, withoutMounting],
    ],
    asUser: [...inside, ...namespaceFiles(pid, ['mount']), '--user=/proc/1/fd/9 --'],
  };
}
