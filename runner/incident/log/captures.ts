// Checks a value that stands in for a capture in a reader's log: one that was typed, or that came with a link.
import { listCapturing, validateValue } from '../../judge/validate-value.ts';
import type { Step } from '../../model/runbook.ts';
import type { Values } from '../../plan/walk/state.ts';

/**
 * Returns the end of the sentence "It must be …", or undefined if one of the steps could have captured the value. The
 * answer to a question comes with the page's `variables`.
 */
export function refuseCapture(
  steps: readonly Step[],
  name: string,
  value: string,
  variables?: Values,
): string | undefined {
  const placeholders = listCapturing(steps, name);
  if (placeholders.some(({ type }) => type === 'secret'))
    return 'set in your shell, because it is a secret';
  return validateValue(value, { placeholders, variables });
}

/** Returns those of the values that have one of these names, and that the step could have captured. */
export function pickCaptures(step: Step, names: readonly string[], values: Values): Values {
  return Object.fromEntries(
    Object.entries(values).filter(
      ([name, value]) => names.includes(name) && refuseCapture([step], name, value) === undefined,
    ),
  );
}
