// What `--prove` does with the steps of a page: undoes and repeats a change, or interrupts the page.
import type { Proof } from '../model/audit.ts';
import type { Plan, PlannedPhase } from '../model/plan.ts';
import type { Step } from '../model/runbook.ts';
import { isChange } from '../model/step-class.ts';
import { reportCheck } from './audited.ts';
import type { RunState } from './run-state.ts';
import type { RanStep } from './step-controller.ts';
import { addWarnings } from './step-report.ts';
import type { StepEnd } from './stop-rule.ts';
import type { StepVisit } from './visit.ts';

const nothingCompared =
  'This undo is not proved: nothing was compared, because the fixture has no audit that could look. See `runbook explain audit`';

function isAsked(proof: Proof, { proofs }: Plan, { kind }: PlannedPhase): boolean {
  return kind === 'steps' && proofs?.includes(proof) === true;
}

function isFirstTime({ proved }: RunState, ...key: readonly unknown[]): boolean {
  const id = JSON.stringify(key);
  if (proved.has(id)) return false;
  proved.add(id);
  return true;
}

/** After a change that has passed. Reports its undo, and resolves to the end of that, or to undefined if none is due. */
export async function proveUndo(
  run: RunState,
  visit: StepVisit,
  row: number | undefined,
  execute: (undo: Step) => Promise<RanStep & StepEnd>,
): Promise<StepEnd | undefined> {
  const { phase, step } = visit;
  const { id, undo, decision } = step;
  // Such a row says that the change was refused, or undoes it itself.
  const { action, undoes } = decision?.rows[row ?? -1] ?? {};
  if (!isAsked('undo', run.plan, phase) || !undo || undo.isByHand || action === 'stop' || undoes)
    return undefined;
  if (!isFirstTime(run, 'undo', phase.file, id)) return undefined;
  const end = await execute(undo);
  const start = performance.now();
  const remains = end.hasPassed ? await run.audit?.recordUndo() : undefined;
  const doubts = end.hasPassed && remains === undefined ? [nothingCompared] : [];
  run.finish(addWarnings(end.report, doubts), visit);
  if (remains === undefined) return end;
  const reason = `After its undo, not all is as it was before \`${id}\``;
  reportCheck(run, { id: `audit-${undo.id}`, phase: 'steps', start, reason }, remains);
  return remains.length === 0 ? end : { ...end, hasPassed: false, goesOn: false };
}

/** Whether the page is to be abandoned after this step, and started from the top: once for each change and element. */
export function shouldInterrupt(
  run: RunState,
  { phase, step, elements, undoes }: StepVisit,
): boolean {
  const isDue =
    isAsked('again', run.plan, phase) &&
    isChange(step) &&
    !step.isByHand &&
    !undoes &&
    !step.skipReason;
  return isDue && isFirstTime(run, 'again', phase.file, step.id, elements);
}
