// Selects the runs to execute from the loaded pages, according to the caller's options.
import { NothingToDo, UserError } from '../../errors.ts';
import { isOnlyToRead } from '../../model/only-to-read.ts';
import { listTags, type Plan, type PlannedTarget } from '../../model/plan.ts';
import { variantOf } from '../../model/report.ts';
import type { PlanOptions } from '../../plan/plan-run.ts';
import { planKey, readFailedRuns } from '../../results/files/last-run.ts';
import { count } from '../../results/report/format-time.ts';
import type { Io } from '../../system/io.ts';
import { readAlerts } from '../alerts/alert-labels.ts';
import { agreedLabels, alertNotes } from '../alerts/alert-values.ts';
import { refuseOtherSystem } from '../alerts/other-system.ts';
import type { RunbookConfig } from '../config/runbook-config.ts';
import type { ResolvedTarget } from '../config/targets.ts';
import { awaitsTest } from '../pages/awaits-test.ts';
import type { LoadedPage } from '../pages/load-pages.ts';
import type { OpenedPages } from '../pages/open-pages.ts';
import {
  type Filter,
  type Shard,
  select,
  shardFilter,
  skipTagFilter,
  tagFilter,
} from '../pages/select.ts';
import { refuseIdleProofs } from './idle-proofs.ts';
import { leftOutNotes } from './left-out.ts';
import { type Candidate, completeRuns, outlineRuns } from './plan-page.ts';
import { refuseLabelsAsCode } from './refuse-labels.ts';
import {
  refuseIdleRollback,
  refuseProblems,
  refuseUndeclared,
  withoutScenario,
} from './refuse-runs.ts';
import { meetRequirements } from './requirements.ts';
import { limitToStep } from './step-limit.ts';
import { describeSuppliedValues } from './supplied-values.ts';
import { type WrongPage, wrongPage } from './wrong-pages.ts';

export interface SelectionOptions {
  readonly tag?: readonly string[];
  readonly skipTag?: readonly string[];
  readonly step?: string;
  readonly failed?: boolean;
  readonly shard?: Shard;
  /** Restricts the runs to these pages and scenarios. */
  readonly files?: ReadonlySet<string>;
  /** Another location of the last report, besides the default one. */
  readonly report?: string;
}

export interface PlanningOptions {
  /** Parameter values by name, as given by the caller. */
  readonly param?: Readonly<Record<string, string>>;
  /** File with an alert. */
  readonly alert?: string;
  /** Run the pages' Rollback on a target, instead of their other steps. */
  readonly rollback?: boolean;
  /** From which fixtures and scenarios draw what may vary. */
  readonly seed?: number;
  /** What scenarios prove besides their Outcome. */
  readonly prove?: Plan['proofs'];
}

export interface SelectedRuns {
  /** In the order of the pages, with the main path of each page first. Empty for a shard without runbooks only. */
  readonly plans: readonly Plan[];
  /** Pages that are untested, or lack a value; empty unless `keepsOthers`. */
  readonly lacking: readonly WrongPage[];
}

/** Throws if nothing can run. */
export async function selectRuns(
  opened: OpenedPages,
  paths: readonly string[],
  options: SelectionOptions & PlanningOptions & { readonly keepsOthers?: boolean },
  { target, io }: { readonly target: ResolvedTarget | undefined; readonly io: Io },
): Promise<SelectedRuns> {
  const found = findRunbooks(opened, paths);
  const runbooks = target ? found : await leaveOutImported(found, opened, paths, io);
  const planning = planningOptions(opened, options, { target, io });
  refuseUndeclared(runbooks, options, target !== undefined);
  refuseIdleRollback(runbooks, options, target);
  const candidates = outlineRuns(runbooks, planning);
  if (candidates.length === 0) throw withoutScenario(runbooks);
  const filters = await filtersOf(options, candidates, io);
  const chosen = completeRuns(select(candidates, filters, 'run'), planning);
  const { met: left, note } = meetRequirements(chosen, {
    ...io.env,
    ...opened.settings.config.env,
  });
  // Only for the remaining runs: pages that do not run need no parameters.
  const ready = left.filter(({ problems }) => problems.length === 0);
  if (options.keepsOthers !== true || ready.length === 0)
    refuseProblems(left.flatMap(({ problems }) => problems));
  const plans = (ready.length === 0 ? left : ready).map(({ plan }) => plan);
  const limited =
    options.step === undefined || plans.length === 0
      ? plans
      : [limitToOneStep(plans, options.step)];
  if (options.prove) refuseIdleProofs(options.prove, limited);
  for (const plan of limited) refuseLabelsAsCode(plan, planning);
  const notes =
    note +
    leftOutNotes(limited) +
    alertNotes(limited, planning) +
    describeSuppliedValues(limited, planning);
  if (notes !== '') await io.stderr.write(notes);
  return { plans: limited, lacking: lackingPages(left) };
}

function lackingPages(candidates: readonly Candidate[]): readonly WrongPage[] {
  const pages = new Map(candidates.map((candidate) => [candidate.plan.runbook.file, candidate]));
  return [...pages.values()].flatMap(({ plan, problems: [first] }) =>
    first === undefined
      ? []
      : [wrongPage(plan.runbook, [first.message, first.hint].filter(Boolean).join(': '))],
  );
}

