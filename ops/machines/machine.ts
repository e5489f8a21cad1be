// One Debian machine: its disk on top of the shared base, boot, and access.
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdirSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { Failure } from '../failure.ts';
import { programs } from '../layout.ts';
import { runProgram } from '../run-program.ts';
import { childrenOf } from '../visible-pid.ts';
import { waitUntil } from '../wait.ts';

/** Milliseconds until a machine accepts logins; many may boot at the same time. */
const bootDeadline = 60_000;
const loginPort = 22;

export type MachineOptions = {
  readonly name: string;
  readonly address: string;
  /** Folder with all files of this machine. */
  readonly folder: string;
  /** Name of its control group. */
  readonly group: string;
  /** Bind mounts shared with other machines, as `HOST-PATH:MACHINE-PATH`. */
  readonly shared: readonly string[];
};

export class Machine {
  readonly #options: MachineOptions;
  #child: ChildProcess | undefined;
  #leader: number | undefined;
  #onGone: ((reason: string) => void) | undefined;
  #layers: readonly string[] = [];

  constructor(options: MachineOptions) {
    this.#options = options;
  }

  get name(): string {
    return this.#options.name;
  }

  /** The root folder of its disk, as seen from the host. */
  get root(): string {
    return join(this.#options.folder, 'root');
  }

  /** The writable layer of its disk. */
  get upper(): string {
    return join(this.#options.folder, 'upper');
  }

  /** The read-only layers of its disk, the upper one first. */
  get layers(): readonly string[] {
    return this.#layers;
  }

  /** Pid of the machine's first process, as this process sees it. */
  get leader(): number {
    if (this.#leader === undefined) throw new Error(`${this.name} is not up`);
    return this.#leader;
  }

  /** Mounts its disk: a writable layer on top of these read-only layers, the upper one first. */
  async mount(layers: readonly string[]): Promise<void> {
    const { folder, name } = this.#options;
    this.#layers = layers;
    const [upper, work] = [this.upper, join(folder, 'work')];
    for (const path of [upper, work, this.root]) mkdirSync(path, { recursive: true });
    const options = `lowerdir=${layers.join(':')},upperdir=${upper},workdir=${work}`;
    await run(['mount', '-t', 'overlay', name, '-o', options, this.root]);
  }

  write(path: string, text: string, mode = 0o644): void {
    writeFileSync(join(this.root, path), text, { mode });
  }

  /** Runs a script as root on the disk, before the machine boots. */
  async script(path: string): Promise<void> {
    await run(['chroot', this.root, 'sh', '-eu'], readFileSync(path, 'utf8'));
  }

  boot(): void {
    const { name, folder, group, shared } = this.#options;
    const console = openSync(join(folder, 'console'), 'a', 0o600);
    const words = [group, this.root, name, `/run/netns/${name}`];
    const binds = shared.map((paths) => `--bind=${paths}`);
    this.#child = spawn('sh', [programs.bootMachine, ...words, ...binds], {
      stdio: ['ignore', console, console],
      detached: true,
    });
    closeSync(console);
    this.#child.on('error', () => {});
    this.#child.once('exit', (code, signal) => this.#onGone?.(`it is off (${signal ?? code})`));
  }

  /** Resolves when the machine accepts logins. */
  async up(): Promise<void> {
    const isUp = await waitUntil(
      async () => this.#child?.exitCode === null && (await this.#letsIn()),
      { deadline: bootDeadline, every: 20 },
    );
    const [leader] = childrenOf(this.#child?.pid ?? 0);
    if (isUp && leader !== undefined) {
      this.#leader = leader;
      return;
    }
    const output = readFileSync(join(this.#options.folder, 'console'), 'utf8');
    throw new Failure('could-not', `The machine \`${this.name}\` did not come up`, {
      details: output.trim().split('\n').slice(-12),
      hint: 'try `--hosts namespaces`',
    });
  }

  /** Called when the machine has stopped for any reason. Replaces an earlier listener. */
  onGone(listener: (reason: string) => void): void {
    this.#onGone = listener;
  }

  /** Command prefix that runs a command as root on the machine. */
  enter(words: readonly string[]): readonly string[] {
    return ['nsenter', '--target', String(this.leader), ...namespaces, '--', ...words];
  }

  /** Stops the machine abruptly, as in a power failure. */
  end(): void {
    if (this.#leader !== undefined) killNow(this.#leader);
    else if (this.#child?.pid !== undefined) killNow(this.#child.pid);
  }

  async #letsIn(): Promise<boolean> {
    const socket = connect({ host: this.#options.address, port: loginPort });
    try {
      const signal = AbortSignal.timeout(1_000);
      const [greeting] = (await once(socket, 'data', { signal })) as [Buffer];
      return greeting.toString('latin1').startsWith('SSH-');
    } catch {
      return false;
    } finally {
      socket.destroy();
    }
  }
}

/** The namespaces that each machine has for itself. */
const namespaces = ['--mount', '--uts', '--ipc', '--net', '--pid'] as const;

function killNow(pid: number): void {
  try {
    process.kill(pid, 'SIGKILL');
  } catch {
    // It has ended already.
  }
}

/** Runs a short command and returns its stdout; throws if it fails. `input` is written to its stdin. */
export async function run(words: readonly string[], input = ''): Promise<string> {
  const { code, out, err } = await runProgram(words, process.env, 30_000, input);
  if (code === 0) return out;
  throw new Failure('could-not', `\`${words.join(' ')}\` failed`, {
    details: err.trim().split('\n'),
    hint: 'try `--hosts namespaces`',
  });
}
