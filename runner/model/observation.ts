/** How an attempt ended. */
export type Ending =
  /** The commands ran to their end with this exit code. */
  | { readonly kind: 'completed'; readonly exitCode: number }
  /** The shell itself exited during the step (`exit`, `exec`, `set -e`, a signal). */
  | {
      readonly kind: 'shell-exited';
      readonly exitCode: number | null;
      readonly signal: string | null;
    }
  /** The attempt was killed at a deadline. Contains the kind of deadline and its length in milliseconds. */
  | {
      readonly kind: 'deadline';
      readonly limit: 'attempt' | 'eventually' | 'runbook';
      readonly limitMs: number;
    }
  /** The commands were not run, because bash would have misinterpreted them. `line` refers to the Markdown file. */
  | { readonly kind: 'refused'; readonly reason: string; readonly line: number }
  /** The attempt was killed, because it had printed more than the limit. */
  | { readonly kind: 'flooded' }
  /** The run was interrupted (Ctrl-C, SIGTERM). */
  | { readonly kind: 'interrupted' }
  /** The shell could not be started, or had exited before the step. */
  | { readonly kind: 'no-shell'; readonly reason: string };

/** A command that did not run because its program is missing, although bash has reported no failure. */
export interface MissingProgram {
  readonly exitCode: number;
  /** Line in the Markdown file. */
  readonly line: number;
}

/** A command that ended with an exit code other than 0. */
export interface FailedCommand {
  /**
   * `early`: more commands were to follow. `job`: it has ended a job that this step or an earlier one started with `&`.
   * `not-found`: its program is missing; only these are also seen in conditions.
   */
  readonly kind: 'early' | 'job' | 'not-found' | 'other';
  readonly exitCode: number;
  /** Line in the Markdown file, or 0 if it is unknown. */
  readonly line: number;
}

/** Result of one attempt, before it is judged. */
export interface Observation {
  /** A reader has copied it from a terminal. `stdout` then has both streams, except for psql's notices, and the exit code and the duration are unknown. */
  readonly isPasted?: true;
  readonly ending: Ending;
  /** The first one that the step has started with `&`, if any. */
  readonly missing?: MissingProgram | undefined;
  /** In the order in which they were seen. Absent: none. */
  readonly failed?: readonly FailedCommand[];
  /** Exit codes that a later command has hidden with its own: those of failed commands in a pipeline. Absent: none. */
  readonly pipeCodes?: readonly number[];
  /** By how much the shell's line numbers are too high: it cannot count back, as after a remedy at the end of the page. */
  readonly lineShift?: number;
  readonly stdout: Uint8Array;
  readonly stderr: Uint8Array;
  /** Bytes beyond the capture limit, which were dropped, per stream. */
  readonly droppedStdoutBytes: number;
  readonly droppedStderrBytes: number;
  /** Duration in milliseconds on the monotonic clock. */
  readonly durationMs: number;
}
