// The parts of `process` that the command line uses. Only `main.ts` accesses the process itself.

import type { Terminal } from './terminal.ts';

export interface Output {
  /** Resolves when the text has been written, for backpressure. */
  readonly write: (text: string) => Promise<void>;
  readonly isTerminal: boolean;
  /** Width in characters. */
  readonly columns: number;
}

export interface Input {
  /** Whether stdin is a terminal. */
  readonly isTerminal: boolean;
  /** The next line without its newline. Undefined at the end of input or when the signal aborts. */
  readonly readLine: (signal: AbortSignal) => Promise<string | undefined>;
  /** Opens the terminal for prompts until `signal` aborts. */
  readonly openTerminal: (signal: AbortSignal) => Promise<Terminal>;
}

export interface Io {
  readonly stdin: Input;
  readonly stdout: Output;
  readonly stderr: Output;
  /** Absolute working directory for relative paths. */
  readonly cwd: string;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Aborts on the first SIGINT, SIGTERM or SIGHUP. */
  readonly signal: AbortSignal;
}

/** NO_COLOR and FORCE_COLOR take precedence over the type of the stream; see no-color.org and force-color.org. */
export function wantsColor(output: Output, env: Io['env']): boolean {
  if (env['NO_COLOR']) return false;
  const forced = env['FORCE_COLOR'];
  if (forced !== undefined) return forced !== '0' && forced !== 'false';
  return output.isTerminal && env['TERM'] !== 'dumb';
}

/** Whether the last line can be overwritten, to show progress. */
export function isLive(output: Output, env: Io['env']): boolean {
  return output.isTerminal && env['TERM'] !== 'dumb' && !env['CI'];
}
