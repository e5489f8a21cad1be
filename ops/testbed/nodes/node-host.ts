// One node's host from the supervisor's point of view: its launcher, and the state of its `engram` process.
import { EventEmitter, once } from 'node:events';
import { Failure } from '../../cli/failure.ts';
import type { Launcher } from './launcher.ts';
import { logSize, readLogSince } from './node-log.ts';

export type NodePhase = 'stopped' | 'starting' | 'serving';

export type NodeState = {
  readonly id: string;
  readonly state: NodePhase | 'paused';
  /** As seen on the node's host. */
  readonly pid?: number;
  /** Exit code of the last run; 128 + n after signal n. */
  readonly exitCode?: number;
};

export type Done = { readonly changed: boolean; readonly message: string };

/** A node replays its log before it serves. */
const startTimeoutMs = 30_000;
/** The documented maximum of a graceful exit. */
const stopTimeoutMs = 30_000;
/** Time for a killed process to exit. */
const killTimeoutMs = 10_000;

/** Controls one launcher. Verbs are idempotent. One that is not possible in the current state fails with a hint. */
export class NodeHost {
  readonly id: string;
  readonly #launcher: Launcher;
  readonly #log: string;
  readonly #changes = new EventEmitter();
  #phase: NodePhase = 'stopped';
  #paused = false;
  #pid: number | undefined;
  #exitCode: number | undefined;
  #listening = false;
  #gone: string | undefined;

  constructor(id: string, launcher: Launcher, log: string) {
    this.id = id;
    this.#launcher = launcher;
    this.#log = log;
    this.#changes.setMaxListeners(0);
    launcher.listen(
      (line) => this.#hear(line),
      (reason) => this.#loseHost(reason),
    );
  }

