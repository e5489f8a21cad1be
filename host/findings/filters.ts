// Findings about the rules of a packet filter that stop the service's packets.
import { type Block, describeRule } from '../network/blocks.ts';
import { createFinding, type Finding } from './finding.ts';
import { formatCommand } from './format.ts';
import { listGroups } from './groups.ts';
import type { Pair } from './links.ts';
import { describeLosses, loses } from './losses.ts';
import type { HostView } from './view.ts';

type Stop = { readonly host: HostView; readonly block: Block; readonly pair: Pair };

/** Returns the rules at both ends that stop, or may stop, the very packets that went missing. */
export function listStops(pair: Pair): readonly Stop[] {
  const listAt = (host: HostView, other: HostView, requests: 'in' | 'out') =>
    (host.network?.blocks ?? [])
      .filter((block) => block.peer === other.id && isAboutLoss(block, pair))
      .filter(({ kind, packet }) => (packet.direction === requests) === (kind !== 'reply'))
      .map((block) => ({ host, block, pair }));
  return [...listAt(pair.to, pair.from, 'in'), ...listAt(pair.from, pair.to, 'out')];
}

function isAboutLoss({ kind, packet }: Block, pair: Pair): boolean {
  const port = kind === 'reply' ? packet.sport : packet.dport;
  return loses(pair, packet.protocol) && (packet.protocol === 'udp' || port === pair.link.port);
}

/** Returns one finding for each host: the rule that cuts the most links. */
export function reportFilters(ruled: readonly Pair[]): readonly Finding[] {
  const stops = ruled.flatMap(listStops).filter(({ block }) => block.isCertain);
  return listGroups(stops, ({ host }) => host.id).map((own) => {
    const [worst = own] = listGroups(own, ({ block }) => describeRule(block)).toSorted(
      (a, b) => b.length - a.length,
    );
    const [{ host, block }] = worst;
    const pairs = worst.map(({ pair }) => pair);
    const lines = [...describeLosses(host, pairs, 'udp'), ...describeLosses(host, pairs, 'tcp')];
    const affects = [...new Set(own.flatMap((one) => one.block.peer ?? []))];
    return reportRule(host, block, lines, affects);
  });
}

export function reportRule(
  host: HostView,
  block: Block,
  lines: readonly string[],
  affects: readonly string[] = [],
): Finding {
  const { tool, table, chain, rule } = block;
  const words = tool === 'nft' ? ['list', 'chain', ...table.split(' ')] : ['-t', table, '-S'];
  return createFinding('packet-filter', 'critical', host, {
    object: { kind: 'rule', name: describeRule(block) },
    evidence: [...lines, `Rule: ${rule}`],
    command: formatCommand(host, 'sudo', tool, ...words, chain),
    affects,
  });
}
