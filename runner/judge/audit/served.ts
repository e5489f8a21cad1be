// Asks the fixture when the system has served, and waits until it is clear whether the page has caused an outage.
import { setTimeout as pause } from 'node:timers/promises';
import { type Recording, runRecorder } from './audit.ts';
import { effectMs, findLongestOutage, type Intervention, type Outage } from './outage.ts';

/** A failover, or the restart of one node, takes less than this. */
const longestOutageMs = 15_000;
const pollIntervalMs = 1_000;

export interface NamedOutage extends Outage {
  /** The fixture's word for what was lost, such as `writes` or `majority`. */
  readonly what: string;
}

/** Resolves to the outages that were too long, or to the reason why that is not known. */
export async function findOutages(
  recording: Recording,
  interventions: readonly Intervention[],
  wallClockMs: () => number,
): Promise<readonly NamedOutage[] | string> {
  const deadline = performance.now() + 2 * longestOutageMs;
  const changedAt = interventions.at(-1)?.endedAt ?? 0;
  for (;;) {
    const askedAt = wallClockMs();
    const answer = await runRecorder(recording);
    if ('problem' in answer) return answer.problem;
    const timesByName = parseTimes(answer.stdout);
    if (typeof timesByName === 'string') return timesByName;
    if (timesByName.size === 0)
      return 'The command in `served` printed no time, so it is not known whether the page caused an outage';
    const outages = [...timesByName].flatMap(([what, times]) => {
      const outage = findLongestOutage(times, interventions, askedAt);
      return outage === undefined ? [] : [{ ...outage, what }];
    });
    const tooLong = outages.filter(({ durationMs }) => durationMs > longestOutageMs);
    const isOpen =
      outages.some(({ isOngoing }) => isOngoing) || awaitsEffect(timesByName, changedAt, askedAt);
    if (tooLong.length > 0 || !isOpen || performance.now() > deadline) return tooLong;
    await pause(pollIntervalMs);
  }
}

/** The page may have ended so soon after its last change that nothing has been served since. */
function awaitsEffect(
  timesByName: ReadonlyMap<string, readonly number[]>,
  changedAt: number,
  now: number,
): boolean {
  const isServedSince = (times: readonly number[]) => times.some((time) => time > changedAt);
  return now - changedAt < effectMs && ![...timesByName.values()].every(isServedSince);
}

/** Each line has a word and a time in Unix milliseconds, such as `writes 1798761600123`. */
function parseTimes(text: string): ReadonlyMap<string, readonly number[]> | string {
  const timesByName = new Map<string, number[]>();
  for (const line of text.split(/\r?\n/).filter((each) => each.trim() !== '')) {
    const [, name, time] = /^\s*([\w-]+)\s+(\d{13})\s*$/.exec(line) ?? [];
    if (name === undefined)
      return `Unexpected line \`${line.slice(0, 80)}\` from the command in \`served\`, expected a word and a time in Unix milliseconds`;
    const times = timesByName.get(name) ?? [];
    times.push(Number(time));
    timesByName.set(name, times);
  }
  return timesByName;
}
