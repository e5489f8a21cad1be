// Gives names to the placeholders `<secret>` of a step, so that judging it captures their values.
import type { Placeholder } from '../model/expectation.ts';
import type { Step } from '../model/runbook.ts';
import { secretPlaceholders } from './unknown-secret.ts';

const prefix = 'RUNBOOK_UNNAMED_SECRET_';

/** `<secret>` also accepts words such as `none`, which are part of much other text. */
const shortestValue = 8;

/** Undefined if the step has no such placeholder. */
export function nameSecrets(step: Step): Step | undefined {
  const marks = secretPlaceholders(step).filter(({ capture }) => capture === undefined);
  if (marks.length === 0) return undefined;
  const named = new Map<unknown, Placeholder>(
    marks.map((mark, index) => [mark, { ...mark, capture: `${prefix}${index}` }]),
  );
  return replace(step, named) as Step;
}

/** Values captured through the names that `nameSecrets` has added. */
export function secretValues(captured: Readonly<Record<string, string>>): readonly string[] {
  return Object.entries(captured).flatMap(([name, value]) =>
    name.startsWith(prefix) && value.length >= shortestValue ? [value] : [],
  );
}

function replace(value: unknown, by: ReadonlyMap<unknown, unknown>): unknown {
  if (by.has(value)) return by.get(value);
  if (Array.isArray(value)) return value.map((item) => replace(item, by));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, replace(inner, by)]));
}
