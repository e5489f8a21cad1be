// The entries of a journal: one JSON object per line, in chronological order. Journals never contain secrets.

import type { Change } from '../model/change.ts';
import type { RowReport } from '../model/report.ts';
import type { Outcome } from '../model/verdict.ts';

/** The user who runs the guide, and its process. */
export interface Witness {
  /** Login name. */
  readonly who: string;
  /** Host name. */
  readonly host: string;
  /** Pid of the guide, to check whether it is still writing. */
  readonly pid: number;
  /** Start time of the process in clock ticks since boot, because pids are reused. Empty if unknown. */
  readonly processStartedAt: string;
  /** Short hash of the target's shell and environment. Absent in older journals. */
  readonly targetDigest?: string;
}

interface Stamped {
  /** RFC 3339, from the host's clock. */
  readonly at: string;
}

/** The first entry of a journal. */
export interface Started extends Stamped, Witness {
  readonly kind: 'started';
  /** Format version; incremented when a field is removed or changes its meaning. */
  readonly schema: 1;
  readonly page: string;
  readonly title: string;
  /** SHA-256 of the page, hexadecimal. */
  readonly sha256: string;
  /** By file, the same for each page that its rows lead to. Absent: none, or an older journal. */
  readonly linked?: Readonly<Record<string, string>>;
  /** Name of the target; otherwise `local shell` or `fixture`. */
  readonly target: string;
  /** True for a training run on a fixture. The fixture ends with the guide, so the run cannot be resumed. */
  readonly practice: boolean;
  /** True for a run of the section Rollback. Absent: the main path. */
  readonly rollback?: boolean;
  /** By step, a hash of its commands and expectations, to detect later changes of the page. */
  readonly steps: Readonly<Record<string, string>>;
}

/** Another process continues the journal in a new shell. */
export interface Resumed extends Stamped, Witness {
  readonly kind: 'resumed';
  /** It undoes the changes of the journal, instead of continuing its steps. */
  readonly undo?: true;
  /** First step to run. */
  readonly step: string;
  /** Differs from `started` if the page has changed and the user continued anyway. */
  readonly sha256: string;
  readonly linked?: Readonly<Record<string, string>>;
}

/** A variable for later steps: a parameter, a capture, or a value set by the user. */
export interface VariableSet extends Stamped {
  readonly kind: 'variable';
  readonly name: string;
  /** Absent for secrets, and masked if it contains one. Both must be asked for again. */
  readonly value?: string;
  readonly source: 'parameter' | 'capture' | 'operator';
  /** A turn of a loop, a linked page or an undo has ended: the variable has an earlier value again, or none. */
  readonly scope?: 'restored' | 'removed';
}

/** One step at one place of the run. */
export interface StepPlace {
  readonly step: string;
  /** Absent: the page of the journal. */
  readonly page?: string;
  /** The elements of the loops around it, by variable. Absent: none. */
  readonly each?: Readonly<Record<string, string>>;
  /** Present if the step is reached only because a decision has led to its section or page. */
  readonly routed?: true;
}

/** The run has ended at a step that did not fail: a person takes over, or the page has no remedy left. */
export interface EarlyEnd {
  readonly kind: 'fail' | 'escalation';
  readonly step: string;
  readonly reason: string;
}

/** Only in runs whose pages have an undo. */
export interface UndoFacts {
  /**
   * The step is a change. `values`: those that its undo needs, before the step or after it. `lost`: exported variables
   * that were loaded from elsewhere, and are left out because they may be secrets.
   */
  readonly change?: Pick<Change, 'at' | 'values' | 'lost'>;
  /** The step is the undo of the change with this `at`. */
  readonly undoes?: number;
}

/** Edits of a JSON value: each is a path with its new value, or a path alone for a key that is removed. */
export type Patch = readonly {
  readonly path: readonly (string | number)[];
  readonly value?: unknown;
}[];

export interface Decided extends Stamped, StepPlace, UndoFacts {
  readonly kind: 'decided';
  /** Where the walk stands before the step, as edits of the last checkpoint. Absent: the steps simply follow each other. */
  readonly checkpoint?: Patch;
  /** With `leave`: what the user asked for in place of the next step. */
  readonly request?: 'undo' | 'reenter';
  /** Line of the step's opening fence. */
  readonly line: number;
  /** `leave`: continue although the step did not pass. */
  readonly choice: 'run' | 'retry' | 'skip' | 'leave' | 'quit';
  /** Reason given by the user; only for `skip` and `leave`. */
  readonly reason?: string;
  /** With `leave`: the row of the step's decision that the user chose. */
  readonly row?: RowReport;
}

export interface Finished extends Stamped, StepPlace, UndoFacts {
  readonly kind: 'finished';
  readonly line: number;
  readonly title: string;
  /** As the page states it. */
  readonly risk: string;
  /** The class by which policies treat the step. Absent in older journals. */
  readonly class?: string;
  readonly code: string;
  readonly outcome: Outcome;
  readonly reason?: string;
  /** The row of its decision that matched. */
  readonly row?: RowReport;
  /** It was not executed: a person said that it is done. */
  readonly byHand?: true;
  /** In milliseconds. */
  readonly durationMs: number;
  /** Truncated. */
  readonly stdout: string;
  readonly stderr: string;
  /** What the step changed in its shell. Absent: nothing, or an older journal. */
  readonly shell?: {
    /** Null unless the value stands in the page: a computed one may be a secret. */
    readonly variables: Readonly<Record<string, string | null>>;
    readonly functions: readonly string[];
    readonly directory?: string;
  };
  /** By name, short hashes of the values that the step took from the environment. */
  readonly environment?: Readonly<Record<string, string>>;
}

/** Missing if the guide was killed or is still running. */
export interface Ended extends Stamped {
  readonly kind: 'ended';
  /** `completed`: every step was handled, so there is nothing to resume. */
  readonly how: 'completed' | 'quit' | 'interrupted';
  readonly early?: EarlyEnd;
}

export type JournalEntry = Started | Resumed | VariableSet | Decided | Finished | Ended;

type WithoutTime<T> = T extends unknown ? Omit<T, 'at'> : never;
/** An entry without its time, which is added when it is written. */
export type NewEntry = WithoutTime<JournalEntry>;