/** Options for the planning phase from config, target and caller. */
export function planningOptions(
  { settings, pages }: OpenedPages,
  { param = {}, alert, rollback, seed, prove }: PlanningOptions,
  { target, io }: { readonly target: ResolvedTarget | undefined; readonly io: Io },
): PlanOptions {
  const runbooks = pages.map(({ runbook }) => runbook);
  const alerts = alert === undefined ? undefined : readAlerts(alert, io);
  refuseOtherSystem(alerts ?? [], target?.name, settings.config);
  return {
    given: param,
    seed,
    proofs: prove,
    ...(alerts && agreedLabels(alerts, runbooks, param)),
    ...(rollback && { rollback }),
    secrets: [...(settings.config.secrets ?? []), ...(target?.secrets ?? [])],
    ...(settings.config.folder && { workingFolder: settings.config.folder }),
    passEnv: listNamedVariables(settings.config),
    ...(settings.config.local && { local: true }),
    ...(target && { target: plannedTarget(target), supplied: target.parameters }),
  };
}

function listNamedVariables({
  passEnv = [],
  secrets = [],
  env = {},
  inputs,
}: RunbookConfig): readonly string[] {
  return [...passEnv, ...secrets, ...Object.keys(env), ...(inputs?.env ?? [])];
}

function plannedTarget({ secrets: _, parameters: __, ...target }: ResolvedTarget): PlannedTarget {
  return target;
}

/** A fixture given as an argument is an error; fixtures in a folder are skipped. */
export function findRunbooks(
  { pages }: OpenedPages,
  paths: readonly string[],
): readonly LoadedPage[] {
  const fixture = pages.find(
    ({ runbook }) => runbook.fixture !== undefined && paths.includes(runbook.file),
  );
  if (fixture !== undefined) {
    throw new UserError(
      `Unexpected fixture \`${fixture.runbook.file}\`, expected a runbook: a fixture does not run on its own`,
      'run a page that uses it with `fixture:`',
    );
  }
  const scenario = pages.find(({ runbook }) => runbook.scenario && paths.includes(runbook.file));
  if (scenario !== undefined)
    throw new UserError(
      `Unexpected scenario \`${scenario.runbook.file}\` on a live system, expected a runbook: a scenario would break that system`,
    );
  const keyed = pages.filter(({ runbook }) => runbook.runbook !== undefined);
  // A scenario must not pass unnoticed because its page has lost its steps.
  const runbooks = keyed.filter((page) => page.needsScenario || !isOnlyToRead(page.runbook));
  if (runbooks.length > 0) return runbooks;
  if (keyed.length > 0) throw new NothingToDo(`No step found in ${count(keyed.length, 'page')}`);
  throw new NothingToDo(
    pages.length === 0
      ? 'No `.md` file found in the given paths'
      : `No runbook found in ${count(pages.length, 'page')}: a runbook has a \`runbook:\` key in its front matter`,
  );
}

/** A page that the caller has named stays. */
async function leaveOutImported(
  pages: readonly LoadedPage[],
  { settings }: OpenedPages,
  paths: readonly string[],
  io: Io,
): Promise<readonly LoadedPage[]> {
  const kept = pages.filter(
    (page) => !awaitsTest(page, settings.config) || paths.includes(page.runbook.file),
  );
  if (kept.length === pages.length) return pages;
  const what = `${count(pages.length - kept.length, 'imported page')} without a test`;
  const hint = 'a page is tested once it has a fixture, a scenario or `local: true`';
  if (kept.length === 0) throw new NothingToDo(`Nothing to run but ${what}`, hint);
  await io.stderr.write(`note: left out ${what}; ${hint}\n`);
  return kept;
}

async function filtersOf(
  { tag, skipTag, failed, shard, files, report }: SelectionOptions,
  candidates: readonly Candidate[],
  io: Io,
): Promise<readonly Filter<Candidate>[]> {
  const filters: Filter<Candidate>[] = [];
  const tagsOf = ({ plan }: Candidate): readonly string[] => listTags(plan);
  if (tag !== undefined) filters.push(tagFilter(tag, candidates, tagsOf));
  if (skipTag !== undefined) filters.push(skipTagFilter(skipTag, candidates, tagsOf));
  if (files !== undefined) filters.push(filesFilter(files, ({ plan }) => plan));
  if (failed) {
    const runs = await readFailedRuns(report, io);
    filters.push({
      name: '--failed',
      apply: (left) => left.filter((candidate) => runs.has(planKey(candidate.plan, io.cwd))),
    });
  }
  // Relative paths, so that the order is the same on machines with different working directories.
  if (shard !== undefined)
    filters.push(shardFilter(shard, ({ plan }) => `${plan.runbook.file}\0${variantOf(plan)}`));
  return filters;
}

function filesFilter<T>(files: ReadonlySet<string>, planOf: (item: T) => Plan): Filter<T> {
  return {
    name: [...files].join(' '),
    apply: (left) =>
      left.filter((item) => {
        const { runbook, scenario } = planOf(item);
        return files.has(runbook.file) || (scenario !== undefined && files.has(scenario.file));
      }),
  };
}

function limitToOneStep(plans: readonly Plan[], step: string): Plan {
  const pages = new Set(plans.map(({ runbook }) => runbook.file));
  if (pages.size === 1) return limitToStep(plans, step);
  throw new UserError(
    `Unexpected \`--step ${step}\` with ${count(pages.size, 'runbook')}, expected one page`,
    'specify the file that contains the step',
  );
}
