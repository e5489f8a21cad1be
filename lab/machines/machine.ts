// One Debian machine: its disk on top of the shared base, boot, and access.
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { scriptPath } from '../location.ts';
import { LabError, lastLines } from '../system/error.ts';
import { childrenOf } from '../system/processes.ts';
import { loadExeca, longLived, run } from '../system/run.ts';
import { waitUntil } from '../system/wait.ts';
import { suspectInotify } from './inotify.ts';
import { plugIn, unplug } from './network.ts';

/** Time until a machine accepts logins; many may boot at the same time. */
const bootTimeoutMs = 60_000;
const loginPort = 22;
/** With this exit code, systemd-nspawn asks to be started again. */
const rebootCode = 133;

export type MachineOptions = {
  readonly name: string;
  /** Tells it from the other machines, whatever its name is. */
  readonly slot: string;
  readonly address: string;
  /** The address for its default route. Default: it has none. */
  readonly router?: string | undefined;
  /** Folder with all files of this machine. */
  readonly folder: string;
  /** Name of its control group. */
  readonly group: string;
  /** Bind mounts shared with other machines, as `HOST-PATH:MACHINE-PATH`. */
  readonly shared: readonly string[];
  /** Called after every boot. */
  readonly onUp: (machine: Machine) => void;
};

export type PowerListener = {
  /** It has shut down, and may boot again. */
  readonly onOff: () => void;
  /** It has booted again. */
  readonly onUp: () => void;
};

export class Machine {
  /** Its host name. */
  name: string;
  readonly #options: MachineOptions;
  #child: { readonly pid?: number } | undefined;
  #leader: number | undefined;
  #listener: PowerListener | undefined;
  #boots = 0;
  /** The shutdown or boot that is under way. */
  #switching: Promise<unknown> = Promise.resolve();
  #layers: readonly string[] = [];

  constructor(options: MachineOptions) {
    this.#options = options;
    this.name = options.name;
  }

  get address(): string {
    return this.#options.address;
  }

  get folder(): string {
    return this.#options.folder;
  }

  get isUp(): boolean {
    return this.#leader !== undefined;
  }

  /** Whether it has been running without a break since it was created. */
  get isInFirstBoot(): boolean {
    return this.isUp && this.#boots === 1;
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
    const { folder, slot } = this.#options;
    this.#layers = layers;
    const [upper, work] = [this.upper, join(folder, 'work')];
    for (const path of [upper, work, this.root]) mkdirSync(path, { recursive: true });
    const options = `lowerdir=${layers.join(':')},upperdir=${upper},workdir=${work}`;
    await run(['sh', scriptPath('mount-overlay.sh'), slot, options, this.root]);
    // What is mounted below it later appears in the running machine.
    await run(['mount', '--make-shared', this.root]);
  }

  write(path: string, text: string, mode = 0o644): void {
    writeFileSync(join(this.root, path), text, { mode });
  }

  /** Runs a script as root on the disk, before the machine boots. */
  async script(path: string): Promise<void> {
    await run(['chroot', this.root, 'sh', '-eu'], readFileSync(path, 'utf8'));
  }

  /** Starts the boot, and does not wait for its end. */
  async boot(): Promise<void> {
    const { slot, folder, group, shared } = this.#options;
    const execa = await loadExeca();
    await plugIn(this.#options);
    this.#boots += 1;
    const console = { file: join(folder, 'console'), append: true };
    // The control group of an earlier boot has children, and so cannot take a process.
    const args = [`${group}-${this.#boots}`, this.root, slot, `/run/netns/${slot}`];
    const binds = shared.map((paths) => `--bind=${paths}`);
    const child = execa('sh', [scriptPath('boot.sh'), ...args, ...binds], {
      ...longLived,
      stdio: ['ignore', console, console],
      detached: true,
    });
    this.#child = child;
    // The promise would also wait for processes that have inherited the console.
    child.nodeChildProcess.once('exit', (code) => this.#wentOff(code));
  }

  /** Resolves when the machine accepts logins. */
  async up(): Promise<void> {
    await this.#await(() => this.#acceptsLogins());
    if (!this.isUp) await this.#meetLeader();
  }

  /** Resolves when the machine accepts logins; to false if it was on already. */
  async switchOn(): Promise<boolean> {
    const isChanged = await this.#inTurn(() => this.#bootAgain());
    await this.up();
    return isChanged;
  }

  /** Replaces an earlier listener. */
  listen(listener: PowerListener): void {
    this.#listener = listener;
  }

  /** Command prefix that runs a command as root on the machine. */
  enter(args: readonly string[]): readonly string[] {
    return ['nsenter', '--target', String(this.leader), ...namespaces, '--', ...args];
  }

  /**
   * Like `enter`, for a command that may be running during a shutdown, which stops all processes for a moment. As its
   * parent, nsenter would stop for good and keep the machine from ending; a shell just waits.
   */
  enterForLogin(args: readonly string[]): readonly string[] {
    return this.enter(['/bin/sh', '-c', '"$@"; exit', 'sh', ...args]).toSpliced(1, 0, '--no-fork');
  }

  #wentOff(code: number | null): void {
    this.#child = undefined;
    this.#leader = undefined;
    this.#listener?.onOff();
    this.#inTurn(async () => {
      await unplug(this.#options);
      if (code === rebootCode) await this.#bootAgain();
    }).catch((error) => process.stderr.write(`${this.name} stays off: ${error}\n`));
  }

  #inTurn<Result>(work: () => Promise<Result>): Promise<Result> {
    const result = this.#switching.then(work);
    this.#switching = result.catch(() => undefined);
    return result;
  }

  /** Does not wait for logins, which the machine's own configuration may prevent by now. */
  async #bootAgain(): Promise<boolean> {
    if (this.#child !== undefined) return false;
    await this.boot();
    await this.#meetLeader();
    this.#listener?.onUp();
    return true;
  }

  /** Waits until the machine's systemd runs and has a journal. */
  async #meetLeader(): Promise<void> {
    await this.#await(() => {
      this.#leader = childrenOf(this.#child?.pid ?? 0).find(hasJournal);
      return this.isUp;
    });
    this.#options.onUp(this);
  }

  async #await(condition: () => boolean | Promise<boolean>): Promise<void> {
    const isOff = (): boolean => this.#child === undefined;
    const isOver = async (): Promise<boolean> => isOff() || (await condition());
    if ((await waitUntil(isOver, { timeoutMs: bootTimeoutMs, intervalMs: 20 })) && !isOff()) return;
    const output = readFileSync(join(this.folder, 'console'), 'utf8');
    throw new LabError('machine-failed', `The machine \`${this.name}\` did not come up`, [
      ...lastLines(output).filter(Boolean),
      ...suspectInotify(),
    ]);
  }

  async #acceptsLogins(): Promise<boolean> {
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

function hasJournal(pid: number): boolean {
  try {
    // Until it is systemd, the process may still see the files of the real host.
    if (readFileSync(`/proc/${pid}/comm`, 'utf8') !== 'systemd\n') return false;
    const root = `/proc/${pid}/root`;
    const id = readFileSync(`${root}/etc/machine-id`, 'utf8').trim();
    return ['run', 'var'].some((top) =>
      existsSync(`${root}/${top}/log/journal/${id}/system.journal`),
    );
  } catch {
    return false;
  }
}