  get state(): NodeState {
    return {
      id: this.id,
      state: this.#paused ? 'paused' : this.#phase,
      ...(this.#pid === undefined ? {} : { pid: this.#pid }),
      ...(this.#exitCode === undefined ? {} : { exitCode: this.#exitCode }),
    };
  }

  /** Pid of a process in the host's namespaces, as this process sees it. */
  get launcherPid(): number | undefined {
    return this.#launcher.pid;
  }

  /** Called whenever the node's process starts or ends. */
  onChange(listener: () => void): void {
    this.#changes.on('change', listener);
  }

  /** Resolves when the launcher accepts commands. */
  async listening(timeoutMs: number): Promise<void> {
    if (await this.#wait(() => this.#listening, timeoutMs)) return;
    throw new Failure(
      'could-not',
      `The host of \`${this.id}\` did not come up within ${timeoutMs} ms`,
    );
  }

  async start(): Promise<Done> {
    if (this.#paused) throw this.#refuse('is paused', 'resume');
    // Another start may be in progress, for example by the service manager. It is awaited first.
    await this.#wait(() => this.#phase !== 'starting', startTimeoutMs);
    if (this.#phase === 'serving')
      return { changed: false, message: `${this.id} is already running` };
    const from = logSize(this.#log);
    if (this.#phase === 'stopped') {
      this.#phase = 'starting';
      this.#exitCode = undefined;
      this.#launcher.start();
    }
    const settled = await this.#wait(() => this.#phase !== 'starting', startTimeoutMs);
    if (this.state.state === 'serving') return { changed: true, message: `${this.id} is serving` };
    if (!settled) await this.kill();
    const how = settled
      ? `ended with exit code ${this.#exitCode} before it served`
      : `did not serve within ${startTimeoutMs / 1_000} s`;
    throw new Failure('could-not', `\`engram\` on ${this.id} ${how}`, {
      details: readLogSince(this.#log, from),
      hint: 'fix what its log reports, then start it again',
    });
  }

  /** Like a service manager: resolves when the process exists, whether or not it will serve. */
  async launch(): Promise<Done> {
    if (this.#pid !== undefined) return { changed: false, message: `${this.id} already runs` };
    if (this.#phase === 'stopped') {
      this.#phase = 'starting';
      this.#exitCode = undefined;
      this.#launcher.start();
    }
    const isThere = (): boolean => this.#pid !== undefined || this.#exitCode !== undefined;
    if (await this.#wait(isThere, startTimeoutMs))
      return { changed: true, message: `${this.id} is started` };
    throw new Failure('could-not', `\`engram\` on ${this.id} was not started`);
  }

  /** Graceful: SIGTERM, then waits for the exit. Resumes a paused node, or it could not handle the signal. */
  async stop(): Promise<Done> {
    if (this.#pid === undefined)
      return { changed: false, message: `${this.id} is already stopped` };
    const pid = this.#pid;
    this.#launcher.signal('TERM', pid);
    if (this.#paused) this.#setPaused(false, pid);
    if (await this.#wait(() => this.#pid !== pid, stopTimeoutMs)) {
      return { changed: true, message: `${this.id} stopped with exit code ${this.#exitCode}` };
    }
    throw new Failure(
      'could-not',
      `\`${this.id}\` did not exit within ${stopTimeoutMs / 1_000} s of SIGTERM`,
      {
        hint: `check its log, or kill it with \`engram-ops node kill ${this.id}\``,
      },
    );
  }

  async kill(): Promise<Done> {
    if (this.#pid === undefined && this.#phase === 'stopped') {
      return { changed: false, message: `${this.id} is already stopped` };
    }
    await this.#wait(() => this.#pid !== undefined || this.#phase === 'stopped', killTimeoutMs);
    const pid = this.#pid;
    if (pid !== undefined) this.#launcher.signal('KILL', pid);
    if (await this.#wait(() => this.#pid === undefined || this.#pid !== pid, killTimeoutMs)) {
      return { changed: true, message: `${this.id} killed (SIGKILL)` };
    }
    throw new Failure(
      'could-not',
      `\`${this.id}\` survived SIGKILL for ${killTimeoutMs / 1_000} s`,
    );
  }

  pause(): Done {
    if (this.#paused) return { changed: false, message: `${this.id} is already paused` };
    if (this.#pid === undefined) throw this.#refuse('is not running', 'start');
    this.#setPaused(true, this.#pid);
    return { changed: true, message: `${this.id} paused (SIGSTOP)` };
  }

  resume(): Done {
    if (this.#pid === undefined) throw this.#refuse('is not running', 'start');
    if (!this.#paused) return { changed: false, message: `${this.id} is not paused` };
    this.#setPaused(false, this.#pid);
    return { changed: true, message: `${this.id} resumed (SIGCONT)` };
  }

  /** Sends any other signal, like `systemctl kill --signal`. */
  signal(name: string): Done {
    if (this.#pid === undefined) throw this.#refuse('is not running', 'start');
    this.#launcher.signal(name, this.#pid);
    return { changed: true, message: `sent SIG${name} to ${this.id}` };
  }

  /** True once the node's process has exited for any reason. */
  async ended(timeoutMs: number): Promise<boolean> {
    return this.#wait(() => this.#pid === undefined, timeoutMs);
  }

  #setPaused(paused: boolean, pid: number): void {
    this.#launcher.signal(paused ? 'STOP' : 'CONT', pid);
    this.#paused = paused;
    this.#changes.emit('change');
  }

  #hear(line: string): void {
    const [word, value] = line.split(' ');
    if (word === '@listening') this.#listening = true;
    else if (word === '@started') this.#meet(Number(value));
    else if (word === '@exited') this.#forget(Number(value));
    else if (this.#phase === 'starting' && isReadyLine(line)) this.#phase = 'serving';
    this.#changes.emit('change');
  }

  /** The process was started by this supervisor or by the host's service manager. */
  #meet(pid: number): void {
    this.#pid = pid;
    if (this.#phase === 'stopped') this.#phase = 'starting';
  }

  #forget(exitCode: number): void {
    this.#pid = undefined;
    this.#paused = false;
    this.#phase = 'stopped';
    this.#exitCode = exitCode;
  }

  #loseHost(reason: string): void {
    this.#gone = reason;
    this.#forget(this.#exitCode ?? 0);
    this.#changes.emit('change');
  }

  #refuse(why: string, verb: string): Failure {
    return new Failure('could-not', `\`${this.id}\` ${why}`, {
      hint: `run \`engram-ops node ${verb} ${this.id}\` first`,
    });
  }

  async #wait(condition: () => boolean, timeoutMs: number): Promise<boolean> {
    const signal = AbortSignal.timeout(timeoutMs);
    while (!condition()) {
      if (signal.aborted || (this.#gone !== undefined && this.#phase !== 'stopped'))
        return condition();
      await once(this.#changes, 'change', { signal }).catch(() => {});
    }
    return true;
  }
}

function isReadyLine(line: string): boolean {
  if (!line.startsWith('{')) return false;
  try {
    return (JSON.parse(line) as { event?: unknown }).event === 'ready';
  } catch {
    return false;
  }
}
