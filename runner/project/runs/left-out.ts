// Tells the caller which parts of a page a live run leaves out, and how to ask for them.
import type { LeftOut, Plan } from '../../model/plan.ts';

const names = (steps: readonly string[]): string => steps.map((id) => `\`${id}\``).join(', ');

function describe({ kind, steps }: LeftOut): string {
  switch (kind) {
    case 'rollback':
      return 'Rollback (`--rollback` runs it)';
    case 'repetition':
      return `any second attempt of the change ${names(steps)}`;
  }
}

/** One sentence; undefined if the whole page runs. */
export function describeLeftOut({ leftOut = [] }: Plan): string | undefined {
  if (leftOut.length === 0) return undefined;
  return `left out on a live system: ${leftOut.map(describe).join(', ')}`;
}

export function leftOutNotes(plans: readonly Plan[]): string {
  return plans
    .map((plan) => [plan.runbook.file, describeLeftOut(plan)])
    .flatMap(([file, text]) => (text === undefined ? [] : `note: ${file}: ${text}\n`))
    .join('');
}
