// The child process started by a target's prefix: writes requests to it, and reads the two streams of the page's shell.
import type { ChildProcess } from 'node:child_process';
import { Capture, type Captured } from './capture.ts';
import { MarkerScanner } from './marker-scanner.ts';
import { endProcessGroup } from './process-group.ts';
import { agentScript, type RemoteNames, remoteMark } from './remote-prelude.ts';
import { type ShellOptions, shellEnvironment } from './shell-process.ts';
import { startBash } from './start-bash.ts';
import { FailureLog, type Failures } from './watch/failure-log.ts';

/** Without `folder`, because the runner cannot access a folder on the target. */
export type RemoteOptions = Omit<ShellOptions, 'folder'> & {
  /** What the steps start may outlive the shell. Default: no. */
  readonly isLive?: boolean;
};

/** A marker that has arrived on both streams, so all output before it has arrived too. */
export interface RemoteMark {
  readonly kind: 'ready' | 'done' | 'exited' | 'full';
  /** The version or the exit code. */
  readonly word: string;
  readonly stdout: Captured;
  readonly stderr: Captured;
  readonly failures?: Failures;
}

const kinds: Readonly<Record<string, RemoteMark['kind']>> = {
  R: 'ready',
  D: 'done',
  X: 'exited',
  F: 'full',
};

// Longest part of the connection's last output that is reported, in characters.
const lastWordsMax = 2000;

export class RemoteConnection {
  readonly #child: ChildProcess;
  readonly #stdout: Capture;
  readonly #stderr: Capture;
  readonly #onMark: (mark: RemoteMark) => void;
  /** Marker that has arrived on one stream while the other one is pending. */
  #outputMark: { readonly rest: string; readonly taken: Captured } | undefined;
  #errorMark: Captured | undefined;
  /** A shell that is ended just after a step sends two markers, which may both arrive before the other stream's. */
  #hasErrorEnded = false;
  readonly #failures = new FailureLog();
  #spawnError: string | undefined;
  /** Settles when the connection has ended, with the exit code if there is one. */
  readonly ended: Promise<number | null>;

  constructor(
    options: RemoteOptions,
    names: RemoteNames,
    onMark: (mark: RemoteMark) => void,
    onOverflow: () => void,
  ) {
    this.#onMark = onMark;
    this.#stdout = new Capture(options.keptBytes, onOverflow);
    this.#stderr = new Capture(options.keptBytes, onOverflow);
    const mark = remoteMark(names.nonce);
    const output = new MarkerScanner(mark, this.#stdout, (rest) => {
      if (this.#failures.read(rest)) return;
      this.#outputMark = { rest: rest.trim(), taken: this.#stdout.take() };
      this.#pair();
    });
    const error = new MarkerScanner(mark, this.#stderr, (rest) => {
      this.#errorMark ??= this.#stderr.take();
      this.#hasErrorEnded ||= rest.trim() === 'X';
      this.#pair();
    });
    const { child, startFailure } = startBash({
      prefix: options.prefix,
      env: shellEnvironment(options),
      cwd: options.prefix.length === 0 ? options.cwd : undefined,
      stdio: ['pipe', 'pipe', 'pipe'],
    });
    this.#child = child;
    // Errors when writing to a closed connection are ignored; its end is reported instead.
    this.#child.stdin?.on('error', () => undefined);
    this.#child.stdout?.on('data', (chunk: Buffer) => output.feed(chunk));
    this.#child.stderr?.on('data', (chunk: Buffer) => error.feed(chunk));
    this.ended = new Promise((resolve) => {
      void startFailure.then((reason) => {
        this.#spawnError = reason;
        resolve(null);
      });
      if (child.pid === undefined) return;
      child.once('close', (exitCode) => {
        output.flush();
        error.flush();
        resolve(exitCode);
      });
    });
    this.send(agentScript(names));
  }

  send(request: string): void {
    this.#child.stdin?.write(request);
  }

  raiseOutputLimit(limit: number): void {
    this.#stdout.raiseLimit(limit);
  }

  /** Output of a step that is still running. */
  takeOutput(): { readonly stdout: Captured; readonly stderr: Captured } {
    return {
      stdout: this.#outputMark?.taken ?? this.#stdout.take(),
      stderr: this.#errorMark ?? this.#stderr.take(),
    };
  }

  /** The last output of the connection, for error messages. */
  lastWords(stderr: Captured): string {
    if (this.#spawnError !== undefined) return this.#spawnError;
    return Buffer.from(stderr.bytes).toString().trim().slice(-lastWordsMax);
  }

  /** Tells the agent to end all processes and exit. */
  hangUp(): void {
    this.#child.stdin?.end();
  }

  /** Kills the connection if the agent does not answer. */
  async cut(graceMs: number): Promise<void> {
    const { pid } = this.#child;
    if (pid !== undefined) await endProcessGroup(pid, graceMs);
    this.#child.stdout?.destroy();
    this.#child.stderr?.destroy();
  }

  #pair(): void {
    const output = this.#outputMark;
    const stderr = this.#errorMark;
    if (output === undefined || stderr === undefined) return;
    this.#outputMark = undefined;
    this.#errorMark = undefined;
    const [letter = '', word = ''] = output.rest.split(' ');
    const kind = kinds[letter];
    if (this.#hasErrorEnded && kind !== 'exited') this.#errorMark = this.#stderr.take();
    const failures = this.#failures.take();
    if (kind !== undefined) this.#onMark({ kind, word, stdout: output.taken, stderr, failures });
  }
}
