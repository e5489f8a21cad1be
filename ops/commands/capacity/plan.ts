// Capacity planner: how many nodes a load needs, and what a given number of nodes means for it. Pure functions. Formula
// and limits are explained in content/operations/capacity-planning/sizing-and-triggers.md.
import { type Resource, resources, type Usage, utilisationTarget } from './usage.ts';

/** Highest usage in percent after a node has failed and its work has moved. Above it, reduce the load first. */
const limitAfterLoss = 90;

export type PlanInput = {
  /** Nodes that carry the current load, at least 1. */
  readonly nodes: number;
  /** Usage of the busiest node, in percent. */
  readonly usage: Usage;
  /** Planned load as a multiple of the current one, above 0: 2 is twice as much. */
  readonly growth: number;
  /** Copies of every space including the primary, at least 1. */
  readonly copies: number;
};

/** `copies`: the load would fit on fewer nodes than a space has copies. */
type Decider = Resource | 'copies';

export type CapacityPlan = {
  readonly nodesNeeded: number;
  readonly decidedBy: Decider;
  /** Nodes that each resource needs on its own. */
  readonly neededFor: Readonly<Record<Resource, number>>;
};

/** The largest ceil(nodes × growth × used ÷ 70 %) of all resources, and never fewer nodes than copies. */
export function planFor(input: PlanInput): CapacityPlan {
  const neededFor = forEach((resource) => ceiling(work(input, resource) / utilisationTarget));
  const tightest = resources.reduce((a, b) => (neededFor[b] > neededFor[a] ? b : a));
  const isLoad = neededFor[tightest] >= input.copies;
  return {
    nodesNeeded: isLoad ? neededFor[tightest] : input.copies,
    decidedBy: isLoad ? tightest : 'copies',
    neededFor,
  };
}

export type Projection = {
  readonly nodes: number;
  /** Percent of each resource under the planned load; above 100 if it does not fit. */
  readonly used: Usage;
  /** The same after one node has failed; null if there is only one node. */
  readonly usedAfterLoss: Usage | null;
  /** Nodes that can fail while the rest is still a strict majority. */
  readonly mayFail: number;
};

/** The planned load on `count` nodes, at least 1. Assumes an even distribution: see `engram-ops balance check`. */
export function project(input: PlanInput, count: number): Projection {
  const on = (nodes: number): Usage => forEach((resource) => work(input, resource) / nodes);
  return {
    nodes: count,
    used: on(count),
    usedAfterLoss: count === 1 ? null : on(count - 1),
    mayFail: Math.floor((count - 1) / 2),
  };
}

/** Reasons why `nodes` are not enough, one sentence each; empty if they are. Consistent with `planFor`. */
export function shortfalls(input: PlanInput, count: number): readonly string[] {
  const { neededFor } = planFor(input);
  const { used } = project(input, count);
  return [
    ...(count < input.copies
      ? [`${count} nodes cannot hold ${input.copies} copies of a space`]
      : []),
    ...resources
      .filter((resource) => neededFor[resource] > count)
      .map(
        (resource) =>
          `${resource} would be at ${used[resource].toFixed(1)} %, above ${utilisationTarget} %`,
      ),
  ];
}

/** Warnings about a plan that has enough nodes by the formula. */
export function cautions({ usedAfterLoss, mayFail, nodes }: Projection): readonly string[] {
  const tight = resources.flatMap((resource) => {
    const used = usedAfterLoss?.[resource] ?? 0;
    return used > limitAfterLoss + slack
      ? [
          `with one of ${nodes} nodes lost, ${resource} would be at ${used.toFixed(1)} %, above ${limitAfterLoss} %`,
        ]
      : [];
  });
  if (mayFail > 0) return tight;
  if (nodes === 1) return [...tight, 'with 1 node, its failure stops the cluster'];
  return [...tight, `with ${nodes} nodes, none may fail: the others would not be a majority`];
}

/** Tolerance, so that a floating-point rounding error does not add a node. */
const slack = 1e-9;

/** The planned load in percent of one node. */
function work({ nodes, growth, usage }: PlanInput, resource: Resource): number {
  return nodes * growth * usage[resource];
}

function ceiling(nodes: number): number {
  return Math.max(1, Math.ceil(nodes - slack));
}

function forEach<T>(of: (resource: Resource) => T): Readonly<Record<Resource, T>> {
  return { processor: of('processor'), memory: of('memory'), disk: of('disk') };
}
