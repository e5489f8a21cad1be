// The variables that a step takes from its shell, and those of them that it cannot do without.
import type { Step } from './runbook.ts';
import { classOf } from './step-class.ts';
import { variablesUsedBy } from './step-variables.ts';

/** In the order of their first use, without those that the step sets before it uses them. */
export function usedNames(step: Step): readonly string[] {
  // Only a script has the lists of its loops among its values.
  const isScript = step.language === 'shell' && !step.isByHand;
  const reads = variablesUsedBy(isScript ? step : { ...step, each: [] });
  return [...new Set(reads.map(({ name }) => name))];
}

/** Those whose empty value could lead to a wrong change. */
export function listRequiredNames(step: Step): readonly string[] {
  const isHarmless = classOf(step) === 'read-only' && step.decision === undefined && !step.isByHand;
  return isHarmless ? [] : listUnguardedNames(step);
}

/** Those that the step neither tests nor has a fallback for. */
export function listUnguardedNames(step: Step): readonly string[] {
  const { decision, captures } = step;
  const own = [...captures, ...(decision?.rows ?? []).flatMap((row) => row.captures)];
  const names = variablesUsedBy({ ...step, each: [] })
    .filter(({ name, isGuarded }) => !isGuarded && !own.includes(name))
    .map(({ name }) => name);
  return [...new Set(names)];
}
