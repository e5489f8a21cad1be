// Decides which steps may run on a target, by risk class, the target's policy and the caller's `--allow`.
import type { Plan } from '../model/plan.ts';
import type { Step } from '../model/runbook.ts';
import { classOf, type StepClass } from '../model/step-class.ts';
import type { PolicyDecision, TargetConfig } from './runbook-config.ts';

/** Read-only steps are always allowed. */
export type Policy = Readonly<Record<Exclude<StepClass, 'read-only'>, PolicyDecision>>;

export type AllowedClass = keyof Policy;

export const allowedClasses: readonly AllowedClass[] = ['unclassed', 'mutating', 'destructive'];

const presets: Readonly<Record<'open' | 'production', Policy>> = {
  open: { unclassed: 'run', mutating: 'run', destructive: 'run' },
  production: { unclassed: 'run', mutating: 'confirm', destructive: 'refuse' },
};

export function policyOf(policy: TargetConfig['policy'] = 'open'): Policy {
  return typeof policy === 'string' ? presets[policy] : { ...presets.open, ...policy };
}

export interface JudgedStep {
  readonly step: Step;
  readonly file: string;
  readonly decision: PolicyDecision;
}

/** Every step that would run, once, in run order. Classes in `allowed` only need a confirmation. */
export function applyPolicy(
  plans: readonly Plan[],
  policy: Policy,
  allowed: readonly AllowedClass[],
): readonly JudgedStep[] {
  const judged = new Map<string, JudgedStep>();
  for (const { file, steps } of plans.flatMap(({ phases }) => phases)) {
    for (const step of steps) {
      if (step.skipReason !== undefined) continue;
      const decision = decide(step, policy, allowed);
      judged.set(`${file}:${step.span.line}`, { step, file, decision });
    }
  }
  return [...judged.values()];
}

export function decide(
  step: Step,
  policy: Policy,
  allowed: readonly AllowedClass[],
): PolicyDecision {
  const risk = classOf(step);
  if (risk === 'read-only') return 'run';
  const decision = policy[risk];
  return decision === 'refuse' && allowed.includes(risk) ? 'confirm' : decision;
}
