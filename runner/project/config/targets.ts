// `--target NAME`: resolves a target from the config.
import { UserError } from '../../errors.ts';
import { closestWord } from '../../model/closest-word.ts';
import type { PlannedTarget } from '../../model/plan.ts';
import {
  type AllowedClass,
  allowClasses,
  policyOf,
  readApprovalRules,
} from '../../model/policy.ts';
import { splitShellWords } from '../../shell/shell-words.ts';
import type { RunbookConfig } from './runbook-config.ts';

export interface ResolvedTarget extends PlannedTarget {
  /** Environment variables whose values are masked. */
  readonly secrets: readonly string[];
  /** Values for the parameters of any page. A plan has only those that its pages declare. */
  readonly parameters: Readonly<Record<string, string>>;
}

/** The target that always exists: the local shell, with the pages' fixtures. */
export const localTarget = 'local';

/** Without a name, the config's `defaultTarget`. Undefined: `local`. `allowed` comes from `--allow`. */
export function resolveTarget(
  given: string | undefined,
  { targets = {}, defaultTarget }: RunbookConfig,
  allowed: readonly AllowedClass[] = [],
): ResolvedTarget | undefined {
  const name = given ?? defaultTarget;
  if (name === undefined || name === localTarget) return undefined;
  const found = Object.hasOwn(targets, name) ? targets[name] : undefined;
  if (found === undefined) throw unknownTarget(name, Object.keys(targets));
  const { shell, lock, env = {}, parameters = {}, secrets = [], policy, clients } = found;
  return {
    name,
    prefix: splitPrefix(shell, `${name}.shell`),
    ...(lock !== undefined && { lockPrefix: splitPrefix(lock, `${name}.lock`) }),
    env,
    ...(clients && { clients }),
    secrets,
    policy: { ...allowClasses(policyOf(policy), allowed), ...readApprovalRules(policy) },
    parameters,
  };
}

function splitPrefix(shell: string | undefined, key: string): readonly string[] {
  if (shell === undefined) return [];
  const split = splitShellWords(shell);
  if (split.kind === 'words') return split.words;
  throw new UserError(
    `${split.reason}, in \`targets.${key}\` of the config`,
    'move commands that need a shell to a script, and specify the script here',
  );
}

function unknownTarget(name: string, known: readonly string[]): UserError {
  const all = [localTarget, ...known];
  const closest = closestWord(name, all);
  return new UserError(
    `Unexpected target \`${name}\`, expected ${closest === undefined ? all.map((one) => `\`${one}\``).join(' or ') : `\`${closest}\``}`,
    'define other targets under `targets` in the config',
  );
}
