// `runbook run --changed`: chooses the runs that execute every step which a change can affect.
import type { Plan } from '../../model/plan.ts';
import {
  type ChangeReport,
  hasPassed,
  type RunbookReport,
  type Unexecuted,
} from '../../model/report.ts';
import type { Shard } from '../../project/pages/select.ts';
import { listConcerns } from '../../project/results/changed-files.ts';
import { estimateCosts, judgePages } from '../../project/results/judge-pages.ts';
import { planKey, runKey } from '../../project/results/last-run.ts';
import type { PreparedRuns } from '../../project/runs/prepare-runs.ts';
import { type AffectedPlace, listAffected } from '../../record/affected.ts';
import { coverNeeds, divideByCost, type Need } from '../../record/choose.ts';
import type { JudgedRun } from '../../record/judge.ts';
import { count, formatRoughTime } from '../../report/format-time.ts';
import { safeLine } from '../../report/safe-lines.ts';
import { readGitChanges } from '../../system/git-changes.ts';
import type { Io } from '../../system/io.ts';
import { orderForBudget } from './budget.ts';

export interface ChangedOptions {
  readonly changed: string;
  /** In milliseconds. */
  readonly budget?: number;
  readonly shard?: Shard;
}

export interface ChosenRuns {
  /** With a budget, in the order in which it is to be spent. */
  readonly plans: readonly Plan[];
  /** False if a stored verdict could be older than one of the changes. */
  readonly mayReuse: boolean;
  readonly costOf: (plan: Plan) => number | undefined;
  /** Looks at what the runs have really executed. */
  readonly conclude: (runbooks: readonly RunbookReport[]) => ChangeReport;
}

/** An edit of a page comes before any change of a file, whose places together weigh 1 at most. */
const weightOfEdit = 1e6;

/** `prepared` has all selected runs, not those of one shard: every shard must make the same choice before it takes its part. */
export async function chooseChanged(
  prepared: PreparedRuns,
  options: ChangedOptions,
  io: Io,
): Promise<ChosenRuns> {
  const { settings } = prepared.opened;
  const judgment = judgePages(prepared.opened, '--changed', io.cwd);
  const all = judgment.runs.map(({ plan }) => plan);
  const changes = await readGitChanges(options.changed, settings.folder);
  const { concerns, mayReuse } = await listConcerns(changes, all, { settings, cwd: io.cwd });
  const affected = [
    ...judgment.open.map((doubt) => ({ ...doubt, weight: weightOfEdit })),
    ...listAffected(concerns, judgment.runs),
  ];

  // The record is judged with all runs, but only those that the caller has selected can be executed.
  const byKey = new Map(prepared.plans.map((plan) => [planKey(plan, io.cwd), plan]));
  const findSelected = (plan: Plan) => byKey.get(planKey(plan, io.cwd));
  const selected = judgment.runs.filter(({ plan }) => findSelected(plan));
  const costOf = estimateCosts(judgment);
  const share = takeShare(affected, selected, costOf, options.shard);
  await io.stderr.write(describeChoice(share.needs, share.cover, costOf, options));

  const choice = { ...share, costOf, changes };
  const spending = options.budget ? orderForBudget(choice, settings.folder, io.cwd) : undefined;
  const costs = new Map<Plan, number>();
  for (const plan of spending?.order ?? share.cover) {
    const provesUndos = share.needs.some(({ isOfUndo, runs }) => isOfUndo && runs.includes(plan));
    costs.set(withUndoProof(findSelected(plan) ?? plan, provesUndos), costOf(plan));
  }
  return {
    plans: [...costs.keys()],
    mayReuse,
    costOf: (plan) => costs.get(plan),
    conclude(runbooks) {
      spending?.remember(runbooks);
      const places = [...Map.groupBy(share.needs, namePlace).values()];
      const unexecuted = places.flatMap((same) =>
        same.flatMap((place) => findUnexecuted(place, runbooks, io.cwd) ?? []).slice(0, 1),
      );
      return { since: options.changed, affected: places.length, unexecuted };
    },
  };
}

