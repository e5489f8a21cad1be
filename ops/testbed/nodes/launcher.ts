// Interface for running the `engram` of one host on behalf of the supervisor.
import type { ChildProcess } from 'node:child_process';
import { createInterface } from 'node:readline';

export interface Launcher {
  /** Pid of a process in the host's namespaces, as the supervisor sees it. */
  readonly pid: number | undefined;
  start(): void;
  /** `pid`: the node's pid as its host sees it. */
  signal(name: string, pid: number): void;
  /**
   * Reports events as lines: `@listening`, `@started PID`, `@exited CODE`, and the node's own output. `onGone` is
   * called once, with the reason, when the host has ended.
   */
  listen(onLine: (line: string) => void, onGone: (reason: string) => void): void;
}

/** Client of `launch.sh` on a host: commands on its stdin, events on its stdout. */
export class PipeLauncher implements Launcher {
  readonly #child: ChildProcess;

  constructor(child: ChildProcess) {
    this.#child = child;
    child.stdin?.on('error', () => {});
  }

  get pid(): number | undefined {
    return this.#child.pid;
  }

  start(): void {
    this.#send('start');
  }

  signal(name: string, pid: number): void {
    this.#send(`signal ${name} ${pid}`);
  }

  listen(onLine: (line: string) => void, onGone: (reason: string) => void): void {
    this.#child.once('error', (error) => onGone(error.message));
    this.#child.once('exit', (code, signal) => onGone(`its launcher ended (${signal ?? code})`));
    if (this.#child.stdout === null) throw new Error('the launcher has no stdout');
    createInterface({ input: this.#child.stdout }).on('line', onLine);
  }

  #send(line: string): void {
    this.#child.stdin?.write(`${line}\n`);
  }
}
