// `runbook run --budget`: puts the runs in the order in which a limited time is best spent.
import { createHash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Plan } from '../../model/plan.ts';
import { hasPassed, type RunbookReport } from '../../model/report.ts';
import { planKey, runKey } from '../../project/results/last-run.ts';
import { type Need, orderByGain } from '../../record/choose.ts';
import type { JudgedRun } from '../../record/judge.ts';
import type { GitChanges } from '../../system/git-changes.ts';
import { stateFolder, writeState } from '../../system/state-folder.ts';

interface Choice {
  readonly needs: readonly Need<Plan>[];
  /** The runs that meet them. */
  readonly cover: readonly Plan[];
  /** Other runs, for the time that is left after those. */
  readonly spare: readonly JudgedRun[];
  readonly costOf: (plan: Plan) => number;
  readonly changes: GitChanges;
}

export interface Spending {
  readonly order: readonly Plan[];
  /** Notes what has passed, so that the next call for the same changes takes other runs. */
  readonly remember: (runbooks: readonly RunbookReport[]) => void;
}

/** The order has some chance in it, so that a CI job without the state folder also takes other runs each time. */
export function orderForBudget(choice: Choice, root: string, cwd: string): Spending {
  const { needs, cover, spare, costOf } = choice;
  const luck = new Map(
    [...cover, ...spare.map(({ plan }) => plan)].map((plan) => [plan, 1 - Math.random()]),
  );
  const drawCost = (plan: Plan): number => costOf(plan) / (luck.get(plan) ?? 1);
  const ofCover = needs.map((need) => ({
    ...need,
    runs: need.runs.filter((plan) => cover.includes(plan)),
  }));
  const first = new Set([...orderByGain(ofCover, drawCost), ...cover]);
  const later = new Set([
    ...orderByGain(listRows(spare), drawCost),
    ...spare.map(({ plan }) => plan),
  ]);

  const file = join(root, stateFolder, 'budget.json');
  const change = hashChanges(choice.changes, root);
  const passed = readPassed(file, change);
  const hasHadTurn = (plan: Plan): boolean => passed.has(planKey(plan, cwd));
  const inTurn = (plans: ReadonlySet<Plan>) =>
    [...plans].toSorted((one, other) => Number(hasHadTurn(one)) - Number(hasHadTurn(other)));
  const order = [...inTurn(first), ...inTurn(later)];
  return {
    order,
    remember(runbooks) {
      const keys = runbooks.filter(hasPassed).map((run) => runKey(run, cwd));
      // Once every run has had its turn, a new round begins.
      const round = first.size > 0 ? [...first] : order;
      const kept = round.every(hasHadTurn) ? keys : [...new Set([...passed, ...keys])];
      writeState(file, JSON.stringify({ change, passed: kept }));
    },
  };
}

/** Each step and row that the runs reach is a need of its own. */
function listRows(runs: readonly JudgedRun[]): readonly Need<Plan>[] {
  const reached = runs.flatMap(({ plan, path }) =>
    path.map(({ file, step, row }) => ({ plan, place: `${file} ${step.id} ${row}` })),
  );
  return [...Map.groupBy(reached, ({ place }) => place).values()].map((visits) => ({
    runs: [...new Set(visits.map(({ plan }) => plan))],
    weight: 1,
  }));
}

function hashChanges({ ages }: GitChanges, root: string): string {
  const hash = createHash('sha256');
  for (const file of [...ages.keys()].toSorted()) {
    const path = resolve(root, file);
    hash
      .update(file)
      .update(statSync(path, { throwIfNoEntry: false })?.isFile() ? readFileSync(path) : '');
  }
  return hash.digest('hex');
}

/** The file only decides an order, so a damaged one counts as none. */
function readPassed(file: string, change: string): ReadonlySet<string> {
  try {
    const kept = JSON.parse(readFileSync(file, 'utf8'));
    return new Set(kept.change === change ? kept.passed : []);
  } catch {
    return new Set();
  }
}
