// Finds where the reader has entered a page below its top: by a link, by `--from`, or by a row of another page.
import { allSteps } from '../../../model/outline.ts';
import type { Step } from '../../../model/runbook.ts';
import { classOf, isChange } from '../../../model/step-class.ts';
import { leadOf } from '../../../plan/route.ts';
import type { Values } from '../../../plan/walk/state.ts';
import type { PageLibrary } from '../library.ts';
import type { History } from '../visit.ts';
import type { PageGraph } from './page-graph.ts';

interface Entrance {
  readonly step: Step;
  readonly variables: Values;
  /** This many visits came before it. */
  readonly at: number;
}

/** An entrance stands in for a step above it, as a link of `doctor` does for the page's own diagnosis. */
export interface StandIn extends Omit<Entrance, 'step'> {
  /** The step would have led on to this one. */
  readonly next: Step;
}

/**
 * Returns by id the steps that an entrance stands in for. Of several entrances, the latest counts. One below the goal says
 * nothing about the way to it.
 */
export function indexStandIns(
  history: History,
  graph: PageGraph,
  goal: Step,
): ReadonlyMap<string, StandIn> {
  const standIns = new Map<string, StandIn>();
  const ids = allSteps(graph.page).map(({ id }) => id);
  for (const { step, variables, at } of listEntrances(history, graph.page.file)) {
    if (ids.indexOf(step.id) > ids.indexOf(goal.id)) continue;
    const path = graph.findPathFromTop(step);
    for (const [index, above] of path.slice(0, -1).entries()) {
      // For a fix, a link replaces the diagnosis, but not a change that must come first, such as a backup.
      if (isChange(above) && (step.remedy ?? goal.remedy) !== undefined) continue;
      standIns.set(above.id, { next: path[index + 1] ?? step, variables, at });
    }
  }
  return standIns;
}

/** Any heading has an address, so outside a fix, a link counts only if it leads to a check. */
export function listEntrances(
  { library, visits, jumps }: History,
  file: string,
): readonly Entrance[] {
  const linked = jumps
    .filter((jump) => jump.file === file && jump.entry.against === undefined)
    .filter(({ entry }) => !entry.changesAnswer)
    .filter(
      ({ entry, step }) =>
        entry.byName || step.remedy !== undefined || classOf(step) === 'read-only',
    )
    .map(({ step, cursor, at }) => ({ step, variables: cursor.variables, at }));
  return [...linked, ...listRowEntrances(library, visits, file)].toSorted(
    (one, other) => one.at - other.at,
  );
}

/** Only the last answer to a step of another page counts, because a later one may have found nothing. */
function listRowEntrances(
  library: PageLibrary,
  visits: History['visits'],
  file: string,
): readonly Entrance[] {
  const latest = new Map<string, number>();
  for (const [at, visit] of visits.entries())
    if (visit.file !== file && visit.entry.kind === 'result')
      latest.set(`${visit.file} ${visit.step.id}`, at);
  return [...latest.values()].flatMap((at) => {
    const visit = visits[at];
    const row = visit?.step.decision?.rows[visit.row ?? -1];
    if (visit === undefined || row === undefined) return [];
    const { to } = leadOf(library.getPage(visit.file), row, library);
    const step = to?.page.file === file ? to.course.steps[0] : undefined;
    return step ? { step, variables: visit.variables, at: at + 1 } : [];
  });
}
