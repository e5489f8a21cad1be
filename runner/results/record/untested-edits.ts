// Finds the steps and rows that are new or edited, and that no recorded run takes. A mistake in one would not show. Pure.

import type { Plan } from '../../model/plan.ts';
import { isQuestion } from '../../model/question.ts';
import type { StaleReason } from '../../model/stale-reason.ts';
import {
  listPlaces,
  listPlacesOfStep,
  locateRow,
  type Spot,
  type StepOrRow,
} from '../../run/trace/places.ts';
import { type Locate, listReachedPages } from './edited-pages.ts';
import type { RecordedRun } from './format.ts';
import type { Replay, ReplayedStep } from './replay.ts';

export interface UntestedEdit {
  /** The quickest test that reaches its page. */
  readonly plan: Plan;
  readonly place: StepOrRow;
  readonly reason: StaleReason & Spot;
}

type ReplayedRun = Replay & { readonly recorded: RecordedRun };

/** What a page already had when a run reached it is no edit. That run has listed it as unproved. */
export function findUntestedEdits(
  tests: readonly { readonly plan: Plan; readonly runs: readonly ReplayedRun[] }[],
  record: readonly RecordedRun[],
  locate: Locate,
): readonly UntestedEdit[] {
  const runs = tests
    .flatMap(({ plan, runs }) => runs.map((run) => ({ ...run, plan })))
    .filter(({ recorded }) => recorded.trace?.places !== undefined)
    .toSorted((one, other) => one.recorded.ms - other.recorded.ms);
  const known = new Set(record.flatMap(({ trace }) => trace?.places?.split(' ') ?? []));
  const taken = new Set(
    runs
      .flatMap(({ path }) => path)
      .flatMap(listTaken)
      .flatMap(nameSpots),
  );
  const edits = runs.flatMap(({ plan, recorded }) => {
    const visited = new Set(recorded.trace?.visits.map(({ file }) => file));
    const files = listReachedPages(plan, recorded, locate).filter((file) =>
      visited.has(locate(file)),
    );
    return listPlaces(plan, new Set(files))
      .filter((place) => !known.has(place.digest) && canBeWrong(place))
      .map((place) => ({ plan, place, reason: describeEdit(place) }));
  });
  return [...Map.groupBy(edits, ({ place }) => nameSpots(place)[0] ?? '')].flatMap(
    ([name, same]) => (taken.has(name) ? [] : same.slice(0, 1)),
  );
}

function listTaken({ file, step, row }: ReplayedStep): readonly StepOrRow[] {
  const taken = step.decision?.rows[row ?? -1];
  return listPlacesOfStep(file, step).filter((place) => !place.row || place.row === taken);
}

/** No test executes a manual or a skipped step, or takes the row that stands for a shared table. */
function canBeWrong({ step, row }: StepOrRow): boolean {
  const isTaken = !step.isByHand || isQuestion(step);
  return isTaken && step.skipReason === undefined && row?.when.kind !== 'shared';
}

function locatePlace({ file, step, row }: StepOrRow): Spot {
  return row ? locateRow(file, row) : { file, span: step.span };
}

/** A page's own row also stands for the shared one that it repeats. */
function nameSpots(place: StepOrRow): readonly string[] {
  const { file, span } = locatePlace(place);
  const origin = place.row?.origin;
  return [`${file}:${span.line}`, ...(origin ? [`${origin.file}:${origin.line}`] : [])];
}

function describeEdit(place: StepOrRow): StaleReason & Spot {
  const what = place.row ? 'this edited row' : `the edited step \`${place.step.id}\``;
  return { kind: 'page', ...locatePlace(place), message: `No recorded run takes ${what}` };
}
