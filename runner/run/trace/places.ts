// The steps and rows of the pages that a run has reached, whether or not it has taken them. Pure.
import type { DecisionRow } from '../../model/decision.ts';
import type { Plan } from '../../model/plan.ts';
import { routedSteps } from '../../model/route.ts';
import type { Step } from '../../model/runbook.ts';
import type { SourceSpan } from '../../model/source.ts';
import { firstLine } from '../../model/stale-reason.ts';
import { digest, digestChecks, digestCommand, digestRow, digestUndo } from '../../page/digests.ts';

/** Where something stands, with the path that the plan has for its file. */
export interface Spot {
  readonly file: string;
  readonly span: SourceSpan;
}

export interface StepOrRow {
  readonly file: string;
  readonly step: Step;
  /** Absent: the place is the step itself. */
  readonly row?: DecisionRow;
  readonly digest: string;
}

/** A trace lists all places, so their digests are short. */
const digestLength = 6;

const known = new WeakMap<Step, readonly Omit<StepOrRow, 'file'>[]>();

export function listPlaces(
  { phases, route }: Plan,
  files: ReadonlySet<string>,
): readonly StepOrRow[] {
  const parts = [...phases.filter(({ kind }) => kind === 'steps'), ...routedSteps(route)];
  return parts
    .filter(({ file }) => files.has(file))
    .flatMap(({ file, steps }) => steps.flatMap((step) => listPlacesOfStep(file, step)));
}

/** The step comes first, and then its rows in their order. */
export function listPlacesOfStep(file: string, step: Step): readonly StepOrRow[] {
  const own = known.get(step) ?? [
    { step, digest: digestStep(step).slice(0, digestLength) },
    ...(step.decision?.rows ?? []).map((row) => ({
      step,
      row,
      digest: digest([digestCommand(step), digestRow(row)]).slice(0, digestLength),
    })),
  ];
  known.set(step, own);
  return own.map((place) => ({ ...place, file }));
}

function digestStep(step: Step): string {
  const { decision: _, ...withoutRows } = step;
  return digest([digestCommand(step), digestChecks(withoutRows), digestUndo(step)]);
}

/** A row that comes from a shared table stands on the page of that table. */
export function locateRow(file: string, { span, via, origin }: DecisionRow): Spot {
  if (via === undefined || origin === undefined) return { file, span };
  return { file: origin.file, span: { ...firstLine, line: origin.line, endLine: origin.line + 1 } };
}
