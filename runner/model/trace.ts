// What the steps of a page did in one test run: enough to judge a later edit of the page without running it again.
import type { FailedCommand, MissingProgram } from './observation.ts';
import type { AlertValues } from './plan.ts';

type Values = Readonly<Record<string, string>>;

export interface Trace {
  /** The variables with which the page began. */
  readonly values: Values;
  readonly alert?: AlertValues | undefined;
  /** What a hand-over must name. Absent: nothing in particular. */
  readonly names?: readonly string[] | undefined;
  /** In the order in which they ran. */
  readonly visits: readonly RecordedVisit[];
  /** Whether the page has ended by handing over to a person. */
  readonly hasHandedOver?: true | undefined;
  /** The undos that `--prove undo` has proved. */
  readonly undos?: readonly ProvedUndo[] | undefined;
  /** The digests of all steps and rows on the pages that the run has reached, with blanks between them. */
  readonly places?: string | undefined;
}

/** One execution of a step, or a manual step that the run has come to. */
export interface RecordedVisit {
  readonly file: string;
  readonly id: string;
  /** The digest of what it executed. */
  readonly command: string;
  /** The digest of what its output was compared with. */
  readonly checks: string;
  /** The digest of the change together with its undo. Absent: it has no undo. */
  readonly undo?: string | undefined;
  readonly ms: number;
  /** The parameters and captures that it used. */
  readonly values?: Values | undefined;
  /** Absent: it may hold a secret, is too long, or is not all that the step has printed. */
  readonly output?: VisitOutput | undefined;
  readonly row?: VisitRow | undefined;
  readonly captured?: Values | undefined;
  readonly refusal?: string | undefined;
  readonly noAnswer?: string | undefined;
  /** The variables that the shell had afterward, as far as the run asked for them and no capture explains them. */
  readonly shell?: Readonly<Record<string, string | null>> | undefined;
  /** For a manual step that the scenario has done: the phrases that it must contain. */
  readonly asked?: readonly string[] | undefined;
  /** It is a step by hand that the scenario or the caller has answered. */
  readonly isAnswered?: true | undefined;
}

export interface VisitOutput {
  readonly stdout?: string | undefined;
  readonly stderr?: string | undefined;
  /** Absent: 0. */
  readonly exitCode?: number | undefined;
  /** The number that the shell gave the step's first line. The lines in `stderr`, `failed` and `missing` count like it. */
  readonly line?: number | undefined;
  readonly failed?: readonly FailedCommand[] | undefined;
  readonly missing?: MissingProgram | undefined;
  readonly pipeCodes?: readonly number[] | undefined;
  /** Something in it has been masked, so it cannot judge another expectation. */
  readonly isMasked?: true | undefined;
}

export interface VisitRow {
  /** Counts the rows of a shared table too, which follow the page's own. */
  readonly index: number;
  readonly when: string;
  readonly action: string;
}

export interface ProvedUndo {
  readonly file: string;
  readonly id: string;
  /** The same as `undo` of the change's visit. */
  readonly digest: string;
  readonly ms: number;
}
