// Tells a captured measurement from the name of an object, and whether it is moving toward its goal.
import type { DecisionRow } from '../../model/decision.ts';
import type { Placeholder } from '../../model/expectation.ts';

/** Matches `17`, `0.4`, `250ms`, `1.5 GiB` or `93%`, but not `10.0.0.1` or `db-1`. */
const quantity = /^[-+]?\d+(?:\.\d+)? ?[a-z%]{0,3}$/i;
/** Matches `10:00:04` or `2026-01-05T10:00:04Z`. */
const time = /^(?:\d{4}-\d\d-\d\d[T ])?\d\d:\d\d[\d:.+Z-]*$/;

function findPlaceholder({ when }: DecisionRow, name: string): Placeholder | undefined {
  const pieces = when.kind === 'lines' ? when.lines.flatMap((line) => line.pieces) : [];
  return pieces
    .filter((piece) => typeof piece !== 'string')
    .find(({ capture }) => capture === name);
}

/** Returns whether a value is a quantity or a time. A number that the page captures as a `word` is a name, such as that of a shard. */
export function isMeasurement(row: DecisionRow, name: string, value: string): boolean {
  if (findPlaceholder(row, name)?.type === 'word' && /^\d+$/.test(value)) return false;
  return quantity.test(value) || time.test(value);
}

export interface Movement {
  readonly before: string;
  readonly now: string;
  readonly triesLeft: number;
}

/** Returns whether, at this pace, the value reaches its goal with the tries that are left. */
export function isProgress(
  row: DecisionRow,
  name: string,
  { before, now, triesLeft }: Movement,
): boolean {
  if (!quantity.test(before) || !quantity.test(now)) return false;
  const goal = findGoal(row, name);
  const distance = Math.abs(Number.parseFloat(now) - goal);
  const gain = Math.abs(Number.parseFloat(before) - goal) - distance;
  return gain > 0 && distance < gain * triesLeft;
}

/** Returns the bound at which the row stops matching, such as 30 for `<LAG integer above 30>`, or else 0. */
function findGoal(row: DecisionRow, name: string): number {
  const condition = findPlaceholder(row, name)?.condition;
  if (condition === undefined || condition.kind === 'between') return 0;
  return condition.operand.kind === 'literal' ? Number.parseFloat(condition.operand.text) : 0;
}
