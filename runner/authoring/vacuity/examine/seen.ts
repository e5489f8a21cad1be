// Types for the result of a step and its alternatives.
import type { Observation } from '../../../model/observation.ts';
import type { Step } from '../../../model/runbook.ts';

/** The result of a step, and the other output of the same run. */
export interface Seen {
  readonly step: Step;
  readonly observation: Observation;
  /** The variables that the step was judged with. */
  readonly variables: Readonly<Record<string, string>>;
  readonly others: readonly { readonly id: string; readonly observation: Observation }[];
}

/** Alternative output of a stream. */
export interface CounterText {
  /** Completes *it fails against …*; must not contain values from the output. */
  readonly what: string;
  readonly text: string;
  /** Whether the output has another structure. Default: the original output with one change. */
  readonly isOtherShape?: boolean;
}

export interface CounterObservation extends Omit<CounterText, 'text'> {
  readonly observation: Observation;
}
