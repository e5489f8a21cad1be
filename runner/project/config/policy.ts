// Decides which steps may run on a target, by risk class, the target's policy and the caller's `--allow`.
import type { Plan } from '../../model/plan.ts';
import type { Step } from '../../model/runbook.ts';
import { classOf, type StepClass } from '../../model/step-class.ts';
import type { PolicyDecision, TargetConfig } from './runbook-config.ts';

/** Read-only steps are always allowed. */
export type Policy = Readonly<Record<Exclude<StepClass, 'read-only'>, PolicyDecision>>;

export type AllowedClass = keyof Policy;

export const allowedClasses: readonly AllowedClass[] = ['unclassed', 'mutating', 'destructive'];

const presets: Readonly<Record<'open' | 'production', Policy>> = {
  open: { unclassed: 'run', mutating: 'run', destructive: 'run' },
  production: { unclassed: 'run', mutating: 'confirm', destructive: 'refuse' },
};

const strictness: readonly PolicyDecision[] = ['run', 'confirm', 'refuse'];

function strictest(...decisions: readonly PolicyDecision[]): PolicyDecision {
  return strictness.findLast((decision) => decisions.includes(decision)) ?? 'run';
}

/** A class without a decision gets that of the class below it, and destruction is never freer than a change. */
export function policyOf(policy: TargetConfig['policy'] = 'open'): Policy {
  if (typeof policy === 'string') return presets[policy];
  const { unclassed = 'run', mutating = unclassed, destructive = mutating } = policy;
  return { unclassed, mutating, destructive: strictest(mutating, destructive) };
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
      if (step.skipReason !== undefined || step.isByHand) continue;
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
  return strictest(
    ...classesOf(step).map((name) =>
      policy[name] === 'refuse' && allowed.includes(name) ? 'confirm' : policy[name],
    ),
  );
}

/** The classes whose decisions apply. A step that nobody classed stays one when a change is recognised in it. */
export function classesOf(step: Step): readonly AllowedClass[] {
  const stepClass = classOf(step);
  if (stepClass === 'read-only') return [];
  return step.risk === 'read-only' && stepClass !== 'unclassed'
    ? [stepClass, 'unclassed']
    : [stepClass];
}
