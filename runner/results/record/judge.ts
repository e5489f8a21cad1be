// The one answer to whether a test's recorded runs still hold. `judge`, `--changed`, `--reuse` and the site all ask
// it, and what it cannot tell counts as not holding. Pure.
import type { Plan } from '../../model/plan.ts';
import type { RunInputs } from '../../model/report.ts';
import { routedSteps } from '../../model/route.ts';
import { secretInput } from '../../model/run-inputs.ts';
import { firstLine, type StaleReason } from '../../model/stale-reason.ts';
import { digestChecks, digestUndo } from '../../page/digests.ts';
import { type Locate, listEditedPages, listReachedPages, nameTestOf } from './edited-pages.ts';
import { isRecordedPass, nameTest, type RecordedRun } from './format.ts';
import {
  describeInputs,
  isVariable,
  listChangedInputs,
  listDifferences,
  type Surroundings,
} from './inputs.ts';
import { compareRuns } from './order.ts';
import { type Replay, type ReplayedStep, replayTrace } from './replay.ts';
import { findUntestedEdits, type UntestedEdit } from './untested-edits.ts';

export interface JudgedRun extends Replay {
  readonly recorded: RecordedRun;
  /** Whether a page has been edited since the run, even if its output upholds the edit. */
  readonly isEdited: boolean;
}

/** A scenario, or the run of a page by itself. */
export interface JudgedTest {
  readonly plan: Plan;
  /** The recorded runs that count, the newest first. There are several if they were given different values. */
  readonly runs: readonly JudgedRun[];
  /** Empty if those runs are of the pages and inputs as they are now. */
  readonly stale: readonly StaleReason[];
  /** The edits on its pages that no recorded run takes. Each is named by one test only, and is among its `stale`. */
  readonly untested: readonly UntestedEdit[];
}

export interface Question {
  readonly locate: Locate;
  readonly surroundingsOf: (plan: Plan) => Surroundings;
  /**
   * Whether a run is to stand in for the plan's own, so that it needs the same values, seed and proofs. Otherwise every
   * run counts, unless a variable is set to another value now, and one of them must have the page's defaults.
   */
  readonly isForPlan: boolean;
}

export function judgeRecord(
  plans: readonly Plan[],
  record: readonly RecordedRun[],
  question: Question,
): readonly JudgedTest[] {
  const newestFirst = record.toSorted((a, b) => compareRuns(b, a));
  const byTest = Map.groupBy(newestFirst, nameTest);
  const tests = plans.map((plan) =>
    judgeTest(plan, byTest.get(nameTestOf(plan, question.locate)) ?? [], question),
  );
  const edits = findUntestedEdits(tests, record, question.locate);
  const undos = findUnprovedUndos(tests, record);
  return tests.map((test) => {
    const untested = edits.filter(({ plan }) => plan === test.plan);
    const ofUndos = undos.filter(({ plan }) => plan === test.plan);
    const reasons = [...ofUndos, ...untested].map(({ reason }) => reason);
    return { ...test, untested, stale: [...test.stale, ...reasons] };
  });
}

/** Whether the test would pass if it ran now, as far as its declared inputs decide that. */
export function holds({ runs, stale }: JudgedTest): boolean {
  return stale.length === 0 && runs.every(({ recorded }) => isRecordedPass(recorded));
}

/** Whether a scenario's control would end as it did. It runs no step of the page, so it outlasts the page's edits. */
export function controlHolds(plan: Plan, inputs: RunInputs, surroundings: Surroundings): boolean {
  const today = describeInputs(plan, [plan.runbook.file], surroundings);
  return (
    listChangedInputs(inputs, today).length === 0 &&
    listDifferences(inputs.given, today.given).length === 0 &&
    !Object.values(inputs.given).includes(secretInput)
  );
}

/** Says why the test does not hold, with each reason once. */
export function listReasons({ runs, stale }: JudgedTest): readonly StaleReason[] {
  const failures = runs
    .filter(({ recorded }) => !isRecordedPass(recorded))
    .map(({ recorded }) => ({ kind: 'unknown', message: describeFailed(recorded) }) as const);
  const reasons = [...failures, ...stale].map(
    (reason: StaleReason) =>
      [`${reason.file} ${reason.span?.line} ${reason.message}`, reason] as const,
  );
  return [...new Map(reasons).values()];
}

function describeFailed({ inputs, proofs }: RecordedRun): string {
  const given = [...Object.keys(inputs?.given ?? {}), ...(proofs ? [`--prove ${proofs}`] : [])];
  const values = given.map((name) => `\`${name}\``).join(', ');
  return `Its last run${values && ` with ${values}`} did not pass`;
}

function judgeTest(plan: Plan, record: readonly RecordedRun[], question: Question): JudgedTest {
  const { given } = describeInputs(plan, [], question.surroundingsOf(plan));
  const listOthers = ({ inputs }: RecordedRun): readonly string[] =>
    listDifferences(inputs?.given, given).filter(
      (name) => question.isForPlan || (isVariable(name) && name in given),
    );
  const own = record.find((run) => listOthers(run).length === 0);
  // A failure with other values counts too, unless a run with these has passed since.
  const counts = (run: RecordedRun): boolean =>
    listOthers(run).length === 0 ||
    (!isRecordedPass(run) && (!question.isForPlan || !own || compareRuns(run, own) > 0));
  const [newest] = record;
  if (newest === undefined) {
    const stale = [{ kind: 'never-run', message: 'The record has no run of it' } as const];
    return { plan, runs: [], stale, untested: [] };
  }
  const runs = record
    .filter((run) => counts(run) || (own === undefined && run === newest))
    .map((run) => judgeRun(plan, run, question));
  const stale = runs.flatMap((run) => run.stale);
  if (own === undefined) {
    const message = `It has not run with this value of \`${listOthers(newest)[0]}\``;
    if (newest.inputs?.project.config !== undefined) stale.push({ kind: 'variable', message });
  } else if (question.isForPlan) stale.push(...compareCall(plan, own));
  else
    stale.push(
      ...findUntriedDefault(
        plan,
        given,
        record.filter((run) => listOthers(run).length === 0),
      ),
    );
  return { plan, runs, stale, untested: [] };
}

