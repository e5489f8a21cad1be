// Judges a run that an older release has recorded. It has no output, so it stands only for what has not been edited. Pure.
import { allSteps } from '../model/outline.ts';
import type { Plan } from '../model/plan.ts';
import { routedSteps } from '../model/route.ts';
import type { Step } from '../model/runbook.ts';
import { digestRow, digestWritten } from './digests.ts';
import { type Doubt, firstLine, proofs } from './doubt.ts';
import { type Locate, listEditedPages } from './edited-pages.ts';
import type { RecordedRun, RecordedStep } from './format.ts';
import type { Replay } from './replay.ts';

export function judgeUntraced(
  plan: Plan,
  run: RecordedRun,
  locate: Locate,
): Replay & { readonly isEdited: boolean } {
  const edited = [...listEditedPages(plan, run, locate).keys()];
  const executed = listReachable(plan).flatMap(({ file, steps }) =>
    (run.pages[locate(file)]?.steps ?? []).flatMap((recorded) => {
      const step = steps.find(({ id }) => id === recorded.id);
      return step === undefined || recorded.outcome !== undefined ? [] : { file, step, recorded };
    }),
  );
  const ofPages = edited.map((file) => ({
    file,
    span: firstLine,
    message: 'The page has been edited, and the record has no output of its runs',
    proof: proofs.page(locate(file)),
  }));
  const ofSteps = executed
    .filter(({ file }) => edited.includes(file))
    .flatMap(({ file, step, recorded }) => doubtStep(file, step, recorded, locate));
  const path = executed.map(({ file, step, recorded }) => ({
    file,
    step,
    row: recorded.row,
    captured: {},
    isCertain: !edited.includes(file),
  }));
  return { isEdited: edited.length > 0, path, doubts: [...ofPages, ...ofSteps] };
}

/** Another scenario can prove an edited step, but not a row that it does not take. */
function doubtStep(
  file: string,
  step: Step,
  { digest, row, rowDigest }: RecordedStep,
  locate: Locate,
): readonly Doubt[] {
  const rows = step.decision?.rows ?? [];
  if (rowDigest !== undefined && !rows.some((each) => digestRow(each) === rowDigest)) {
    const message = 'The row that it took has been edited, and the record has no output of it';
    return [{ file, span: rows[row ?? -1]?.span ?? step.span, message }];
  }
  if (digest === digestWritten(step)) return [];
  const message = 'The step may have been edited, and the record has no output of it';
  return [
    { file, span: step.span, step: step.id, message, proof: proofs.step(locate(file), step) },
  ];
}

/** Returns the steps of the plan's page, and of each page that it can lead to. */
function listReachable({ runbook, route }: Plan): readonly { file: string; steps: Step[] }[] {
  const parts = [{ file: runbook.file, steps: allSteps(runbook) }, ...routedSteps(route)];
  return [...Map.groupBy(parts, ({ file }) => file)].map(([file, own]) => ({
    file,
    steps: own.flatMap(({ steps }) => steps),
  }));
}
