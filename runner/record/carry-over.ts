// Gives the site the recorded runs whose verdicts hold for edited pages, as those pages would have recorded them. Pure.
import { escapeControls } from '../model/escape-controls.ts';
import { joinStreams } from '../model/screen-text.ts';
import { digestUndo } from './digests.ts';
import { type Locate, listEditedPages } from './edited-pages.ts';
import { keepOneExample, type RecordedRun, type RecordedStep } from './format.ts';
import type { JudgedRun, Judgment } from './judge.ts';
import type { ReplayedStep } from './replay.ts';

export interface CarriedRun extends RecordedRun {
  /** The pages that have been edited since the run, and were judged against its output. */
  readonly editedPages?: readonly string[];
}

/** A page with an open doubt gains nothing, so that the runs which hold cannot hide one that does not. */
export function carryOver(
  record: readonly RecordedRun[],
  { runs, open }: Judgment,
  locate: Locate,
): readonly CarriedRun[] {
  const doubted = new Set(open.filter(({ isOfUndo }) => !isOfUndo).map(({ file }) => file));
  const carried = new Map(
    runs
      .filter(
        ({ isEdited, doubts, recorded }) => isEdited && doubts.length === 0 && recorded?.trace,
      )
      .map((run) => [run.recorded, run]),
  );
  const current = record.map((recorded) => {
    const run = carried.get(recorded);
    return run ? rewriteRun(recorded, run, doubted, locate) : recorded;
  });
  return keepOneExample(current);
}

function rewriteRun(
  recorded: RecordedRun,
  { plan, path }: JudgedRun,
  doubted: ReadonlySet<string>,
  locate: Locate,
): CarriedRun {
  const edited = [...listEditedPages(plan, recorded, locate)].flatMap(([file, digest]) => {
    if (doubted.has(file)) return [];
    const before = recorded.pages[locate(file)]?.steps ?? [];
    const steps = path
      .filter((each) => each.file === file && !(each.step.isByHand && !each.visit?.asked))
      .map((each) => rewriteStep(each, before));
    return [[locate(file), { digest, steps }] as const];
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
