// Sums up the states of steps: for a part of a page, for the turn of a loop, and at the end of a walk.
import type { Step } from '../../model/runbook.ts';
import { splitList } from '../../plan/walk/loops.ts';
import type { PlacedStep } from '../../plan/walk/position.ts';
import type { Values } from '../../plan/walk/state.ts';
import { unfinishedStates } from './entries.ts';
import { listEntrances } from './holds/entrances.ts';
import { PageGraph } from './holds/page-graph.ts';
import { maySkipTurns } from './holds/turns.ts';
import type { PageLibrary } from './library.ts';
import type { Replay } from './replay.ts';
import { readStanding, readStepStatus, type StepState } from './step-state.ts';
import { isDone } from './visit.ts';

type AnyReplay = Replay<PageLibrary>;

export interface Unfinished extends PlacedStep {
  readonly state: (typeof unfinishedStates)[number];
}

/**
 * Returns one state for several steps, in all turns of their loops that have these elements. It is `passed` only if each
 * has passed that the reader's tabs and answers lead through.
 */
export function sumUpSteps(
  replay: AnyReplay,
  file: string,
  steps: readonly Step[],
  elements: Values = {},
): StepState {
  const states = steps.flatMap((step) => listStates(replay, { file, step }, elements));
  const unfinished = unfinishedStates.find((state) => states.includes(state));
  if (unfinished) return unfinished;
  if (states.every((state) => state === 'not-done')) return 'not-done';
  return states.every((state) => state === 'passed') ? 'passed' : 'begun';
}

/** Returns what is left of the first page's main path, and of the procedure with the last result. */
export function listUnfinished(replay: AnyReplay): readonly Unfinished[] {
  const { library, incident, visits } = replay;
  const main = library.getProgram(incident.file).source.steps;
  const places = main.map((step) => ({ file: incident.file, step }));
  const last = visits.findLast(({ file, step }) => !library.isTeardown(file, step));
  if (last && !places.some(({ file, step }) => file === last.file && step.id === last.step.id)) {
    const { file } = last;
    places.push(...library.listProcedure(file, last.step).map((step) => ({ file, step })));
  }
  const states = places.map(({ file, step }) => sumUpSteps(replay, file, [step]));
  return unfinishedStates.flatMap((state) =>
    places.filter((_, at) => states[at] === state).map((place) => ({ ...place, state })),
  );
}

/** Returns the step that has left work for another day, unless the reader has come back, and has begun above it again. */
export function findPostponed(replay: AnyReplay): PlacedStep | undefined {
  const place = replay.cursor.position ?? replay.cursor.halt;
  return listUnfinished(replay).find(({ file, step, state }) => {
    if (state !== 'postponed') return false;
    if (place === undefined) return true;
    const ids = replay.library.listProcedure(file, step).map(({ id }) => id);
    return place.file === file && ids.indexOf(place.step.id) > ids.indexOf(step.id);
  });
}

/** Returns whether no step is next, and no answer has stopped the walk. */
export function isOver({ cursor }: AnyReplay): boolean {
  return cursor.position === undefined && cursor.halt === undefined;
}

/** Returns whether a row above the step has led past it, so that nobody has to do it in this turn. */
export function isBypassed(replay: AnyReplay, { file, step }: PlacedStep, turn: Values): boolean {
  const graph = new PageGraph(replay.library, file, readPageValues(replay, file));
  const steps = replay.library.listProcedure(file, step);
  const findIndex = (wanted: Step | undefined) => steps.findIndex(({ id }) => id === wanted?.id);
  const goal = findIndex(step);
  let resumesAt = 0;
  for (const [at, above] of steps.slice(0, Math.max(0, goal)).entries()) {
    if (at < resumesAt || above.decision === undefined || graph.isPassedOver(above)) continue;
    const own = Object.entries(turn).filter(([name]) =>
      above.each?.some(({ element }) => element === name),
    );
    const { state, visit } = readStanding(replay, { file, step: above }, Object.fromEntries(own));
    const row = state === 'passed' ? above.decision.rows[visit?.row ?? -1] : undefined;
    if (row?.action === 'return') return true;
    if (row?.action !== 'continue' || row.link === undefined) continue;
    resumesAt = findIndex(graph.findNext(above, visit?.row));
    if (resumesAt < 0 || resumesAt > goal) return true;
  }
  return false;
}

function listStates(replay: AnyReplay, place: PlacedStep, elements: Values): readonly StepState[] {
  const { file, step } = place;
  const variables = readPageValues(replay, file);
  if (new PageGraph(replay.library, file, variables).isPassedOver(step)) return [];
  const isVisited = replay.visits.some((visit) => visit.file === file && visit.step.id === step.id);
  const today = isVisited ? replay.standAt(file, step).variables : variables;
  const turns = listAllTurns(step, variables, elements);
  const statuses = turns
    .map((turn) => ({ turn, ...readStepStatus(replay, place, turn, today) }))
    .filter(({ turn, state }) => state === 'failed' || !isBypassed(replay, place, turn));
  // A search ends its loop at the first element that fits.
  const isSearch = maySkipTurns(replay.cursor, replay.library.getPage(file), step);
  return statuses.flatMap(({ state, turn }) => {
    if (state !== 'not-done' && state !== 'skipped') return state;
    const isNeedless = isSearch && !isTaken(replay, file, turn) && turn !== turns[0];
    if (step.skipReason !== undefined || isNeedless) return [];
    return state === 'skipped' || isLeftBehind(replay, place, turn) ? 'skipped' : 'not-done';
  });
}

/** A page that the walk has left has the values with which it was left. */
function readPageValues({ cursor, incident, visits }: AnyReplay, file: string): Values {
  const isNext = (cursor.position ?? cursor.halt ?? visits.at(-1) ?? incident).file === file;
  const last = visits.findLast((visit) => visit.file === file);
  if (last === undefined || (isNext && (cursor.position || file === incident.file)))
    return cursor.variables;
  return last.variables;
}

/** Returns each turn of the step's loops that has these elements. If a list is not known, its last turn stands for all. */
function listAllTurns({ each = [] }: Step, variables: Values, given: Values): readonly Values[] {
  let turns = [given];
  for (const { element, list, only } of each) {
    const items = only || element in given ? [] : (splitList(variables[list] ?? '') ?? []);
    if (items.length > 0)
      turns = turns.flatMap((turn) => items.map((item) => ({ ...turn, [element]: item })));
  }
  return turns;
}

function isTaken({ visits }: AnyReplay, file: string, turn: Values): boolean {
  return visits.some(
    ({ before, ...visit }) =>
      visit.file === file &&
      Object.entries(turn).every(([name, item]) => before.position?.elements[name] === item),
  );
}

/** Returns whether a later step has passed without this one, although no link has led past it. */
function isLeftBehind(replay: AnyReplay, { file, step }: PlacedStep, turn: Values): boolean {
  const ids = replay.library.listProcedure(file, step).map(({ id }) => id);
  const later = ids.slice(ids.indexOf(step.id) + 1);
  if (listEntrances(replay, file).some((entrance) => later.includes(entrance.step.id)))
    return false;
  return replay.visits.some((visit) => {
    const elements = visit.before.position?.elements ?? {};
    const isInTurn = Object.entries(turn).every(
      ([name, item]) => (elements[name] ?? item) === item,
    );
    return visit.file === file && later.includes(visit.step.id) && isDone(visit) && isInTurn;
  });
}
