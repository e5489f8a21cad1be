// Chooses the scenarios that reach the most steps and rows in a given time, from what the record says of each.
import type { RecordedRun } from '../../runner/index.ts';

export interface Choice {
  /** The files of the scenarios, the longest first, so that no long one starts when the others have ended. */
  readonly files: readonly string[];
  /** The sum of their recorded times. */
  readonly ms: number;
  /** How many steps and rows they reach. */
  readonly reached: number;
  /** How many steps and rows all passing scenarios reach. */
  readonly reachable: number;
}

interface Candidate {
  readonly file: string;
  readonly ms: number;
  readonly reaches: ReadonlySet<string>;
}

/** It takes the scenario that adds the most per second, until none that fits in the budget adds anything. */
export function chooseCovering(
  runs: readonly RecordedRun[],
  budgetMs: number,
  exists: (file: string) => boolean,
): Choice {
  const candidates = listCandidates(runs).filter(({ file }) => exists(file));
  const chosen: Candidate[] = [];
  const reached = new Set<string>();
  let ms = 0;
  for (;;) {
    const fitting = candidates.filter((candidate) => ms + candidate.ms <= budgetMs);
    const best = findBest(fitting, reached);
    if (best === undefined) break;
    chosen.push(best);
    ms += best.ms;
    for (const place of best.reaches) reached.add(place);
  }
  const reachable = new Set(candidates.flatMap(({ reaches }) => [...reaches]));
  const files = chosen.toSorted((a, b) => b.ms - a.ms).map(({ file }) => file);
  return { files, ms, reached: reached.size, reachable: reachable.size };
}

/** They are sorted by name, so that the order of the record does not decide a tie. */
function listCandidates(runs: readonly RecordedRun[]): readonly Candidate[] {
  const candidates: Candidate[] = [];
  for (const run of runs) {
    if (run.outcome !== 'pass' || run.scenario === undefined) continue;
    candidates.push({ file: run.scenario.file, ms: run.ms, reaches: listReached(run) });
  }
  return candidates.sort((a, b) => (a.file < b.file ? -1 : 1));
}

function listReached({ pages }: RecordedRun): ReadonlySet<string> {
  const places = new Set<string>();
  for (const [page, { steps }] of Object.entries(pages)) {
    for (const { id, outcome, row } of steps) {
      // A step has an outcome in the record only if it did not pass.
      if (outcome !== undefined) continue;
      places.add(`${page} ${id}`);
      if (row !== undefined) places.add(`${page} ${id} ${row}`);
    }
  }
  return places;
}

function findBest(
  candidates: readonly Candidate[],
  reached: ReadonlySet<string>,
): Candidate | undefined {
  let best: Candidate | undefined;
  let bestRate = 0;
  for (const candidate of candidates) {
    const added = [...candidate.reaches].filter((place) => !reached.has(place));
    const rate = added.length / Math.max(candidate.ms, 1);
    if (rate > bestRate) {
      best = candidate;
      bestRate = rate;
    }
  }
  return best;
}
