// Findings about the traffic between the hosts: each broken link gets one cause.
import { describeRule } from '../network/blocks.ts';
import { listStops, reportFilters } from './filters.ts';
import { createFinding, type Finding } from './finding.ts';
import { checkMtu, checkShaping, findSmallerMtu, isThrottled } from './interfaces.ts';
import { assignBlame, listOtherEnds, listPairs, type Pair } from './links.ts';
import { describeLosses, loses, type Protocol } from './losses.ts';
import { describeDetour, hasStaleNeighbour, reportNeighbour, reportRoutes } from './routes.ts';
import type { HostView } from './view.ts';

export type TrafficTerms<Host> = {
  /** Whether something else than the network keeps packets from a host. */
  readonly isExcused: (host: Host) => boolean;
  /** Returns a command that tries a link as it was tried. */
  readonly showProbe: (pair: Pair<Host>, protocol: Protocol) => string;
  /** The hosts that the service itself reports as falling behind. */
  readonly lagging?: readonly string[];
  /** Finds a rule that stops other packets than those that were tried. */
  readonly findOtherRule?: (host: Host) => Finding | undefined;
};

const crashLoopMs = 60_000;

export function checkTraffic<Host extends HostView>(
  hosts: readonly Host[],
  { isExcused, showProbe, lagging = [], findOtherRule }: TrafficTerms<Host>,
): readonly Finding[] {
  const isThere = (host: Host) => !isExcused(host) && !isCrashLooping(host);
  const all = listPairs(hosts).filter(({ to }) => isThere(to));
  let open = all.filter((pair) => isUnrouted(pair) || loses(pair, 'tcp') || loses(pair, 'udp'));
  // A cause on one host also loses the answers to the other, so it explains both directions.
  const explain = (isCause: (pair: Pair) => boolean): readonly Pair[] => {
    const causes = all.filter((pair) => isCause(pair) && open.some((one) => isSamePair(one, pair)));
    open = open.filter((one) => !causes.some((pair) => isSamePair(one, pair)));
    return causes;
  };
  const unrouted = explain(isUnrouted);
  const ruled = explain((pair) => listStops(pair).some(({ block }) => block.isCertain));
  const detours = explain((pair) => pair.link.tcp === 'blocked' && describeDetour(pair) !== null);
  const stale = explain((pair) => pair.link.tcp === 'blocked' && hasStaleNeighbour(pair));
  const throttled = explain(isThrottled);
  const oversized = explain((pair) => findSmallerMtu(pair, hosts) !== undefined);
  const filters = reportFilters(ruled);
  const unfiltered = hosts.filter(({ id }) => !filters.some(({ node }) => node === id));
  return [
    ...reportRoutes([...unrouted, ...detours]),
    ...filters,
    ...unfiltered.filter(isThere).flatMap((host) => findOtherRule?.(host) ?? []),
    ...keepOnePerHostPair(stale).map(reportNeighbour),
    ...[...assignBlame(open)].flatMap(([host, pairs]) => reportBlocked(host, pairs, showProbe)),
    ...checkShaping(hosts, throttled, lagging),
    ...checkMtu(hosts, oversized),
  ];
}

/** A routing rule for the service's ports may lead where other packets cannot go. */
function isUnrouted({ link }: Pair): boolean {
  return link.noRoute !== null && (link.tcp === 'blocked' || link.tcp === null);
}

function isSamePair(one: Pair, { from, to }: Pair): boolean {
  return [one.from, one.to].every((end) => end === from || end === to);
}

/** A host with several ports has a link for each. */
function keepOnePerHostPair(pairs: readonly Pair[]): readonly Pair[] {
  return pairs.filter(
    (pair) => pair === pairs.find(({ from, to }) => from === pair.from && to === pair.to),
  );
}

/** It may have died between its answer to one host and the attempt of the next. */
function isCrashLooping({ service }: HostView): boolean {
  const recent = (service?.exits ?? []).filter(({ agoMs }) => agoMs < crashLoopMs);
  return recent.filter(({ crashed }) => crashed).length >= 2;
}

/** Reports the packets that are lost for no reason that either host shows. */
function reportBlocked<Host extends HostView>(
  host: Host,
  pairs: readonly Pair<Host>[],
  showProbe: TrafficTerms<Host>['showProbe'],
): readonly Finding[] {
  const [possible] = pairs.flatMap(listStops);
  const aboutRules = possible
    ? `Cannot tell whether this rule on ${possible.host.id} stops them: ${describeRule(possible.block)}`
    : host.network?.blocks && 'No rule on this host drops these packets';
  return (['udp', 'tcp'] as const).flatMap((protocol) => {
    const first = pairs.find((pair) => loses(pair, protocol));
    if (first === undefined) return [];
    return createFinding(`${protocol}-blocked` as const, 'critical', host, {
      evidence: [...describeLosses(host, pairs, protocol), aboutRules],
      command: showProbe(first, protocol),
      affects: listOtherEnds(host, pairs),
    });
  });
}
