// The class by which policies and the runner treat a step: what its page states, and what its commands give away.
import type { Step } from './runbook.ts';

/** `unclassed`: the page states no risk, and no command is known to change anything. */
export type StepClass = 'read-only' | 'unclassed' | 'mutating' | 'destructive';

export function classOf({ risk, recognised }: Step): StepClass {
  if (risk === 'read-only') return 'read-only';
  if (risk === 'destructive' || risk === 'unknown' || recognised?.risk === 'destructive')
    return 'destructive';
  return risk === 'mutating' || recognised !== undefined ? 'mutating' : 'unclassed';
}

/** Whether the page says that the step changes something, or that nobody knows. */
export function statesChange({ risk }: Pick<Step, 'risk'>): boolean {
  return risk !== 'read-only' && risk !== 'unclassed';
}

/** Whether the step is stated or known to change something. */
export function isChange(step: Step): boolean {
  const stepClass = classOf(step);
  return stepClass === 'mutating' || stepClass === 'destructive';
}

/** The class, with its cause unless the page states it: `destructive (kubectl delete)`. */
export function describeClass(step: Step): string {
  const stepClass = classOf(step);
  if (stepClass === step.risk) return stepClass;
  return `${stepClass} (${step.risk === 'unknown' ? 'risk=unknown' : step.recognised?.command})`;
}
