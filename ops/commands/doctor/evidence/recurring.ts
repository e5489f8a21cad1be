// Trouble that comes and goes. A healthy moment is no all-clear while the trouble is due again. The functions are pure.
import {
  type Evidence,
  type Host,
  isDueAgain,
  readProperty,
  strengths,
  type Weighed,
} from '../../../../host/index.ts';
import type { Facts } from '../facts.ts';
import { duration, type Finding, finding, showLog } from '../findings/finding.ts';
import { isInMaintenance } from '../findings/situation.ts';

export function findRecurring(
  facts: Facts,
  { relapses, evidence: { leads } }: Weighed<string>,
  examined: readonly Host[],
): readonly Finding[] {
  const working = facts.nodes.filter((node) => !isInMaintenance(node, facts));
  const restarted = relapses.filter(({ node }) => working.some(({ id }) => id === node));
  if (restarted.length > 0) return restarted;
  // A node that is cut off also takes all others for dead, so the one that most nodes have lost is named.
  const [worst] = working
    .map((node) => ({ node, reports: listLosses(node.id, examined, leads) }))
    .filter(({ reports }) => reports.length > 0)
    .toSorted((left, right) => right.reports.length - left.reports.length);
  const times = worst?.reports[0];
  if (worst === undefined || times === undefined) return [];
  const period = duration(1_000 * ((times.at(-1) ?? 0) - (times[0] ?? 0)));
  const losses = times.length === 1 ? 'just now' : `${times.length} times in ${period}`;
  return [
    finding('cause-unknown', 'warning', worst.node, {
      evidence: [
        `It is a member at the moment, but it comes and goes: the others have lost it ${losses}, although it kept running`,
      ],
      command: showLog(worst.node),
      affects: working.filter((node) => node !== worst.node).map(({ id }) => id),
    }),
  ];
}

/** Returns the time of the last loss of a member that is due to be lost again, unless a job on its host is suspected. */
export function findUnexplainedLoss(
  facts: Facts,
  { relapses, leads }: Evidence,
  examined: readonly Host[],
): number | undefined {
  const lost = facts.nodes
    .filter((node) => !isInMaintenance(node, facts))
    .map(({ id }) => ({ id, times: listLosses(id, examined, leads).flat() }))
    .filter(({ times }) => times.length > 0);
  if (lost.length === 0 || relapses.length > 0 || lost.some(({ id }) => hasSuspect(id, leads)))
    return undefined;
  return Math.max(...lost.flatMap(({ times }) => times));
}

function hasSuspect(member: string, leads: Evidence['leads']): boolean {
  return leads.some(
    ({ subject, hosts, isRunning, strength }) =>
      subject === 'job' && hosts.includes(member) && isRunning && strength >= strengths.fitting,
  );
}

/** One loss is enough for this long, if a job that fits it is still running. */
const singleLossSeconds = 60;

/** For each node that keeps losing this member, returns the times at which it did since the member's last start. */
function listLosses(
  member: string,
  examined: readonly Host[],
  leads: Evidence['leads'],
): readonly (readonly number[])[] {
  const own = examined.find(({ host }) => host === member);
  if (own === undefined) return [];
  const started = Number(readProperty(own.now, 'Started'));
  return examined.flatMap(({ now, activity }) => {
    const times = activity.complaints
      .filter(({ at, text }) => at > started && reportsDeath(text, member))
      .map(({ at }) => at);
    const isFresh = times.some((at) => at > now.at - singleLossSeconds);
    return isDueAgain(times, now.at) || (isFresh && hasSuspect(member, leads)) ? [times] : [];
  });
}

function reportsDeath(line: string, member: string): boolean {
  try {
    const event = JSON.parse(line);
    return event?.message === 'member-changed' && event.member === member && event.state === 'dead';
  } catch {
    // The log also has lines of other programs, and long lines are cut.
    return false;
  }
}
