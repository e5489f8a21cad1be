// Before a journal is resumed: asks about everything that is not as it was when the journal was written.
import { createHash } from 'node:crypto';
import { hostname } from 'node:os';
import { UserError } from '../errors.ts';
import type { Plan } from '../model/plan.ts';
import { safeLine } from '../report/safe-lines.ts';
import { type Found, listOtherValues } from './find-journal.ts';
import { type Asking, askYesOrNo, LeftAtStart } from './questions.ts';

/** Changes if the name of the target stands for another place. Secrets may be renewed, so they do not count. */
export function targetDigest({ target, secrets }: Plan): string {
  const env = Object.entries(target?.env ?? {}).filter(([name]) => !secrets.includes(name));
  const text = JSON.stringify([target?.prefix ?? [], env.toSorted()]);
  return createHash('sha256').update(text).digest('hex').slice(0, 4);
}

/** Throws `LeftAtStart` unless the user accepts the differences. */
export async function acceptDifferences(
  { path, progress, rolledBackIn, since = [] }: Found,
  { plan, mask }: { readonly plan: Plan; readonly mask: (text: string) => string },
  asking: Asking,
): Promise<void> {
  const { variables, witness } = progress;
  const values = Object.entries(variables)
    .filter(([name, value]) => plan.parameters[name] !== value)
    .map(
      ([name, value]) => `\`${name}\` was \`${value}\`, and is now \`${plan.parameters[name]}\``,
    );
  const isLocal = (plan.target?.prefix.length ?? 0) === 0;
  const differences = [
    ...values,
    ...(witness.targetDigest !== undefined && witness.targetDigest !== targetDigest(plan)
      ? [`the config gives the target \`${progress.started.target}\` another shell or environment`]
      : []),
    ...(isLocal && witness.host !== hostname()
      ? [`the steps ran on the host \`${witness.host}\`, and now run on \`${hostname()}\``]
      : []),
    ...(rolledBackIn === undefined ? [] : [`steps of Rollback have run, see \`${rolledBackIn}\``]),
    ...since,
  ];
  await askAboutDifferences(path, differences.map(mask), asking);
}

/** An undo acts on what its change acted on, so other values would only mislead. */
export function refuseOtherValues({ path, entries }: Found, { parameters }: Plan): void {
  const [name] = listOtherValues(entries, parameters);
  if (name === undefined) return;
  const had = entries.find((entry) => entry.kind === 'variable' && entry.name === name);
  const before = had?.kind === 'variable' ? had.value : undefined;
  throw new UserError(
    `The journal \`${path}\` is of a run with \`${name}=${before}\`, not \`${name}=${parameters[name]}\``,
    'name the journal of the other run with `--journal FILE`, or leave out the value to undo this one',
  );
}

export async function askAboutDifferences(
  path: string,
  differences: readonly string[],
  asking: Asking,
): Promise<void> {
  if (differences.length === 0) return;
  const list = differences.map((text) => `  • ${safeLine(text)}\n`).join('');
  await asking.terminal.print(`This run differs from \`${path}\`:\n${list}`);
  const question = 'What the finished steps checked may no longer be true. Continue anyway?';
  if (!(await askYesOrNo(question, asking))) throw new LeftAtStart();
}