/** An affected place, with those of its plans that can be executed here. */
type PlaceNeed = AffectedPlace & Need<Plan>;

interface Share {
  readonly needs: readonly PlaceNeed[];
  /** The runs that meet them. */
  readonly cover: readonly Plan[];
  /** Runs that no shard needs. */
  readonly spare: readonly JudgedRun[];
}

/** Each place belongs to one shard. The first one also has those that no selected run reaches. */
function takeShare(
  affected: readonly AffectedPlace[],
  selected: readonly JudgedRun[],
  costOf: (plan: Plan) => number,
  { index, of }: Shard = { index: 1, of: 1 },
): Share {
  const plans = new Set(selected.map(({ plan }) => plan));
  const needs = affected.map((place) => ({
    ...place,
    runs: place.plans.filter((plan) => plans.has(plan)),
  }));
  const cover = coverNeeds(needs, costOf);
  const parts = divideByCost(cover, of, costOf);
  const isOwn = ({ runs }: PlaceNeed): boolean => {
    const first = parts.findIndex((part) => runs.some((plan) => part.includes(plan)));
    return Math.max(0, first) === index - 1;
  };
  const unneeded = selected.filter(({ plan }) => !cover.includes(plan));
  return {
    needs: needs.filter(isOwn),
    cover: parts[index - 1] ?? [],
    spare: unneeded.filter((_, at) => at % of === index - 1),
  };
}

function withUndoProof(plan: Plan, isWanted: boolean): Plan {
  const { proofs = [] } = plan;
  return isWanted && !proofs.includes('undo') ? { ...plan, proofs: ['undo', ...proofs] } : plan;
}

function namePlace({ file, span, step }: AffectedPlace): string {
  return `${file} ${step ?? span.line}`;
}

/** Returns undefined if a run has passed, and has executed the place. */
function findUnexecuted(
  { file, span, step, plans, runs, proof }: PlaceNeed,
  runbooks: readonly RunbookReport[],
  cwd: string,
): Unexecuted | undefined {
  const keys = new Set(plans.map((plan) => planKey(plan, cwd)));
  const meant = runbooks.filter((run) => keys.has(runKey(run, cwd)));
  const hasExecuted = (run: RunbookReport): boolean =>
    step === undefined ||
    run.steps.some((each) => each.file === file && each.id === step && each.outcome === 'pass');
  const judged = step === undefined || proof !== undefined ? meant : runbooks;
  if (judged.some((run) => hasPassed(run) && hasExecuted(run))) return undefined;
  const place = { file, line: span.line, ...(step && { step }) };
  if (runs.length === 0) return { ...place, reason: 'unselected' };
  return { ...place, reason: meant.length === 0 ? 'budget' : 'unreached' };
}

const reasonsShown = 5;

function describeChoice(
  places: readonly AffectedPlace[],
  cover: readonly Plan[],
  costOf: (plan: Plan) => number,
  { changed, shard }: ChangedOptions,
): string {
  const since = `the changes since ${safeLine(changed)}`;
  if (places.length === 0)
    return `${shard ? 'In this shard, no' : 'No'} step is affected by ${since}, or by an edit since its recorded run.\n`;
  const reasons = [...Map.groupBy(places, ({ message }) => message)].map(
    ([message, [first, ...others]]) => {
      const where =
        others.length === 0
          ? `${first?.file}:${first?.span.line}`
          : count(others.length + 1, 'step');
      return `  ${safeLine(`${message} (${where})`)}\n`;
    },
  );
  const rest = reasons.length - reasonsShown;
  const time = formatRoughTime(cover.reduce((sum, plan) => sum + costOf(plan), 0));
  return [
    `Chose ${count(cover.length, 'run')} for ${since}. Their recorded times add up to ${time}.\n`,
    ...reasons.slice(0, reasonsShown),
    rest > 0 ? `  … ${rest} more\n` : '',
    '\n',
  ].join('');
}
