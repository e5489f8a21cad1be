// Creates the plans of a page's runs from the runbook and its fixture.

import { allSteps } from '../model/outline.ts';
import type { LeftOut, Plan, PlannedPhase, PlannedTarget, WorkingFolder } from '../model/plan.ts';
import { listAnswerNames } from '../model/question.ts';
import { listRollbackPath, listSteps } from '../model/run-order.ts';
import type { Runbook } from '../model/runbook.ts';
import { withChosenTabs } from './chosen-tabs.ts';
import type { Library } from './library.ts';
import { type Course, liveCourse } from './live-steps.ts';
import {
  findSuppliedValue,
  type PlanProblem,
  selectAlertValues,
  settleParameters,
} from './parameters.ts';
import { ownCourse, planRoute } from './route.ts';
import { secretNames } from './secrets.ts';
import { withSeed } from './seed.ts';
import { settersOf } from './unset-variables.ts';

export interface PlanOptions {
  /** Parameter values given by the caller, with the highest precedence. Default: none. */
  readonly given?: Readonly<Record<string, string>>;
  /** Labels of the alert that is being handled. Default: none. */
  readonly labels?: Readonly<Record<string, string>>;
  /** Labels in which the alerts of one notification differ. Default: none. */
  readonly disputedLabels?: readonly string[];
  /** Values that the target supplies, below the labels and above the defaults. Default: none. */
  readonly supplied?: Readonly<Record<string, string>>;
  /** Target to use instead of the page's fixture. Default: the fixture, or the local shell. */
  readonly target?: PlannedTarget;
  /** Whether a page without a fixture or a target may change this host. Default: only if the page says so. */
  readonly local?: boolean;
  /** Whether the system is real, so that Rollback is left out and no change is repeated. Default: only on a named target. */
  readonly isLive?: boolean;
  /** A person or an assistant takes the steps one at a time. Default: no. */
  readonly isGuided?: boolean;
  /** A live run executes the page's Rollback instead of its other steps. Default: it leaves Rollback out. */
  readonly rollback?: boolean;
  /** Rollback follows the other steps, as a scenario may ask. Default: no. */
  readonly endsWithRollback?: boolean;
  /** Additional variables whose values are masked, from config and target. Default: none. */
  readonly secrets?: readonly string[];
  /** The caller's variables that a test gets besides the fixed ones. Default: none. */
  readonly passEnv?: readonly string[];
  /** Where the local shells begin. Default: `caller`. */
  readonly workingFolder?: WorkingFolder;
  /** The pages that its decisions link to. Default: none, so that a run stops at such a link. */
  readonly library?: Library | undefined;
  /** From which fixtures and scenarios draw what may vary. Default 1. */
  readonly seed?: number | undefined;
  /** What scenarios prove besides their Outcome. Default: nothing. */
  readonly proofs?: Plan['proofs'];
}

export interface PlannedRuns {
  readonly plans: readonly Plan[];
  /** Usage errors. If there are any, nothing of the page may run. */
  readonly problems: readonly PlanProblem[];
}

/** The plan of a page's own run, with the usage errors that keep it from running. */
export function planRuns(
  runbook: Runbook,
  fixture: Runbook | undefined,
  options: PlanOptions = {},
): PlannedRuns {
  const { problems } = settleParameters(runbook, usedFixture(fixture, options), options);
  return { plans: [planRun(runbook, fixture, options)], problems };
}

/**
 * The plan of one run. Omits phases without steps. `runbook` must have `runbook`
 * facts, and `fixture` must have `fixture` facts.
 */
export function planRun(
  whole: Runbook,
  fixture: Runbook | undefined,
  options: PlanOptions = {},
): Plan {
  const page = forOperator(whole, fixture, options);
  if (page.runbook === undefined)
    throw new Error(`Cannot plan \`${page.file}\` without a \`runbook\` key`);
  const around = usedFixture(fixture, options);
  const isLive = options.target !== undefined || options.isLive === true;
  const { steps, teardown, leftOut } = courseOf(page, { ...options, isLive });
  const route = planRoute(page, steps, options.library);
  const linked = Object.keys(route?.pages ?? {}).flatMap(
    (file) => options.library?.pages.get(file) ?? [],
  );
  const setup = around ? listSteps(around, 'setup') : [];
  const phases: readonly PlannedPhase[] = [
    { kind: 'fixture-setup', file: around?.file ?? '', steps: setup },
    // Setup of the page runs in the same shell as its steps, so that they can use its definitions.
    { kind: 'steps', file: page.file, steps },
    ...linked.map((other) => ({
      kind: 'teardown' as const,
      file: other.file,
      steps: ownCourse(other).teardown,
    })),
    { kind: 'teardown', file: page.file, steps: teardown },
    {
      kind: 'fixture-teardown',
      file: around?.file ?? '',
      steps: around ? listSteps(around, 'teardown') : [],
    },
  ];
  const plan: Plan = {
    runbook: page,
    ...(around && { fixture: around }),
    phases: phases.filter((phase) => phase.steps.length > 0),
    timeoutMs: page.runbook.timeoutMs,
    ...(route && { route }),
    ...findRollbackStart(page, options),
    ...selectAlertValues(page, route, options),
    parameters: {
      ...selectSuppliedForLinked(linked, options),
      ...givenForLinked(linked, options),
      ...(isLive && givenVariables(page, options)),
      ...settleParameters(page, around, options).values,
    },
    ...selectAnswers([page, ...linked], options),
    secrets: secretNames(page, around, [
      ...(options.secrets ?? []),
      ...linked.flatMap((other) => secretNames(other, undefined, [])),
    ]),
    ...findPlace(page, options),
    ...(isLive && { isLive }),
    ...(leftOut.length > 0 && { leftOut }),
  };
  return withSeed(plan, setup, options.seed);
}

