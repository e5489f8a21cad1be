// Says what a change is about to act on, so that a later run can tell whether it would make the same one.
import { isChange } from '../../../model/step-class.ts';
import { usedNames } from '../../../model/used-names.ts';
import type { GateVisit } from '../../../run/gate-visit.ts';
import type { StepVisit } from '../../../run/visit.ts';
import type { JournaledChange } from '../journal/undo-values.ts';
import type { Variables } from '../variables.ts';
import { hashCode } from './left-changes.ts';

export type ChangeVisit = StepVisit & Pick<GateVisit, 'read'>;
export type Subject = NonNullable<JournaledChange['subject']>;

/** Returns whether a journal counts the step as a change. An undo, its Setup and Teardown take changes back. */
export function makesChange({ walk, phase, step, undoes }: StepVisit): boolean {
  return !undoes && !walk.program.source.undoneSteps && phase.kind === 'steps' && isChange(step);
}

/**
 * Its values are the elements of its loops, and the parameters that its undo uses. A new size that only the change uses
 * does not make it another change, and neither does what a step has computed, such as the name of a backup.
 */
export async function readSubject(visit: ChangeVisit, variables: Variables): Promise<Subject> {
  const { step, walk, procedure, elements, read } = visit;
  const parameters = [
    ...walk.program.source.parameters,
    ...(procedure?.parameters ?? []).map(({ name }) => name),
  ];
  // Two lists that differ may still share an element.
  const names = usedNames(step.undo ?? step).filter(
    (name) => parameters.includes(name) && !walk.program.lists.has(name),
  );
  const open = Object.entries({ ...(await read(names)), ...elements }).flatMap(([name, value]) =>
    value !== null && variables.shown(name, value) === value ? [[name, value] as const] : [],
  );
  return {
    code: hashCode(step.code),
    values: Object.fromEntries(open),
    isRepeatable: step.noUndo?.kind === 'unneeded' || undefined,
  };
}
