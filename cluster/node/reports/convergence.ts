/** Compares all copies of all spaces on all alive nodes. */

import type { Clock } from '../../io/clock.ts';
import type { Deadline } from '../../io/deadline.ts';
import { catalogGroup, compareIds, type NodeId, type SpaceId } from '../../model/ids.ts';
import type { RootsRequest } from '../../rpc/messages.ts';
import { bySpace, type Reported } from '../spaces/by-space.ts';
import { type ClusterReport, type ReportOptions, rootsNow } from './report.ts';

export type SpaceConvergence = {
  readonly space: SpaceId;
  readonly converged: boolean;
  readonly roots: Readonly<Record<NodeId, string>>;
  readonly patternRoots: Readonly<Record<NodeId, string>>;
  readonly sequences: Readonly<Record<NodeId, number>>;
  /** Copies that differ from the most advanced one. */
  readonly divergent: number;
};

export type Convergence = {
  readonly converged: boolean;
  readonly divergenceCount: number;
  readonly perSpace: readonly SpaceConvergence[];
  readonly unanswered: readonly NodeId[];
  /** The report that was compared. */
  readonly report: ClusterReport;
};

/** Returns what all alive nodes hold. */
export type ReadReport = (options: Pick<ReportOptions, 'roots'>) => Promise<ClusterReport>;

/** Copies that are behind may catch up: compare again for this long before reporting divergence, milliseconds. */
const patienceMs = 1_000;
/** Pause between two comparisons, milliseconds. */
const pauseMs = 50;
/** Copies that take writes are compared at the sequence they reach in this time, ms: the request must arrive first. */
const aheadMs = 100;
/** How long a copy waits for that sequence if fewer writes come, ms; if none come, it answers with its current root. */
const waitMs = 250;

/**
 * Compares until the copies are equal or the patience is over. Hashing what has changed is the expensive part, so
 * copies are asked for their root hashes only once they are all at the same sequence, or, while writes go on, once each
 * has passed the sequence of the most advanced one in the comparison before; then at one sequence ahead of them. If the
 * result has no roots, a copy stayed behind.
 */
export async function checkConvergence(
  look: ReadReport,
  deadline: Deadline,
  clock: Clock,
): Promise<Convergence> {
  const until = clock.monotonicMs() + Math.min(patienceMs, deadline.remainingMs() / 2);
  let before: Placed | null = null;
  for (;;) {
    const placed = { ...judgeConvergence(await look({})), atMs: clock.monotonicMs() };
    const roots = placed.converged ? rootsNow : rootsAhead(before, placed);
    const judged = roots === null ? placed : judgeConvergence(await look({ roots }));
    if (judged.converged || clock.monotonicMs() + pauseMs > until) return judged;
    before = placed;
    await pause(clock);
  }
}

/**
 * The same without hashing copies that differ only because of ongoing writes: those that pass the sequence that the
 * most advanced one had at the beginning do not count as divergent. Once copies have been seen to differ in content,
 * now or last time (`wereUnequal`), they are compared in full: otherwise any write would hide the difference.
 */
export async function watchConvergence(
  look: ReadReport,
  deadline: Deadline,
  clock: Clock,
  wereUnequal: boolean,
): Promise<Convergence> {
  if (wereUnequal) return await checkConvergence(look, deadline, clock);
  const until = clock.monotonicMs() + Math.min(patienceMs, deadline.remainingMs() / 2);
  const first = judgeConvergence(await look({}));
  const before = newestPerSpace(first);
  for (let placed = first; ; placed = judgeConvergence(await look({}))) {
    const isOver = clock.monotonicMs() + pauseMs > until;
    if (placed.converged) {
      // Writes between the two comparisons set the copies apart again.
      const judged = judgeConvergence(await look({ roots: rootsNow }));
      if (judged.converged || isOver) return judged;
      if (hasUnequalCopies(judged)) return await checkConvergence(look, deadline, clock);
    } else {
      const behind = placed.perSpace.reduce((sum, space) => sum + countBehind(before, space), 0);
      if (behind === 0 || isOver) return { ...placed, divergenceCount: behind };
    }
    await pause(clock);
  }
}