/** A run with `--param` says nothing about the default, which a plain run and a reader take. */
function findUntriedDefault(
  { runbook }: Plan,
  given: RunInputs['given'],
  runs: readonly RecordedRun[],
): readonly StaleReason[] {
  const parameters = runbook.runbook?.parameters ?? [];
  const withDefault = parameters.flatMap((each) => (each.default === undefined ? [] : each.name));
  const replaced = runs.map(
    ({ inputs }) => inputs && withDefault.find((name) => inputs.given[name] !== given[name]),
  );
  if (replaced.includes(undefined)) return [];
  const message = `It has run only with \`--param\`, and not with the default of \`${replaced[0]}\``;
  return [{ kind: 'variable', message }];
}

function compareCall({ proofs = [] }: Plan, own: RecordedRun): readonly StaleReason[] {
  const given = Object.entries(own.inputs?.given ?? {});
  const secrets = given.filter(([, value]) => value === secretInput);
  const unproved = proofs.filter((proof) => !own.proofs?.includes(proof));
  return [
    ...secrets.map(([name]) => `\`${name}\` is secret, so the record cannot tell its value`),
    ...unproved.map((proof) => `It has not run with \`--prove ${proof}\``),
  ].map((message) => ({ kind: 'variable', message }));
}

function judgeRun(plan: Plan, recorded: RecordedRun, question: Question): JudgedRun {
  const { locate, surroundingsOf } = question;
  const reached = listReachedPages(plan, recorded, locate);
  const today = describeInputs(plan, reached, surroundingsOf(plan));
  const changed = listChangedInputs(recorded.inputs, today);
  const edited = [...listEditedPages(plan, recorded, locate).keys()];
  const { trace, end } = recorded;
  if (trace === undefined) {
    const message = 'The page has been edited';
    const edits = edited.map((file) => ({ kind: 'page', file, span: firstLine, message }) as const);
    const stale = [
      ...edits,
      ...changed,
      ...(isRecordedPass(recorded) ? listSharedTables(plan) : []),
    ];
    return { recorded, isEdited: edited.length > 0, path: [], stale };
  }
  const { path, stale } = replayTrace({
    plan,
    trace,
    judgesHandOver: end === 'handed-over',
    locate,
  });
  // The output of an earlier scenario says nothing against the page in today's.
  const isOtherScenario = changed.some(({ kind }) => kind === 'scenario');
  const ofPage = stale.map((each) =>
    isOtherScenario ? { ...each, contradiction: undefined } : each,
  );
  const isEdited =
    edited.length > 0 || path.some(({ step, visit }) => visit?.checks !== digestChecks(step));
  return { recorded, isEdited, path, stale: [...ofPage, ...changed] };
}

/** The rows of a shared table are in no digest of the page that uses them, so only a trace shows their edits. */
function listSharedTables(plan: Plan): readonly StaleReason[] {
  const steps = [...plan.phases, ...routedSteps(plan.route)].flatMap(({ steps }) => steps);
  const isShared = steps.some(({ decision }) =>
    decision?.rows.some(({ via }) => via !== undefined),
  );
  const message = 'The run has left no trace, and its pages share a table';
  return isShared ? [{ kind: 'unknown', message }] : [];
}

/** Every run that has proved an undo must prove its edit. Not every scenario can undo its changes, so of the others only one must. */
function findUnprovedUndos(tests: readonly JudgedTest[], record: readonly RecordedRun[]) {
  const proved = new Set(record.flatMap(listProvedUndos));
  const visits = tests.flatMap(({ plan, runs }) =>
    runs.flatMap(({ recorded, path }) =>
      path
        .filter(({ step, visit }) => plan.scenario && visit && visit.undo !== digestUndo(step))
        .map((each) => ({
          ...each,
          plan,
          hasProved: listProvedUndos(recorded).includes(each.visit?.undo ?? ''),
        })),
    ),
  );
  return [...Map.groupBy(visits, ({ step }) => digestUndo(step))].flatMap(([undo, same]) => {
    if (undo === undefined) return [];
    const provers = same.filter(({ hasProved }) => hasProved);
    const due = provers.length > 0 || proved.has(undo) ? provers : same.slice(0, 1);
    return due.map((each) => ({ plan: each.plan, reason: describeUnprovedUndo(each) }));
  });
}

function listProvedUndos({ trace }: RecordedRun): readonly string[] {
  return (trace?.undos ?? []).map(({ digest }) => digest);
}

function describeUnprovedUndo({ file, step }: ReplayedStep): StaleReason {
  const message = `The undo of \`${step.id}\` has not been proved as it is now`;
  return { kind: 'page', file, span: (step.undo ?? step).span, message, proofs: ['undo'] };
}
