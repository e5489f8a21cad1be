// The secrets of a run that are known before its first step.
import { shortestSecret } from '../model/parameter-value.ts';
import type { Plan } from '../model/plan.ts';
import { Masker } from './masker.ts';

/** `env`: environment of the shells. A value that a parameter or the target overrides is still a secret. */
export function maskerOf(
  { secrets, parameters, target }: Plan,
  env: Readonly<Record<string, string | undefined>>,
): Masker {
  const masker = new Masker();
  for (const name of secrets) {
    const values = [parameters, target?.env ?? {}, env].flatMap((source) =>
      Object.hasOwn(source, name) ? (source[name] ?? []) : [],
    );
    for (const [index, value] of values.entries())
      if (index === 0 || value.length >= shortestSecret) masker.add(name, value);
  }
  return masker;
}
