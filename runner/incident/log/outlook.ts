// Says what comes next in an incident, and what a halt or the end leaves to do.

import { type Parameter, readLabel } from '../../model/parameter.ts';
import { stepKey } from '../../model/route.ts';
import { splitList } from '../../plan/walk/loops.ts';
import type { PlacedStep } from '../../plan/walk/position.ts';
import type { Values } from '../../plan/walk/state.ts';
import type { WalkCursor } from './cursor.ts';
import { findFlaw } from './flaw.ts';
import { listFailuresBefore } from './holds/holds.ts';
import type { Hold } from './holds/way.ts';
import { findHolds } from './obstacles.ts';
import { assessOffer, offerStep } from './offer.ts';
import type { Replay } from './replay.ts';
import { isDone } from './visit.ts';

/** A variable is named together with the page that declares it. */
interface PlacedName {
  readonly file: string;
  readonly name: string;
}

/** Returns the variables with which a halted walk would go on: the list of a loop, or the parameters of a linked page. */
export function listAwaited(cursor: WalkCursor): readonly PlacedName[] {
  const { halt, program, variables, state } = cursor;
  if (halt?.kind !== 'fail') return [];
  const loops = halt.step.each ?? [];
  const empty = loops.filter(({ list }) => !splitList(variables[list] ?? '')?.length);
  if (empty.length > 0) return empty.map(({ list }) => ({ file: halt.file, name: list }));

  const procedure = findCalledProcedure(cursor, halt);
  if (procedure === undefined) return [];
  const { file, parameters } = program.getBody({ procedure, hasSetup: false });
  const awaited: PlacedName[] = [];
  for (const parameter of parameters) {
    if (parameter.type === 'secret') continue;
    const value =
      variables[parameter.name] ?? readLabel(parameter, state.labels) ?? parameter.default;
    if (value === undefined || findFlaw(value, parameter))
      awaited.push({ file, name: parameter.name });
  }
  return awaited;
}

/** Returns the key of the procedure to which the last result of this step has tried to lead. */
function findCalledProcedure(
  { move, program }: WalkCursor,
  { file, step }: PlacedStep,
): string | undefined {
  const { event } = move;
  if (event.kind !== 'result' || event.row === undefined) return undefined;
  const transition = program.source.route?.ways[stepKey(file, step)]?.[event.row];
  return transition && 'course' in transition ? transition.course : undefined;
}

/**
 * Returns the step to go back to: the first that holds the next one, or at the end of a page, the first that has failed on
 * the way there.
 */
export function findHoldAhead(replay: Replay): Hold | undefined {
  const { cursor, visits } = replay;
  const { position, halt } = cursor;
  if (position) {
    const { file, step } = position;
    return findHolds(assessOffer(replay, file, [step], offerStep(replay, file, [step])))[0];
  }
  const last = visits.findLast(isDone);
  if (halt || last === undefined || replay.library.findUndone(last.file, last.step.id))
    return undefined;
  return listFailuresBefore(replay, last, last.before)[0];
}

/** Returns the first step of a Teardown that is still to do. The page that was opened last is cleaned up first. */
export function findCleanup({ library, visits }: Replay): PlacedStep | undefined {
  const files = [...new Set(visits.map(({ file }) => file))];
  const done = new Set(visits.filter(isDone).map(({ step }) => step));
  for (const file of files.toReversed()) {
    const teardowns = library.getPage(file).sections.filter(({ role }) => role === 'teardown');
    const step = teardowns.flatMap(({ steps }) => steps).find((each) => !done.has(each));
    if (step) return { file, step };
  }
  return undefined;
}

/** Returns the step that runs again when the procedure at this cursor ends. */
export function findReturn({ state: { stack }, program }: WalkCursor): PlacedStep | undefined {
  const remedyDepth = stack.findLastIndex(({ kind }) => kind === 'remedy');
  const caller = stack[remedyDepth - 1];
  // A procedure that a row has led to with *Stop* returns nowhere.
  if (caller === undefined || stack.at(-1)?.kind === 'stop') return undefined;
  const step = program.findStep(caller);
  return step && { file: program.getBody(caller).file, step };
}

/** An incident is named by this many values at most. */
const subjectsMax = 2;

/** Returns what the incident is about now: the elements of its loops, or else the values that an alert or the reader gives. */
export function listSubjects({ library, incident, cursor }: Replay): readonly string[] {
  const { position, variables } = cursor;
  const elements = Object.values(position?.elements ?? {});
  if (elements.length > 0) return elements;

  const files = position ? [position.file, incident.file] : [incident.file];
  const parameters = files.flatMap((file) => library.getPage(file).runbook?.parameters ?? []);
  const subjects = parameters.flatMap((parameter) => readSubject(parameter, variables) ?? []);
  if (subjects.length > 0) return [...new Set(subjects)].slice(0, subjectsMax);

  const choices = parameters.flatMap((parameter) => parameter.choices ?? []);
  const ofLink = Object.values(incident.values).filter((value) => !choices.includes(value));
  return [...new Set(ofLink)].slice(0, subjectsMax);
}

/** Returns a parameter's value if it names something, such as a node. A choice or a setting with a default does not. */
function readSubject(parameter: Parameter, variables: Values): string | undefined {
  const isSetting = !parameter.label && parameter.default !== undefined;
  if (isSetting || parameter.choices) return undefined;
  const value = variables[parameter.name];
  if (!value || value === parameter.default || findFlaw(value, parameter)) return undefined;
  return value;
}
