// Adds the runs of a report to those that a record already has. Pure.
import { allSteps } from '../model/outline.ts';
import type { Runbook } from '../model/runbook.ts';
import { digestRow, digestSteps, digestWritten } from './digests.ts';
import { nameRecordedRun, type RecordedRun, type RecordedStep } from './format.ts';

/** A new run replaces the earlier one of its scenario. `exists` tells whether the project still has a file. */
export function mergeRuns(
  earlier: readonly RecordedRun[],
  added: readonly RecordedRun[],
  exists: (file: string) => boolean,
): readonly RecordedRun[] {
  const before = new Map(earlier.map((run) => [nameRecordedRun(run), run]));
  const repeated = new Set(added.map(nameRun));
  const kept = earlier.filter(
    (run) => !repeated.has(nameRun(run)) && exists(run.file) && exists((run.scenario ?? run).file),
  );
  return [...kept, ...added.map((run) => keepUndos(run, before.get(nameRecordedRun(run))))];
}

/** A scenario may have moved to another page. */
function nameRun(run: RecordedRun): string {
  return run.scenario?.file ?? nameRecordedRun(run);
}

/** The proof of an undo outlasts a run that did not ask for it, as long as the change and its undo are the same. */
function keepUndos(run: RecordedRun, before: RecordedRun | undefined): RecordedRun {
  const { trace } = run;
  if (trace === undefined || trace.undos !== undefined) return run;
  const undos = before?.trace?.undos?.filter(({ file, digest }) =>
    trace.visits.some((visit) => visit.file === file && visit.undo === digest),
  );
  return undos?.length ? { ...run, trace: { ...trace, undos } } : run;
}

/**
 * An older release kept only one digest for each page. While that page is unchanged, the digest of each step can be
 * added, so that a later edit of one step does not put the others in doubt.
 */
export function addStepDigests(
  run: RecordedRun,
  readPage: (file: string) => Runbook | undefined,
): RecordedRun {
  if (run.trace !== undefined) return run;
  const pages = Object.entries(run.pages).map(([file, recorded]) => {
    const page = recorded.steps.every(({ digest }) => digest) ? undefined : readPage(file);
    if (page === undefined || digestSteps(page) !== recorded.digest) return [file, recorded];
    const steps = recorded.steps.map((step) => ({ ...step, ...digestRecorded(step, page) }));
    return [file, { ...recorded, steps }];
  });
  return { ...run, pages: Object.fromEntries(pages) };
}

function digestRecorded({ id, row }: RecordedStep, page: Runbook): Partial<RecordedStep> {
  const step = allSteps(page).find((each) => each.id === id);
  const followed = step?.decision?.rows[row ?? -1];
  return { digest: step && digestWritten(step), rowDigest: followed && digestRow(followed) };
}
