// The secrets that are known before the first step of a run.
import { shortestSecret } from '../model/parameter-value.ts';
import type { Plan } from '../model/plan.ts';
import { Masker } from './masker.ts';

type Variables = Readonly<Record<string, string | undefined>>;

/** A step can get at the caller's variables even if its shell does not inherit them, so they always count. */
export function createMasker(...sources: readonly Variables[]): Masker {
  const masker = new Masker();
  for (const variables of [...sources, process.env])
    masker.learnVariables(Object.entries(variables));
  return masker;
}

/** `env`: environment of the shells. A value that a parameter or the target overrides is still a secret. */
export function maskerOf(plan: Plan, env: Variables, masker = createMasker()): Masker {
  const sources = [plan.parameters, plan.target?.env ?? {}, env];
  for (const name of plan.secrets) {
    const values = sources.flatMap((source) =>
      Object.hasOwn(source, name) ? (source[name] ?? []) : [],
    );
    for (const [index, value] of values.entries())
      if (index === 0 || value.length >= shortestSecret) masker.add(name, value);
    const callers = process.env[name] ?? '';
    if (callers.length >= shortestSecret) masker.add(name, callers);
  }
  for (const source of [...sources, plan.alert?.labels ?? {}, plan.scenario?.facts.with ?? {}])
    masker.learnVariables(Object.entries(source));
  return masker;
}
