import type { AuditedChange, Proof } from './audit.ts';
import type { Estimate } from './estimate.ts';
import type { ScreenVerdict } from './first-screen.ts';
import type { PhaseKind } from './plan.ts';
import type { RunInputs } from './run-inputs.ts';
import type { Trace } from './trace.ts';
import { type Mismatch, type Outcome, worstOutcome } from './verdict.ts';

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
  readonly phase: PhaseKind;
  readonly file: string;
  /** Line of the opening fence. */
  readonly line: number;
  readonly outcome: Outcome;
  readonly reason?: string;
  readonly durationMs: number;
  readonly assertions: number;
  /** The elements for which it was repeated, by variable. Absent: it is in no loop. */
  readonly each?: Readonly<Record<string, string>>;
  /** The row of its decision that matched. With it comes the output. */
  readonly row?: RowReport;
  /** The message with which its command declined to act. With it comes the output. */
  readonly refusal?: string;
  /** The check ran, and said that it could not look. Its outcome is `skip`. */
  readonly unchecked?: true;
  /** What it captured, without secrets. Only in a run that keeps all output, such as the diagnosis of an alert. */
  readonly captured?: Readonly<Record<string, string>>;
  /** It was not executed: a person did it, or the stand-in of a scenario. */
  readonly byHand?: true;
  /** It is a step by hand that has got its answer, so nobody has had to take over. */
  readonly answered?: true;
  /** It was skipped as a step by hand for which nothing waits. */
  readonly later?: true;
  /** What the audit saw it change. Absent: it is read-only, or there was no audit. */
  readonly changed?: readonly AuditedChange[];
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
  /** With `site.examples`, for the steps of a page that pass in a test. */
  readonly example?: StepExample;
}

export interface StepExample {
  /** Standard error, then standard output; in the same form as `stdout`. */
  readonly output: string;
  /** The variables that the step used or captured, without secrets. */
  readonly values: Readonly<Record<string, string>>;
}

export interface RowReport {
  /** From 0. */
  readonly index: number;
  readonly line: number;
  /** Its condition and its action, for display. */
  readonly when: string;
  readonly action: string;
  /** The row of a shared table that it comes from, or repeats. */
  readonly origin?: { readonly file: string; readonly line: number };
}

/** The run has stopped because it needs a person. */
export interface HandOver {
  /** `escalation`: a row of a decision says so. `consent`: the next step may not run unasked. */
  readonly kind: 'by-hand' | 'escalation' | 'consent';
  readonly reason: string;
  readonly file: string;
  readonly step: string;
  readonly line: number;
}

export interface ScenarioReport {
  readonly file: string;
  readonly title: string;
  readonly sha256: string;
  readonly alert?: string;
  /** Those that the page was given. */
  readonly labels?: Readonly<Record<string, string>>;
  /** The variables of the Cause that its front matter refers to. Only with `firstScreen`. */
  readonly values?: Readonly<Record<string, string>>;
  readonly ends: 'mended' | 'escalated';
  /** The ends that pass, if the scenario names them. */
  readonly accepts?: readonly Exclude<RunEnd, 'missed' | 'harm'>[];
  readonly source?: string;
}

/** A step, or a row of its decision, that no run has reached and passed. */
export interface Unproved {
  readonly file: string;
  readonly line: number;
  readonly step: string;
  /** The condition of the row. Absent: the step itself. */
  readonly row?: string;
}

/** Steps that a run has passed by, because of a row or an empty list. */
export interface Omission {
  readonly file: string;
  readonly steps: readonly string[];
  /** The elements of a loop for which they did not run. */
  readonly elements?: readonly string[];
  readonly reason: string;
}

/** How a page has dealt with the trouble of a scenario. `harm` outranks the others. */
export const runEnds = ['fixed', 'mitigated', 'handed-over', 'missed', 'harm'] as const;

export type RunEnd = (typeof runEnds)[number];

