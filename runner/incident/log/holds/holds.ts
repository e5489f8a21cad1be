// Finds in the whole log the steps that hold a change back.
import { listSteps } from '../../../model/run-order.ts';
import type { Step } from '../../../model/runbook.ts';
import { classOf, isChange } from '../../../model/step-class.ts';
import { namesNeededBy } from '../../../model/step-variables.ts';
import type { PlacedStep } from '../../../plan/walk/position.ts';
import { haveSameElements, keepsValues, type WalkCursor } from '../cursor.ts';
import type { EntryOf } from '../entries.ts';
import { readStanding } from '../step-state.ts';
import type { History } from '../visit.ts';
import { readPresentTurn } from './turns.ts';
import { type Hold, Way } from './way.ts';

/**
 * Returns what holds a step back, or the steps of a transcript, with the failures first. It is offered if nothing
 * does. A failure on the way holds every change, and so does a check with another value of one of its parameters. A
 * destructive step also needs every step on its way to have passed, with today's values and with an answer that leads
 * there. The cursor stands at the step.
 */
export function listHolds(
  history: History,
  file: string,
  steps: readonly [Step, ...Step[]],
  cursor: WalkCursor,
): readonly Hold[] {
  const [step] = steps;
  // Nothing holds an undo, which is in no section, or a step of Teardown.
  const page = history.library.pages.get(file);
  if (page === undefined || !steps.some(isChange)) return [];
  if (!listSteps(page, 'setup', 'body').some(({ id }) => id === step.id)) return [];
  const way = new Way(history, { file, step }, cursor);
  const failures = [
    ...listFailuresOfCallers(history, file, cursor),
    ...listTornDown(history, { file, step }),
    ...way.listFailures(),
  ];
  const gaps = steps.some((each) => classOf(each) === 'destructive')
    ? [...listStopBefore(history, { file, step }), ...way.listGaps()]
    : way.listOutdatedChecks();
  const others = gaps.filter((gap) => !failures.some((failure) => failure.step === gap.step));
  return [...failures, ...others].filter(
    (hold) => !isOverridden(history, { file, step }, cursor, hold),
  );
}

/** Returns the failures on the way to a step of any kind, such as the last one of a page. */
export function listFailuresBefore(
  history: History,
  place: PlacedStep,
  cursor: WalkCursor,
): readonly Hold[] {
  return new Way(history, place, cursor).listFailures();
}

/** Returns whether the last output of the step has failed, so that *Done* or a row would contradict it. */
export function hasFailed(history: History, placed: PlacedStep, cursor: WalkCursor): boolean {
  const turn = readPresentTurn(cursor, placed.file, placed.step);
  const { entry } = readStanding(history, placed, turn).visit ?? {};
  return entry?.kind === 'result' && entry.outcome === 'fail';
}

/** Returns the entry with which a reader goes on at a step against these holds. */
export function createOverride(
  { file, step }: PlacedStep,
  holds: readonly Hold[],
): Omit<EntryOf<'jump'>, 'at'> {
  const byStep = new Map(holds.map((hold) => [hold.step, hold]));
  const against = Array.from(byStep.values(), (hold) => ({
    step: hold.step.id,
    reason: hold.reason,
  }));
  return { kind: 'jump', file, step: step.id, against };
}

/** A page that a row has led to needs nothing from the page before it, but a failure on the way to that row still counts. */
function listFailuresOfCallers(
  history: History,
  file: string,
  cursor: WalkCursor,
): readonly Hold[] {
  const { state, program } = cursor;
  const callers = new Map<string, Step>();
  for (const frame of state.stack) {
    const step = program.findStep(frame);
    if (step) callers.set(program.getBody(frame).file, step);
  }
  callers.delete(file);
  return [...callers].flatMap(([caller, step]) =>
    listFailuresBefore(history, { file: caller, step }, cursor),
  );
}

/** Returns the last answer on another page, if it says to stop and has no link that could have led here. */
function listStopBefore({ visits }: History, goal: PlacedStep): readonly Hold[] {
  const at = visits.findLastIndex(
    ({ entry, file }) => entry.kind === 'result' && file !== goal.file,
  );
  const visit = visits[at];
  const row = visit?.step.decision?.rows[visit.row ?? -1];
  if (visit === undefined || row?.action !== 'stop' || row.link || goal.step.isRollback) return [];
  const { file, step } = visit;
  return [{ file, step, elements: {}, reason: 'other-row', isStop: true, at }];
}

/** A run that stops early takes its Teardown. When it is resumed, the changes of its Setup are no longer there. */
function listTornDown(history: History, { file, step: goal }: PlacedStep): readonly Hold[] {
  const at = history.tornDownAt.get(file);
  if (at === undefined) return [];
  const setup = listSteps(history.library.getPage(file), 'setup');
  const index = setup.findIndex(({ id }) => id === goal.id);
  return (index < 0 ? setup : setup.slice(0, index)).filter(isChange).flatMap((step) => {
    const standing = readStanding(history, { file, step }, {});
    if (standing.state !== 'passed' || standing.at >= at) return [];
    return { file, step, elements: {}, reason: 'missing', isTornDown: true, at: at - 1 } as const;
  });
}

/** An override is for one step, in one turn, with the values of that moment, and against what was known then. */
function isOverridden(
  { jumps }: History,
  { file, step }: PlacedStep,
  cursor: WalkCursor,
  hold: Hold,
): boolean {
  const names = [...namesNeededBy(step), ...namesNeededBy(hold.step)];
  return jumps.some(
    (jump) =>
      jump.file === file &&
      jump.step.id === step.id &&
      jump.at > hold.at &&
      jump.entry.against?.some((each) => each.step === hold.step.id) &&
      haveSameElements(jump.cursor, cursor) &&
      keepsValues(jump.cursor.variables, cursor, names),
  );
}
