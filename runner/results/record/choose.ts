// Chooses among the runs that could meet a list of needs. Pure.

/** Something that any one of these runs would prove. */
export type Need<Run> = ReadonlySet<Run>;

/** Takes the run that meets the most needs for its cost, again and again, until all are met. */
export function orderByGain<Run>(
  needs: readonly Need<Run>[],
  costOf: (run: Run) => number,
): readonly Run[] {
  const order: Run[] = [];
  let open = needs;
  while (open.length > 0) {
    const best = findBest(open, costOf);
    order.push(best);
    open = open.filter((runs) => !runs.has(best));
  }
  return order;
}

function findBest<Run>(open: readonly Need<Run>[], costOf: (run: Run) => number): Run {
  const gains = new Map<Run, number>();
  for (const runs of open)
    for (const run of runs) gains.set(run, (gains.get(run) ?? 0) + 1 / costOf(run));
  const [best] = [...gains].reduce((one, other) => (other[1] > one[1] ? other : one));
  return best;
}