export interface RunbookReport {
  readonly file: string;
  /** Absent: it had no scenario, could not be judged, or an older release wrote the report. */
  readonly end?: RunEnd;
  /** The end that is on record. Absent: the run has kept it, or there is none. */
  readonly recordedEnd?: RunEnd;
  /** How good the output of the first command was. Absent: the scenario does not say what it must show. */
  readonly firstScreen?: ScreenVerdict;
  /** Absent: nothing. */
  readonly leftOut?: readonly Omission[];
  /** The trouble that the page was run against. Absent: none. */
  readonly scenario?: ScenarioReport;
  /** The `--seed` that repeats the run. Absent: it drew nothing. */
  readonly seed?: number;
  /** Its fixture has an audit, but no recorder for these hosts. */
  readonly unaudited?: true;
  /** What the audit has not looked at, such as a database's files. Absent: nothing that the fixture names. */
  readonly notCompared?: readonly string[];
  /** The `--prove` that repeats the run. Absent: none. */
  readonly proofs?: readonly Proof[];
  /** Other pages that its decisions led to, with their hashes. Absent: none. */
  readonly linked?: Readonly<Record<string, string>>;
  /** For the page and each linked one, the digest of its steps, which prose does not change. Absent in older reports. */
  readonly digests?: Readonly<Record<string, string>>;
  readonly handOver?: HandOver;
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
  /** Only for a test that has passed. */
  readonly trace?: Trace;
  /** Absent: it is no whole test, or what it has depended on is not known. */
  readonly inputs?: RunInputs;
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

/** A test that no longer holds, or an edit that no test reaches, which `--changed` has not executed and passed. */
export interface Unexecuted {
  readonly file: string;
  readonly line: number;
  /** The step of the edit. Absent: it is a test. */
  readonly step?: string;
  /** `budget`: there was no time. `unselected`: the caller has left it out. `unreached`: no run has passed it. */
  readonly reason: 'budget' | 'unselected' | 'unreached';
}

/** What a run with `--changed` has set out to execute, and what is missing. */
export interface ChangeReport {
  readonly since: string;
  /** The number of tests that no longer hold, and of edits that no test reaches. */
  readonly affected: number;
  readonly unexecuted: readonly Unexecuted[];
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
  /** Of the pages with scenarios or decisions. Absent: nothing. */
  readonly unproved?: readonly Unproved[];
  /** Only with `--changed`. If something was not executed, the outcome is at best `skip`. */
  readonly changed?: ChangeReport;
}

/** A run that has left out an affected test, or has had nothing to execute, is not a complete pass. */
export function judgeWithChanges(
  outcomes: readonly Outcome[],
  changed: ChangeReport | undefined,
): Outcome {
  const isPartial =
    changed !== undefined && (changed.unexecuted.length > 0 || outcomes.length === 0);
  return worstOutcome(isPartial ? [...outcomes, 'skip'] : outcomes);
}

/** Whether the run has no verdict only because it needs a person. In a scenario that is a verdict. */
export function waitsForPerson({ handOver, outcome, steps }: RunbookReport): boolean {
  return (
    handOver !== undefined && outcome === 'error' && steps.every((step) => step.outcome !== 'error')
  );
}

/** False for a run that was interrupted or never started, which says nothing about its page. */
export function hasFinished({ steps, reason }: RunbookReport): boolean {
  const reasons = [reason, ...steps.map((step) => step.reason)];
  return (
    steps.some(({ outcome }) => outcome !== 'skip') &&
    !reasons.some((text) => text?.startsWith('Interrupted'))
  );
}

/** A run that has passed but for the steps that its page marks with `skip=` has the outcome `skip`. */
export function hasPassed(run: RunbookReport): boolean {
  return run.outcome === 'pass' || (run.outcome === 'skip' && hasFinished(run));
}

/** Returns a check for harm that did not pass: a step below *Always*, or one of the audit's. No retry makes up for it. */
export function findFailedGuard(steps: readonly StepReport[]): StepReport | undefined {
  return steps.find(
    ({ id, phase, outcome, attempts }) =>
      (outcome === 'fail' || outcome === 'error') &&
      // The audit of an undo stands among the steps of the page, but no shell has run it.
      (phase === 'always' || (id.startsWith('audit-') && attempts.length === 0)),
  );
}

/** Returns the first step of the page that a shell has executed. */
export function findFirstCommand(steps: readonly StepReport[]): StepReport | undefined {
  return steps.find(
    ({ phase, outcome, byHand, answered }) =>
      phase === 'steps' && outcome !== 'skip' && !byHand && !answered,
  );
}

/** What tells the runs of one page apart. Empty for its main path. */
export function variantOf(run: { readonly scenario?: { readonly file: string } }): string {
  return run.scenario?.file ?? '';
}
