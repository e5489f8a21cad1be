// Leaves out the runs whose fixture `requires` a variable that is not set.
import { NothingToDo } from '../../errors.ts';
import type { Plan } from '../../model/plan.ts';
import { count } from '../../results/report/format-time.ts';

/** `note` says what was left out, and why. Throws if that is everything. */
export function meetRequirements<Run extends { readonly plan: Plan }>(
  runs: readonly Run[],
  env: Readonly<Record<string, string | undefined>>,
): { readonly met: readonly Run[]; readonly note: string } {
  const reasons = runs.map(({ plan }) => {
    const unset = Object.entries(plan.fixture?.fixture?.requires ?? {}).find(
      ([name]) => !env[name],
    );
    return unset && `because ${unset[0]} is not set. ${unset[1]}`;
  });
  const note = [...new Set(reasons)]
    .filter((reason) => reason !== undefined)
    .map(
      (reason) =>
        `Left out ${count(reasons.filter((one) => one === reason).length, 'run')}, ${reason}\n`,
    )
    .join('');
  const met = runs.filter((_, at) => reasons[at] === undefined);
  if (met.length === 0 && note !== '') throw new NothingToDo(note.trimEnd());
  return { met, note };
}
