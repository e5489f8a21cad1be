// A row that has matched, with its captures.
import { type DecisionRow, describeWhen } from '../model/decision.ts';
import type { Bindings, Finding } from './state.ts';

export function createFinding(row: DecisionRow, values: Bindings, at: number): Finding {
  const captured = Object.fromEntries(row.captures.map((name) => [name, values[name] ?? null]));
  return { when: describeWhen(row), action: row.title, captured, at };
}

export function isSameFinding(one: Finding, other: Finding | undefined): boolean {
  return (
    one.when === other?.when &&
    one.action === other.action &&
    Object.entries(one.captured).every(([name, value]) => other.captured[name] === value)
  );
}
