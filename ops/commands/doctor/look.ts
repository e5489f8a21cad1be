// How long `doctor` looks, and when `--first` looks again before it names the one thing to fix.
import { waitUntil } from '../../cli/wait.ts';
import { passingCodes } from './codes.ts';
import { type Facts, tooLate } from './facts.ts';
import { currentFailure } from './findings/situation.ts';
import type { DoctorReport } from './report.ts';

const firstLookMs = 9_000;
const longLookMs = 30_000;
const passingMs = 30_000;
/** A service that has not been started again by then is left to a person. The shipped unit waits 5 s. */
const retryMs = 15_000;
const slowHost = `A host is slow to answer; looking again for up to ${longLookMs / 1_000} s`;

type Seen = { readonly facts: Facts; readonly report: DoctorReport };

/** Looks once, unless that finds nothing while a slow host has cut checks off. */
export async function lookBriefly<Own extends Seen>(
  look: (deadlineMs: number) => Promise<Own>,
  say: (line: string) => void,
): Promise<Own> {
  const seen = await look(firstLookMs);
  if (!seen.report.ok || !isCutShort(seen.facts)) return seen;
  say(slowHost);
  return await look(longLookMs);
}

/** Looks longer if a slow host has cut checks off, and again while the likeliest finding often passes by itself. */
export async function lookUntilSure<Own extends Seen>(
  look: (deadlineMs: number) => Promise<Own>,
  say: (line: string) => void,
): Promise<Own> {
  let deadlineMs = firstLookMs;
  const lookWhole = async (): Promise<Own> => {
    const seen = await look(deadlineMs);
    if (deadlineMs === longLookMs || !isCutShort(seen.facts)) return seen;
    deadlineMs = longLookMs;
    say(slowHost);
    return await look(deadlineMs);
  };
  let seen = await lookWhole();
  const { facts: atFirst } = seen;
  const mayPass = (): boolean => isPassing(seen) || awaitsNextStart(seen, atFirst);
  if (!mayPass()) return seen;
  say(
    `A node may still be starting or catching up; looking again for up to ${passingMs / 1_000} s`,
  );
  const isOver = async (): Promise<boolean> => {
    const before = seen;
    seen = await lookWhole();
    return !mayPass() || isBlockedAgain(before, seen);
  };
  await waitUntil(isOver, { timeoutMs: passingMs, intervalMs: 1_000 });
  return seen;
}

function isPassing({ report: { findings } }: Seen): boolean {
  return findings[0] !== undefined && passingCodes.includes(findings[0].code);
}

/** If a start was refused before the first look, and that look found no cause, the cause may be gone. The next start tells. */
function awaitsNextStart({ facts, report: { findings } }: Seen, atFirst: Facts): boolean {
  const [first] = findings;
  const node = facts.nodes.find(({ id }) => id === first?.node);
  const failure = node && first?.code === 'service-crashing' ? currentFailure(node) : undefined;
  if (failure === undefined || failure.crashed) return false;
  const isRetried = node?.host?.service.state === 'running' || failure.agoMs < retryMs;
  const known = atFirst.nodes.find(({ id }) => id === node?.id)?.host?.service.exits.at(-1);
  return isRetried && failure.at === known?.at;
}

/** A port seems blocked if its node ends during a look. That does not outlast the look. */
function isBlockedAgain(before: Seen, now: Seen): boolean {
  const [[first], [second]] = [before.report.findings, now.report.findings];
  const isBlocked =
    second !== undefined &&
    ['udp-blocked', 'tcp-blocked', 'pod-gossip-dropped'].includes(second.code);
  return isBlocked && first?.code === second.code && first.node === second.node;
}

/** A host that answers neither ssh nor HTTP is not slow but away, and no reason to wait. */
function isCutShort({ nodes, unchecked }: Facts): boolean {
  const away = nodes.filter(({ host, api }) => host === null && api.health === null);
  const reasons: readonly string[] = Object.values(tooLate);
  return unchecked.some(
    ({ node, why }) => reasons.includes(why) && !away.some(({ id }) => id === node),
  );
}
