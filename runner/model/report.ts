import type { Estimate } from './estimate.ts';
import type { Mismatch, Outcome } from './verdict.ts';

/** One attempt of a repeated step. */
export interface AttemptReport {
  /** Milliseconds from the start of the step to the start of the attempt. */
  readonly atMs: number;
  readonly durationMs: number;
  readonly outcome: Outcome;
  /** The reason why the expectations did not hold. */
  readonly reason?: string;
}

export interface StepReport {
  readonly id: string;
  readonly title: string;
  readonly phase: 'fixture-setup' | 'steps' | 'teardown' | 'fixture-teardown';
  readonly file: string;
  /** Line of the opening fence. */
  readonly line: number;
  readonly outcome: Outcome;
  readonly reason?: string;
  readonly durationMs: number;
  readonly assertions: number;
  /** What went wrong although the step passed, one sentence each. With them comes `stderr`. Absent: nothing. */
  readonly warnings?: readonly string[];
  /** The executed commands. Only for steps that did not pass. */
  readonly code?: string;
  readonly mismatches: readonly Mismatch[];
  /** Several attempts only for repeated steps. */
  readonly attempts: readonly AttemptReport[];
  /** Truncated, with escaped control characters. Only for steps that did not pass. */
  readonly stdout?: string;
  readonly stderr?: string;
}

export interface RunbookReport {
  readonly file: string;
  /** Name of the branch that ran. Absent: the main path. */
  readonly branch?: string;
  /** Failed runs before a retry passed (`--retry`), one entry each. */
  readonly flaky?: readonly { readonly outcome: Outcome; readonly reason: string }[];
  /** It was not executed: it passed at `startedAt`, and nothing that it depends on has changed. */
  readonly reused?: true;
  readonly title: string;
  readonly sha256: string;
  readonly outcome: Outcome;
  readonly reason?: string;
  /** RFC 3339. */
  readonly startedAt: string;
  readonly durationMs: number;
  /** What its fixture captured about the place where it ran. Absent: nothing, or an older release wrote the report. */
  readonly facts?: Readonly<Record<string, string>>;
  /** Number of blocks that `run: marked` left out. Absent: none. */
  readonly unmarkedBlocks?: number;
  /** Only for the main path of a page that passed. */
  readonly estimate?: Estimate;
  readonly steps: readonly StepReport[];
}

/** Totals of a run. Zero runbooks, steps or assertions is an error, never a success. */
export interface Totals {
  readonly runbooks: number;
  readonly steps: number;
  readonly assertions: number;
  readonly passed: number;
  readonly failed: number;
  readonly errored: number;
  readonly skipped: number;
  /** Runbooks that passed only in a retry. */
  readonly flaky: number;
}

/** The report that `--report FILE` and `--reporter json` write. */
export interface RunReport {
  /** Format version; incremented when a field is removed or changes its meaning. */
  readonly schema: 1;
  readonly outcome: Outcome;
  readonly startedAt: string;
  readonly durationMs: number;
  readonly totals: Totals;
  /** Reasons for skipped steps, the most frequent first. */
  readonly skipReasons: readonly { readonly reason: string; readonly steps: number }[];
  /** Name of the target. Absent: every page ran on its own fixture or in the local shell. */
  readonly target?: string;
  /** This report is part `index` of `of`, from 1. `runbook merge` combines the parts. */
  readonly shard?: { readonly index: number; readonly of: number };
  /** Operating system, Node, bash, commit if known, and what the fixtures captured about the target. */
  readonly environment: Readonly<Record<string, string>>;
  readonly runbooks: readonly RunbookReport[];
}
