// Withholds output that may contain an unknown secret: a sample only captures the value of a secret if it matches.
import type { Placeholder } from '../model/expectation.ts';
import { placeholdersOf } from '../model/placeholders.ts';
import type { Step } from '../model/runbook.ts';
import type { Mismatch, Verdict } from '../model/verdict.ts';

/** Replaces output that may contain such a secret. */
export const withheldOutput = '[not shown: may contain a secret]';

export const withheldReason =
  'Unexpected output, which is not shown because it may contain a secret';

/** Placeholders of type `secret` in all expectations. */
export function secretPlaceholders(step: Step): readonly Placeholder[] {
  return step.expectations.flatMap(placeholdersOf).filter(({ type }) => type === 'secret');
}

/** Whether the step's output may contain a secret whose value is unknown. */
export function mayContainUnknownSecret(step: Step, verdict: Verdict): boolean {
  if (verdict.isWithheld) return true;
  return secretPlaceholders(step).some(
    ({ capture }) => capture === undefined || !Object.hasOwn(verdict.captured, capture),
  );
}

/** For each time that the step sets the variable: the variable that it copies, or undefined. */
export function sourcesOf({ shell }: Step, name: string): readonly (string | undefined)[] {
  return (shell?.writes ?? []).filter((write) => write.name === name).map(({ copyOf }) => copyOf);
}

export function uses({ code }: Step, name: string): boolean {
  return new RegExp(String.raw`\b${name}\b(?!=)`).test(code);
}

/** The same verdict without any part of the output. */
export function withhold(verdict: Verdict): Verdict {
  // Nothing was compared, so the reason does not contain output.
  if (verdict.outcome === 'pass' || verdict.assertions === 0) return verdict;
  const mismatches = verdict.mismatches.map((mismatch) =>
    quotesOutput(mismatch) ? { ...mismatch, message: withheldReason, diff: [] } : mismatch,
  );
  const reasons = new Set(mismatches.map(({ message }) => message));
  return { ...verdict, mismatches, reason: [...reasons].join('; ') || withheldReason };
}

function quotesOutput({ expectation }: Mismatch): boolean {
  return expectation !== 'exit-code' && expectation !== 'duration' && expectation !== 'decision';
}
