// A policy says which classes of steps may run on a target.
import type { Inferred } from './schemas/inferred.ts';
import type { decisionSchema, policySchema } from './schemas/policy.ts';
import type { StepClass } from './step-class.ts';

/** What happens to steps of a risk class: they run, run after a confirmation, or the whole run is refused. */
export type PolicyDecision = Inferred<typeof decisionSchema>;

/** A class that is left out is asked about, or refused if the class before it is. */
export type PolicyConfig = Inferred<typeof policySchema>;

/** A policy as the config writes it. */
export type StatedPolicy = 'open' | 'production' | PolicyConfig;

/** Read-only steps are always allowed. */
export type Policy = Readonly<Record<Exclude<StepClass, 'read-only'>, PolicyDecision>>;

export type AllowedClass = keyof Policy;

export const allowedClasses: readonly AllowedClass[] = ['unclassed', 'mutating', 'destructive'];

const presets: Readonly<Record<'open' | 'production', Policy>> = {
  open: { unclassed: 'run', mutating: 'run', destructive: 'run' },
  production: { unclassed: 'confirm', mutating: 'confirm', destructive: 'refuse' },
};

const strictness: readonly PolicyDecision[] = ['run', 'confirm', 'refuse'];

export function strictest(...decisions: readonly PolicyDecision[]): PolicyDecision {
  return strictness.findLast((decision) => decisions.includes(decision)) ?? 'run';
}

export function policyOf(policy: StatedPolicy = {}): Policy {
  if (typeof policy === 'string') return presets[policy];
  const { unclassed = 'confirm', destructive = 'confirm' } = policy;
  const { mutating = strictest('confirm', unclassed) } = policy;
  return { unclassed, mutating, destructive: strictest(mutating, destructive) };
}

/** Returns what a policy says about a second person. The presets say nothing. */
export function readApprovalRules(
  policy: StatedPolicy = {},
): Pick<PolicyConfig, 'secondPerson' | 'breakGlass'> {
  if (typeof policy === 'string') return {};
  const { secondPerson, breakGlass } = policy;
  return { ...(secondPerson && { secondPerson }), ...(breakGlass !== undefined && { breakGlass }) };
}

/** Returns the policy after `--allow`, which turns the refusal of a class into a question. */
export function allowClasses(policy: Policy, allowed: readonly AllowedClass[]): Policy {
  const relax = (name: AllowedClass): PolicyDecision =>
    policy[name] === 'refuse' && allowed.includes(name) ? 'confirm' : policy[name];
  return {
    unclassed: relax('unclassed'),
    mutating: relax('mutating'),
    destructive: relax('destructive'),
  };
}
