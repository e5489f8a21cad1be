// Chooses among the runs that could meet a list of needs. Pure.

/** Something that any one of several runs would prove. */
export interface Need<Run> {
  readonly runs: readonly Run[];
  /** How much it matters if there is not enough time for all. */
  readonly weight: number;
}

/** Returns few and cheap runs that together meet every need that has a run. The same needs always give the same runs. */
export function coverNeeds<Run>(
  needs: readonly Need<Run>[],
  costOf: (run: Run) => number,
): readonly Run[] {
  // A need with one run leaves no choice, and that run may meet others for free.
  const forced = new Set(needs.flatMap(({ runs }) => (runs.length === 1 ? runs : [])));
  const rest = needs
    .filter(({ runs }) => !runs.some((run) => forced.has(run)))
    .map(({ runs }) => ({ runs, weight: 1 }));
  const chosen = new Set([...forced, ...orderByGain(rest, costOf)]);
  // An early choice may have become needless through later ones.
  for (const run of [...chosen].toSorted((one, other) => costOf(other) - costOf(one))) {
    chosen.delete(run);
    const isNeeded = needs.some(
      ({ runs }) => runs.includes(run) && !runs.some((other) => chosen.has(other)),
    );
    if (isNeeded) chosen.add(run);
  }
  return [...chosen];
}

/** Takes the run that meets the most weight for its cost, again and again, until no run meets a new need. */
export function orderByGain<Run>(
  needs: readonly Need<Run>[],
  costOf: (run: Run) => number,
): readonly Run[] {
  const order: Run[] = [];
  let open = needs.filter(({ runs }) => runs.length > 0);
  while (open.length > 0) {
    const best = findBest(open, costOf);
    order.push(best);
    open = open.filter(({ runs }) => !runs.includes(best));
  }
  return order;
}

function findBest<Run>(open: readonly Need<Run>[], costOf: (run: Run) => number): Run {
  const gains = new Map<Run, number>();
  for (const { runs, weight } of open)
    for (const run of runs) gains.set(run, (gains.get(run) ?? 0) + weight / costOf(run));
  const [best] = [...gains].reduce((one, other) => (other[1] > one[1] ? other : one));
  return best;
}

/** Divides the runs into parts of about the same cost, by giving each, longest first, to the part that has the least. */
export function divideByCost<Run>(
  runs: readonly Run[],
  count: number,
  costOf: (run: Run) => number,
): readonly (readonly Run[])[] {
  const parts = Array.from({ length: count }, () => ({ runs: [] as Run[], cost: 0 }));
  for (const run of runs.toSorted((one, other) => costOf(other) - costOf(one))) {
    const least = parts.reduce((one, other) => (other.cost < one.cost ? other : one));
    least.runs.push(run);
    least.cost += costOf(run);
  }
  return parts.map((part) => part.runs);
}
