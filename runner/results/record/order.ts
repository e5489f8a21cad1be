// Says which of two runs is the later one, also if a clock was set back between them. Pure.

interface Ordered {
  readonly startedAt: string;
  readonly orderedAt?: string | undefined;
}

/** Returns a positive number if `one` has run after `other`. */
export function compareRuns(one: Ordered, other: Ordered): number {
  return readOrder(one) - readOrder(other);
}

/** A run that has just ended is later than all that were known by then, whatever their clocks have said. */
export function orderAfter<Run extends Ordered>(run: Run, known: readonly Ordered[]): Run {
  const others = known.filter(({ startedAt }) => startedAt !== run.startedAt);
  const newest = Math.max(...others.map(readOrder));
  return newest < readOrder(run) ? run : { ...run, orderedAt: new Date(newest + 1).toISOString() };
}

function readOrder({ startedAt, orderedAt = startedAt }: Ordered): number {
  return Date.parse(orderedAt);
}
