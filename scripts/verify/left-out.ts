// Which scenarios `verify` cannot run here, and how it says so.
import type { RunReport } from '../../runner/index.ts';
import type { Scenario } from './scenarios.ts';

export interface Obstacle {
  /** Of the scenarios that it keeps from running. */
  readonly tag: string;
  /** Follows their number: what they need, and how to get it. */
  readonly advice: string;
  /** Another command runs them, so `--strict` allows it. */
  readonly isByDesign?: true;
}

export type LeftOut = Obstacle & { readonly count: number };

/** A scenario counts for its first obstacle only. */
export function countLeftOut(
  scenarios: readonly Scenario[],
  obstacles: readonly Obstacle[],
): readonly LeftOut[] {
  const firsts = scenarios.map(({ tags }) => obstacles.find(({ tag }) => tags.includes(tag)));
  return obstacles
    .map((obstacle) => ({
      ...obstacle,
      count: firsts.filter((first) => first === obstacle).length,
    }))
    .filter(({ count }) => count > 0);
}

export function sumLeftOut(leftOut: readonly LeftOut[]): number {
  return leftOut.reduce((sum, { count }) => sum + count, 0);
}

/** `selected`: how many scenarios the caller has asked for. */
export function describeLeftOut(leftOut: readonly LeftOut[], selected: number): string {
  const head = `${sumLeftOut(leftOut)} of ${selected} selected ${selected === 1 ? 'scenario' : 'scenarios'} did not run`;
  if (leftOut.length === 0) return `${head}.`;
  return [`${head}:`, ...leftOut.map(({ count, advice }) => `  ${count} ${advice}`)].join('\n');
}

/** The scenarios whose Outcome failed before a retry. It looks for lost writes, and the report keeps too little to rule one out. */
export function findFlakyOutcomes({ runbooks }: Pick<RunReport, 'runbooks'>): readonly string[] {
  return runbooks.flatMap(({ steps, flaky = [] }) =>
    steps
      .filter(
        ({ phase, file, line }) =>
          phase === 'outcome' && flaky.some(({ reason }) => reason.includes(`(${file}:${line})`)),
      )
      .map(({ file }) => file),
  );
}