/** Whether the copies of a space differ although they are at the same sequence. */
export function hasUnequalCopies({ perSpace }: Convergence): boolean {
  return perSpace.some(
    ({ converged, sequences }) => !converged && new Set(Object.values(sequences)).size === 1,
  );
}

type Placed = Convergence & { readonly atMs: number };

/**
 * The sequences at which to compare copies that have advanced since the last comparison; null: one stayed behind, or
 * did not answer, or there was no comparison before.
 */
function rootsAhead(before: Placed | null, placed: Placed): RootsRequest | null {
  if (before === null || placed.unanswered.length > 0) return null;
  const newestBefore = newestPerSpace(before);
  if (placed.perSpace.some((space) => space.divergent > 0 && countBehind(newestBefore, space) > 0))
    return null;
  const at = placed.perSpace.map((space) => {
    const newest = newestOf(space);
    const moved = newest - (newestBefore.get(space.space) ?? 0);
    const ahead = (moved * aheadMs) / Math.max(placed.atMs - before.atMs, 1);
    return [space.space, newest + Math.ceil(ahead)] as const;
  });
  return { at: Object.fromEntries(at), waitMs };
}

/** Number of copies that have not reached the sequence of the most advanced one in the comparison before. */
function countBehind(
  before: ReadonlyMap<SpaceId, number>,
  { space, sequences }: SpaceConvergence,
): number {
  const wanted = before.get(space) ?? 0;
  return Object.values(sequences).filter((sequence) => sequence < wanted).length;
}

function newestPerSpace({ perSpace }: Convergence): ReadonlyMap<SpaceId, number> {
  return new Map(perSpace.map((space) => [space.space, newestOf(space)]));
}

function newestOf({ sequences }: SpaceConvergence): number {
  return Math.max(0, ...Object.values(sequences));
}

function pause(clock: Clock): Promise<void> {
  return new Promise((resolve) => {
    clock.schedule(pauseMs, resolve);
  });
}

/**
 * Copies are equal when they have applied the same sequence and have the same roots, of memories and of patterns. Pure.
 */
export function judgeConvergence(report: ClusterReport): Convergence {
  const { nodes, unanswered } = report;
  const perSpace = [...bySpace(nodes)]
    .filter(([id]) => id !== catalogGroup)
    .sort(([left], [right]) => compareIds(left, right))
    .map(([space, reported]) => judgeSpace(space, reported));
  const divergenceCount = perSpace.reduce((sum, { divergent }) => sum + divergent, 0);
  const converged = divergenceCount === 0 && unanswered.length === 0;
  return { converged, divergenceCount, perSpace, unanswered, report };
}

function judgeSpace(space: SpaceId, reported: readonly Reported[]): SpaceConvergence {
  const copies = reported.flatMap(({ node, report: { role, applied, root, patternRoot } }) =>
    role === 'learner' ? [] : [{ node, applied, root: root ?? '', patternRoot: patternRoot ?? '' }],
  );
  const newest = copies.reduce((best, copy) => (copy.applied > best.applied ? copy : best), {
    node: '',
    applied: -1,
    root: '',
    patternRoot: '',
  });
  const divergent = copies.filter(
    ({ applied, root, patternRoot }) =>
      applied !== newest.applied || root !== newest.root || patternRoot !== newest.patternRoot,
  ).length;
  return {
    space,
    converged: divergent === 0,
    roots: Object.fromEntries(copies.map(({ node, root }) => [node, root])),
    patternRoots: Object.fromEntries(copies.map(({ node, patternRoot }) => [node, patternRoot])),
    sequences: Object.fromEntries(copies.map(({ node, applied }) => [node, applied])),
    divergent,
  };
}
