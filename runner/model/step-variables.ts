// The shell variables that a step sets and uses, from the facts that the parser has stored on it.

import type { Step } from './runbook.ts';
import type { VariableRead } from './shell-facts.ts';

/** The variables that its commands may leave in the shell. */
export function assignedNames({ shell }: Pick<Step, 'shell'>): readonly string[] {
  const kept = (shell?.writes ?? []).filter(({ isTemporary }) => !isTemporary);
  return [...new Set(kept.map(({ name }) => name))];
}

/** The variables that it puts into the environment of programs, or takes out of it. */
export function exportedNames({ shell }: Step): readonly string[] {
  return shell?.exports ?? [];
}

/** What the step captures or assigns, what the rows of its decision capture, and the elements of its loops. */
export function namesSetBy(step: Step): readonly string[] {
  const { captures, decision, each = [] } = step;
  return [
    ...captures,
    ...(decision?.rows ?? []).flatMap((row) => row.captures),
    ...each.flatMap(({ element, only }) => (only === undefined ? element : [])),
    ...assignedNames(step),
  ];
}

/** What its loops, its code and its client take from the shell. A name may occur twice. */
export function variablesUsedBy(step: Step): readonly VariableRead[] {
  const { each = [], sql, shell, commandReads = [] } = step;
  return [
    ...each.map(({ list }) => ({ name: list })),
    ...(sql?.values ?? []),
    ...(shell?.reads ?? []),
    ...commandReads,
  ];
}

/** Every scenario of a page asks about the same steps. */
const neededNames = new WeakMap<Step, readonly string[]>();

/** Also the variables that its expectations and its decision compare with. */
export function namesNeededBy(step: Step): readonly string[] {
  const names = neededNames.get(step) ?? [
    ...new Set([...variablesUsedBy(step).map(({ name }) => name), ...namesComparedBy(step)]),
  ];
  neededNames.set(step, names);
  return names;
}

/** The variables that its expectations and its decision compare with. */
export function namesComparedBy(step: Step): readonly string[] {
  const texts = [
    ...step.expectations.map((each) => ('source' in each ? each.source : '')),
    ...(step.decision?.rows ?? []).map(({ cells }) => cells[0] ?? ''),
  ];
  const compared = texts.flatMap((text) => [...text.matchAll(/<[^<>\n]*\$([A-Z][A-Z0-9_]*)/g)]);
  return compared.map(([, name = '']) => name);
}
