// The bash process of a session: start, readiness, and errors at the start.

import type { ChildProcess } from 'node:child_process';
import {
  closeSync,
  constants,
  mkdirSync,
  openSync,
  readFileSync,
  unlinkSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import type { Duplex } from 'node:stream';
import { gateBytes, preludeLine } from './prelude.ts';
import { startBash } from './start-bash.ts';
import { writeDirectly } from './write-directly.ts';

// These variables would change the shell's behaviour before the first step.
const hostileVariables = ['BASH_ENV', 'ENV', 'SHELLOPTS', 'BASHOPTS', 'POSIXLY_CORRECT'];

// Longest part of the standard error before the shell is ready that is reported, in characters.
const bootWordsMax = 2000;

export interface ShellOptions {
  /** Command prefix that enters the target, such as `nsenter --target 12 --net --`; empty for the local shell. */
  readonly prefix: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** Value of `RB_SESSION` in the shell and its child processes. */
  readonly runId: string;
  /** Path for a new folder that only this shell uses. The target must have access to it under the same path. */
  readonly folder: string;
  /** Working directory of the prefix, or of the local shell. Default: that of the runner. */
  readonly cwd?: string | undefined;
  /** Capture limit per stream and attempt in bytes. Default 8 MiB. */
  readonly keptBytes?: number;
  /** Milliseconds between TERM and KILL. Default 2,000. */
  readonly graceMs?: number;
  /** Cancels the start. Has no effect once the shell is ready. */
  readonly signal?: AbortSignal | undefined;
}

export interface ShellExit {
  readonly exitCode: number | null;
  readonly signal: string | null;
}

export class ShellProcess {
  readonly #child: ChildProcess;
  readonly #folder: string;
  readonly #script: number;
  #gate: number | undefined;
  #spawnError: string | undefined;
  #version = '';
  #isWatched = true;
  /** Settles when the process has exited or could not be started. */
  readonly exited: Promise<ShellExit>;
  /** Settles when the shell has sent its first byte and is ready. */
  readonly ready: Promise<void>;

  constructor(options: ShellOptions, nonce: string) {
    this.#folder = options.folder;
    mkdirSync(options.folder, { mode: 0o700 });
    const path = `${options.folder}/script`;
    writeFileSync(path, preludeLine({ folder: options.folder, nonce, runId: options.runId }));
    this.#script = openSync(path, 'a');
    const stdin = openSync(path, 'r');
    const bootWords = openSync(`${options.folder}/boot`, 'w');
    const { child, startFailure } = startBash({
      prefix: options.prefix,
      env: shellEnvironment(options),
      cwd: options.cwd,
      stdio: [stdin, 'ignore', bootWords, 'pipe'],
    });
    this.#child = child;
    closeSync(stdin);
    closeSync(bootWords);
    // Errors when writing to a dead shell are ignored; its exit is reported instead.
    this.#line.on('error', ignore);
    this.ready = new Promise((resolve) => {
      this.#line.once('data', (words: Buffer) => {
        this.#version = words.toString().slice(1);
        resolve();
      });
    });
    this.exited = new Promise((resolve) => {
      // Not `close`, which waits for the streams too: a background process may hold them open.
      this.#child.once('exit', (exitCode, signal) => resolve({ exitCode, signal }));
      void startFailure.then((reason) => {
        this.#spawnError = reason;
        resolve({ exitCode: null, signal: null });
      });
    });
  }

  /** Undefined if the process could not be started. */
  get group(): number | undefined {
    return this.#child.pid;
  }

  /** Version of bash; empty until the shell is ready. */
  get version(): string {
    return this.#version;
  }

  /** Standard error before the shell was ready. */
  get bootWords(): string {
    return (this.#spawnError ?? readStart(`${this.#folder}/boot`)).trim();
  }

  /** Must be called when the shell is ready, before the gate is used. */
  openGate(): void {
    const path = `${this.#folder}/g`;
    this.#gate = openSync(path, constants.O_WRONLY | constants.O_NONBLOCK);
    unlinkSync(path);
  }

  /** The shell reads the text when the gate allows it. */
  appendToScript(text: string): void {
    writeSync(this.#script, text);
  }

  passGate(way: keyof typeof gateBytes): void {
    if (this.#gate === undefined) return;
    try {
      writeSync(this.#gate, gateBytes[way]);
    } catch (error) {
      // The shell has exited; that is reported elsewhere.
      if ((error as NodeJS.ErrnoException).code !== 'EPIPE') throw error;
    }
  }

  /** From now on the runner ends the group itself. */
  dismissWatchdog(): void {
    if (this.#isWatched && writeDirectly(this.#line, '.') !== '') this.#line.write('.');
    this.#isWatched = false;
  }

  close(): void {
    this.#line.destroy();
    if (this.#gate !== undefined) closeSync(this.#gate);
    this.#gate = undefined;
    closeSync(this.#script);
  }

  /** The shell reports here that it is ready. If this stream closes, the watchdog ends the shell. */
  get #line(): Duplex {
    return this.#child.stdio[3] as Duplex;
  }
}

export function shellEnvironment(
  options: Pick<ShellOptions, 'env' | 'runId'>,
): Record<string, string> {
  const env: Record<string, string> = { ...options.env, RB_SESSION: options.runId };
  for (const name of hostileVariables) delete env[name];
  return env;
}

function readStart(path: string): string {
  return readFileSync(path, 'utf8').slice(0, bootWordsMax);
}

function ignore(): void {}