function selectAnswers(
  pages: readonly Runbook[],
  { given = {} }: PlanOptions,
): Pick<Plan, 'answers'> {
  const names = listAnswerNames(pages.flatMap(allSteps));
  const answers = Object.entries(given).filter(([name]) => names.includes(name));
  return answers.length > 0 ? { answers: Object.fromEntries(answers) } : {};
}

function findPlace(
  { runbook: facts }: Runbook,
  { target, workingFolder, local, passEnv = [] }: PlanOptions,
): Pick<Plan, 'target' | 'workingFolder' | 'isLocal' | 'passEnv'> {
  return {
    ...(workingFolder && { workingFolder }),
    ...((local || facts?.local) && { isLocal: true }),
    ...(passEnv.length > 0 && { passEnv }),
    ...(target && { target }),
  };
}

function findRollbackStart(page: Runbook, options: PlanOptions): Pick<Plan, 'rollbackFrom'> {
  const [first] = options.endsWithRollback ? listRollbackPath(page) : [];
  return first === undefined ? {} : { rollbackFrom: first.id };
}

/** A test keeps all tabs: its scenario chooses one at run time, and its report lists the others as not proved. */
function forOperator(page: Runbook, fixture: Runbook | undefined, options: PlanOptions): Runbook {
  if (usedFixture(fixture, options) || (options.target === undefined && !options.isGuided))
    return page;
  return withChosenTabs(page, settleParameters(page, undefined, options).values);
}

/** The caller may give values that only the pages behind a decision need. */
function givenForLinked(
  linked: readonly Runbook[],
  { given = {} }: PlanOptions,
): Plan['parameters'] {
  const names = linked.flatMap(({ runbook }) => runbook?.parameters ?? []).map(({ name }) => name);
  return Object.fromEntries(Object.entries(given).filter(([name]) => names.includes(name)));
}

/** A value of the run would overrule the label of a linked page, so the target's is left out if any of them has that label. */
function selectSuppliedForLinked(
  linked: readonly Runbook[],
  options: PlanOptions,
): Plan['parameters'] {
  const parameters = linked.flatMap(({ runbook }) => runbook?.parameters ?? []);
  const supplied = Object.entries(options.supplied ?? {}).filter(([name]) => {
    const same = parameters.filter((parameter) => parameter.name === name);
    return same.length > 0 && same.every((each) => findSuppliedValue(each, options) !== undefined);
  });
  return Object.fromEntries(supplied);
}

function courseOf(
  page: Runbook,
  options: PlanOptions & { readonly isLive: boolean },
): Course & { readonly leftOut: readonly LeftOut[] } {
  const all = listSteps(page, 'setup', 'body');
  const rollback = options.isLive && options.rollback ? listRollbackPath(page) : [];
  const course = {
    steps: all.filter((step) => step.remedy === undefined || rollback.includes(step)),
    teardown: listSteps(page, 'teardown'),
  };
  if (!options.isLive) return { ...course, leftOut: [] };
  const live = liveCourse(page, course, { rollback: options.rollback === true });
  if (options.endsWithRollback)
    return { ...live, steps: [...live.steps, ...listRollbackPath(page)] };
  return live;
}

/** The caller may stand in for a step that is left out, and set its variables. */
function givenVariables(page: Runbook, { given = {} }: PlanOptions): Plan['parameters'] {
  const setters = settersOf(page);
  return Object.fromEntries(Object.entries(given).filter(([name]) => setters.has(name)));
}

/** A named target already exists, so no fixture is needed. */
function usedFixture(fixture: Runbook | undefined, { target }: PlanOptions): Runbook | undefined {
  return target === undefined ? fixture : undefined;
}
