// Gives the site a recorded run whose output upholds the edits of its pages, as those pages would have recorded it. Pure.
import { escapeControls } from '../../model/escape-controls.ts';
import type { Plan } from '../../model/plan.ts';
import { joinStreams } from '../../model/screen-text.ts';
import { digestUndo } from '../../page/digests.ts';
import { type Locate, listEditedPages } from './edited-pages.ts';
import type { RecordedRun, RecordedStep } from './format.ts';
import type { JudgedRun } from './judge.ts';
import type { ReplayedStep } from './replay.ts';

export interface CarriedRun extends RecordedRun {
  /** The pages that have been edited since the run, and were judged against its output. */
  readonly editedPages?: readonly string[];
}

export function carryOver(plan: Plan, run: JudgedRun, locate: Locate): CarriedRun {
  const { recorded, path, isEdited, stale } = run;
  if (!isEdited || stale.some(({ kind }) => kind === 'page')) return recorded;
  const edited = [...listEditedPages(plan, recorded, locate)].map(([file, digest]) => {
    const before = recorded.pages[locate(file)]?.steps ?? [];
    const steps = path
      .filter((each) => each.file === file && !isHandOver(each))
      .map((each) => rewriteStep(each, before));
    return [locate(file), { digest, steps }] as const;
  });
  const undos = recorded.trace?.undos?.flatMap((undo) => {
    const change = path.find(({ step }) => digestUndo(step) === undo.digest)?.step;
    return change?.undo ? { ...undo, id: change.undo.id } : [];
  });
  return {
    ...recorded,
    pages: { ...recorded.pages, ...Object.fromEntries(edited) },
    trace: recorded.trace && { ...recorded.trace, undos },
    editedPages: edited.map(([file]) => file),
  };
}

function rewriteStep(
  { step, visit, row, captured }: ReplayedStep,
  before: readonly RecordedStep[],
): RecordedStep {
  const own = { id: step.id, ms: visit?.ms ?? 0, row: step.decision?.rows[row ?? -1]?.via ?? row };
  const output = visit?.output;
  const earlier = before.find(({ id, example }) => id === visit?.id && example);
  if (output === undefined || output.isMasked || visit?.refusal !== undefined)
    return { ...own, example: earlier?.example, changed: earlier?.changed };
  const values = { ...visit?.values, ...captured };
  const example = { output: escapeControls(joinStreams(output)), values };
  return { ...own, example, changed: earlier?.changed };
}

function isHandOver({ step, visit }: ReplayedStep): boolean {
  return step.isByHand === true && !visit?.asked && !visit?.isAnswered;
}
