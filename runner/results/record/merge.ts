// Says which runs a record keeps when it gets others. Pure.
import {
  isRecordedPass,
  nameTest,
  type PageHistory,
  type RecordedCheck,
  type RecordedRun,
} from './format.ts';
import { attachHistory, joinResults } from './history.ts';
import { isVariable, listChangedInputs, listDifferences } from './inputs.ts';
import { compareRuns } from './order.ts';

/** The newer run decides, whichever list has it. Of two copies of one run, the added one stays. */
export function mergeRuns<Run extends RecordedRun>(
  earlier: readonly Run[],
  added: readonly Run[],
): readonly Run[] {
  const oldestFirst = [...earlier, ...added].toSorted(compareRuns);
  // A scenario may have moved to another page.
  const byTest = Map.groupBy(oldestFirst, (run) => run.scenario?.file ?? nameTest(run));
  return [...byTest.values()].flatMap(mergeTest);
}

/** `runs` are those of one test, the oldest first. */
function mergeTest<Run extends RecordedRun>(runs: readonly Run[]): readonly Run[] {
  let kept: readonly Run[] = [];
  const seen: Run[] = [];
  for (const added of runs) {
    const before = kept.findLast((each) => hasSameValues(each, added));
    const run = before ? inherit(added, before) : added;
    kept = [...kept.filter((each) => !replaces(run, each)), run];
    seen.push(run);
  }
  return attachHistory(kept, seen);
}

/** Returns one history for each page, in the order of their paths. */
export function mergePageHistories(histories: readonly PageHistory[]): readonly PageHistory[] {
  const byPage = Map.groupBy(histories, ({ page }) => page);
  return [...byPage.keys()].toSorted().map((page) => ({
    page,
    history: joinResults((byPage.get(page) ?? []).flatMap(({ history }) => history)),
  }));
}

/** Returns the newest check of each page on each target, in the order of their names. */
export function mergeChecks(checks: readonly RecordedCheck[]): readonly RecordedCheck[] {
  const oldestFirst = checks.toSorted(compareRuns);
  const newest = new Map(oldestFirst.map((check) => [`${check.checked} ${check.target}`, check]));
  return [...newest.keys()].toSorted().flatMap((name) => newest.get(name) ?? []);
}

/** Runs with different values, such as those of two tabs, stand side by side until the page or an input changes. */
function replaces(run: RecordedRun, before: RecordedRun): boolean {
  if (isSameVersion(run, before))
    return hasSameValues(run, before) && (isRecordedPass(before) || provesAsMuch(run, before));
  // A run with other parameters says nothing about the defaults, which a full run would take.
  return run.file !== before.file || !hasParameters(run) || hasParameters(before);
}

function hasSameValues(one: RecordedRun, other: RecordedRun): boolean {
  return listDifferences(one.inputs?.given, other.inputs?.given).length === 0;
}

function hasParameters({ inputs }: RecordedRun): boolean {
  return Object.keys(inputs?.given ?? {}).some((name) => !isVariable(name) && name !== '--seed');
}

function provesAsMuch(run: RecordedRun, { proofs = [] }: RecordedRun): boolean {
  return proofs.every((proof) => run.proofs?.includes(proof));
}

/** Two runs may reach different pages, and `frame` and `linked` depend on those. */
function isSameVersion(run: RecordedRun, before: RecordedRun): boolean {
  const hasOtherPage = Object.entries(before.pages).some(
    ([file, { digest }]) => digest !== (run.pages[file]?.digest ?? digest),
  );
  const changed = listChangedInputs(before.inputs, run.inputs);
  return run.file === before.file && !hasOtherPage && changed.every(({ kind }) => kind === 'page');
}

/** A pass takes over the undos that are still proved, and counts a failure that nothing has fixed as a try. */
function inherit<Run extends RecordedRun>(run: Run, before: RecordedRun): Run {
  if (!isRecordedPass(run)) return run;
  if (!isRecordedPass(before)) {
    const isRetry = isSameVersion(run, before) && provesAsMuch(run, before);
    return isRetry ? { ...run, retries: run.retries ?? 1 } : run;
  }
  // Only the copy of a run that has met the failure before it knows of the retry.
  const isCopy = run.startedAt === before.startedAt && before.retries !== undefined;
  return inheritUndos(isCopy ? { ...run, retries: before.retries } : run, before);
}

function inheritUndos<Run extends RecordedRun>(run: Run, before: RecordedRun): Run {
  const { trace } = run;
  if (trace === undefined || trace.undos !== undefined) return run;
  const undos = before.trace?.undos?.filter(({ file, digest }) =>
    trace.visits.some((visit) => visit.file === file && visit.undo === digest),
  );
  return undos?.length ? { ...run, trace: { ...trace, undos } } : run;
}
