// A Debian with Podman and the programs of Kubernetes, in namespaces without a route out. It ends with this process.
import { existsSync, mkdirSync, mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { scriptPath } from '../location.ts';
import { labsFolder } from '../state/labs.ts';
import { LabError, lastLines } from '../system/error.ts';
import { attempt, loadExeca } from '../system/run.ts';
import { waitUntil } from '../system/wait.ts';
import { providePrograms } from './programs.ts';

export type Sandbox = {
  /** `/lab` inside. */
  readonly folder: string;
  /** The folder with `kubectl`, outside. */
  readonly programs: string;
  /** The words before a command that is to run inside. */
  readonly enter: readonly string[];
  /** The same for a command of the real host that only joins the network. */
  readonly enterNetwork: readonly string[];
  /** Returns standard output. Throws if the command fails. */
  readonly run: (command: readonly string[]) => Promise<string>;
  readonly stop: () => Promise<void>;
};

type Mount = readonly [mode: 'ro' | 'rw', inside: string, outside: string];

export async function startSandbox(
  mounts: readonly Mount[],
  onStage: (stage: string) => void,
): Promise<Sandbox> {
  const { layers, programs } = await providePrograms(onStage);
  mkdirSync(labsFolder(), { recursive: true });
  const folder = mkdtempSync(join(labsFolder(), 'sandbox-'));
  const script = scriptPath('isolate.sh', 'containers');
  const all = [
    ['ro', '/opt/lab', scriptPath('', 'containers')],
    ['ro', '/opt/programs', programs],
    ...mounts,
  ];
  const execa = await loadExeca();
  // `cat` ends when its input is closed, even if this process is killed. Ctrl-C must not reach it before a teardown.
  const first = execa('bash', [script, 'start', folder, 'catatonit', '--', 'cat'], {
    env: {
      PATH: '/usr/sbin:/usr/bin:/sbin:/bin',
      LAB_LAYERS: layers.join(':'),
      LAB_MOUNTS: all.map((mount) => mount.join(' ')).join('\n'),
    },
    extendEnv: false,
    detached: true,
    reject: false,
  });
  let hasEnded = false;
  const ended = first.finally(() => (hasEnded = true));
  const stop = async (): Promise<void> => {
    first.stdin.end();
    await ended;
  };
  const pidFile = join(folder, 'pid');
  const pid = () => (existsSync(pidFile) ? readFileSync(pidFile, 'utf8').trim() : '');
  await waitUntil(() => hasEnded || pid() !== '', { timeoutMs: 120_000, intervalMs: 50 });
  if (pid() === '') {
    await stop();
    throw new LabError(
      'machine-failed',
      'The sandbox did not start',
      lastLines((await ended).stderr),
    );
  }
  const enter = ['bash', script, 'enter', folder];
  const run: Sandbox['run'] = async (command) => {
    const { failed, stdout, stderr } = await attempt([...enter, ...command], {
      timeoutMs: 1_800_000,
    });
    if (!failed) return stdout;
    throw new LabError('machine-failed', `\`${command.join(' ')}\` failed`, lastLines(stderr));
  };
  const enterNetwork = ['nsenter', '--net', '--target', pid()];
  return { folder, programs: join(programs, 'bin'), enter, enterNetwork, run, stop };
}
