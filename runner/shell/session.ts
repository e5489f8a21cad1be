// Interface of the shell that runs the steps, local or remote.
import type { Ending, Observation } from '../model/observation.ts';

export interface Attempt {
  readonly code: string;
  /** Line of the first command in the Markdown file. */
  readonly line: number;
  /**
   * `again` repeats the code of the preceding `repeatable` attempt. `commit` and `rollback` answer the preceding attempt,
   * which is an SQL change that waits for its verdict.
   */
  readonly mode: 'once' | 'repeatable' | 'again' | 'commit' | 'rollback';
  /** Time limit in milliseconds; when it is reached, `ending` is reported. */
  readonly limitMs: number;
  readonly endingAtLimit: Ending;
  /** With a `CtrlC` as its reason, the step's programs get SIGINT, and may take until the time limit to end. */
  readonly signal?: AbortSignal | undefined;
  /** The runner asks for the shell's variables, which may be much larger than the output of a step. Default false. */
  readonly readsState?: boolean;
}

/** Says why a shell takes no more steps after the runner has ended this attempt. */
export function describeStop({ readsState }: Pick<Attempt, 'readsState'>): string {
  return readsState
    ? `The shell did not give its variables in time, or they have more than ${stateBytesMax / 2 / 1024 ** 2} MiB. Keep large data in a file`
    : 'The shell was stopped together with the previous step';
}

/** The limit for an answer about the shell's variables, in which each value stands twice. */
export const stateBytesMax = 128 * 1024 ** 2;

export interface Session {
  /** Resolves when the shell is ready, or with the reason why it is not. */
  start(): Promise<string | undefined>;
  /** Version of bash; empty until the shell is ready. */
  readonly version: string;
  /** Bash expression for a writable folder that is removed with the session. */
  readonly scratch: string;
  /** Path of the same folder for the runner; undefined if it has no access. */
  readonly scratchFolder: string | undefined;
  /** Whether the shell has ended, so that no more steps can run in it. */
  readonly isLost: boolean;
  /** Exports variables to the next step and all later ones. */
  export(variables: Readonly<Record<string, string>>): void;
  /** Runs the commands, each of which ends with `; `, before the next step and on its line. */
  prepend(commands: string): void;
  /** Runs one attempt until it has ended. Never rejects because of what the commands do. */
  run(attempt: Attempt): Promise<Observation>;
  /** Lets the processes that have started since the last call outlive the shell. Only a live shell does that. */
  settleProcesses?(): void;
  /** Ends the shell and all processes in its group, but for the lasting ones. */
  close(): Promise<void>;
}
