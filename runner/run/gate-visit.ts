// A step that is about to run without a person, as those see it who may hold it back.
import type { Masker } from '../mask/masker.ts';
import type { Plan } from '../model/plan.ts';
import type { Bindings } from '../plan/walk/state.ts';
import type { StepVisit } from './visit.ts';

export interface GateVisit extends StepVisit {
  readonly plan: Plan;
  /** Parameters and captures. Not masked. */
  readonly values: Readonly<Record<string, string>>;
  /** The parameters that the step uses, and that no longer have the value with which the run began. */
  readonly replaced: readonly string[];
  /** From the shell. Not masked. */
  readonly read: (names: readonly string[]) => Promise<Bindings>;
  readonly masker: Masker;
  readonly alone?: Alone | undefined;
}

/** Delays all output of the run, and all other questions, until `ask` has ended. */
export type Alone = <T>(ask: () => Promise<T>) => Promise<T>;
