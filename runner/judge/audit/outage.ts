// Finds an outage that a change of the page has caused, from the times at which the system served. Pure.

/** Something that was done to the system while the page ran. Times are Unix milliseconds. */
export interface Intervention {
  /** The step of the page. Absent if the test itself acted, as a stand-in or to prove an undo. */
  readonly step?: string;
  readonly startedAt: number;
  readonly endedAt: number;
}

export interface Outage {
  readonly step: string;
  readonly durationMs: number;
  /** The system has not served since. */
  readonly isOngoing: boolean;
}

/** A system that has served so shortly before a change was working when the change began. */
const workingMs = 3_000;
/** Peers notice a lost node, and a new setting takes effect, some seconds after the command has ended. */
export const effectMs = 5_000;

/** Returns the longest pause in `servedAt` that began with a change of the page, in a system that worked until then. */
export function findLongestOutage(
  servedAt: readonly number[],
  interventions: readonly Intervention[],
  now: number,
): Outage | undefined {
  const times = servedAt.toSorted((left, right) => left - right);
  let longest: Outage | undefined;
  for (const [index, lastServed] of times.entries()) {
    const nextServed = times[index + 1];
    const durationMs = (nextServed ?? now) - lastServed;
    if (durationMs <= (longest?.durationMs ?? workingMs)) continue;
    const step = findCulprit(lastServed, times, interventions);
    if (step !== undefined) longest = { step, durationMs, isOngoing: nextServed === undefined };
  }
  return longest;
}

function findCulprit(
  lastServed: number,
  times: readonly number[],
  interventions: readonly Intervention[],
): string | undefined {
  const nearby = interventions.filter(
    ({ startedAt, endedAt }) =>
      startedAt - workingMs <= lastServed && lastServed <= endedAt + effectMs,
  );
  // If the test acted at about the same time, the page gets the benefit of the doubt.
  if (nearby.some(({ step }) => step === undefined)) return undefined;
  const wasWorking = ({ startedAt }: Intervention): boolean =>
    times.some((time) => startedAt - workingMs <= time && time <= startedAt);
  return nearby.findLast(wasWorking)?.step;
}
