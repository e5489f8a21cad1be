// Checks a value that stands in for a capture: one that was typed, or that came with a link.
import type { Placeholder } from '../../model/expectation.ts';
import { wantedInstead } from '../../model/parameter-value.ts';
import { placeholdersOf } from '../../model/placeholders.ts';
import type { Step } from '../../model/runbook.ts';
import type { Values } from '../../plan/walk/state.ts';

/** Returns the placeholders of a step's expectations and of all its rows. */
export function listPlaceholders({ expectations, decision }: Step): readonly Placeholder[] {
  return [
    ...expectations.flatMap(placeholdersOf),
    ...(decision?.rows ?? [])
      .flatMap(({ when }) => (when.kind === 'lines' ? when.lines : []))
      .flatMap(({ pieces }) => pieces.filter((piece) => typeof piece !== 'string')),
  ];
}

/** Returns the end of the sentence "It must be …", or undefined if the step could have captured the value. */
export function refuseCapture(step: Step, name: string, value: string): string | undefined {
  const types = listPlaceholders(step).flatMap(({ capture, type }) =>
    capture === name ? type : [],
  );
  if (types.includes('secret')) return 'set in your shell, because it is a secret';
  const wanted = types.map((type) => wantedInstead({ type }, value));
  return wanted.includes(undefined) ? undefined : wanted[0];
}

/** Returns those of the values that have one of these names, and that the step could have captured. */
export function pickCaptures(step: Step, names: readonly string[], values: Values): Values {
  return Object.fromEntries(
    Object.entries(values).filter(
      ([name, value]) => names.includes(name) && refuseCapture(step, name, value) === undefined,
    ),
  );
}
