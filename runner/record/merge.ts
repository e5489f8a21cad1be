// Adds the runs of a report to those that a record already has. Pure.
import { nameRecordedRun, type RecordedRun } from './format.ts';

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
