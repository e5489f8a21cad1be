// Tells apart the places at which a run meets steps of the same name: on other pages, and in each round of a loop.
import type { StepPlace } from './journal-entry.ts';

/** `restart`, or `restart of disk.md for NODE=db-a`. */
export function nameOf({ step, page, each = {} }: StepPlace): string {
  const elements = Object.entries(each).map(([name, value]) => `${name}=${value}`);
  const of = page === undefined ? '' : ` of ${page}`;
  return `${step}${of}${elements.length === 0 ? '' : ` for ${elements.join(', ')}`}`;
}

/** On the same page, and not in another round of a loop. */
export function isNear(one: StepPlace, other: StepPlace): boolean {
  const isSameRound = Object.entries(one.each ?? {}).every(
    ([name, value]) => (other.each?.[name] ?? value) === value,
  );
  return one.page === other.page && isSameRound;
}
