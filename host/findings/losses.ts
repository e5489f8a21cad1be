// Which packets a link loses, and the words for that.
import { formatList } from './format.ts';
import type { Pair } from './links.ts';
import { listLoopbackListeners } from './ports.ts';
import type { HostView } from './view.ts';

export type Protocol = 'tcp' | 'udp';

export function loses({ link, to }: Pair, protocol: Protocol): boolean {
  if (!to.accepts) return false;
  if (protocol === 'udp') return link.udp === false;
  const isLost = link.tcp === 'blocked' || link.tcp === 'small-only';
  return isLost && listLoopbackListeners(to).length === 0;
}

/** Says who does not reach the host, and whom the host does not reach. */
export function describeLosses(
  host: HostView,
  pairs: readonly Pair[],
  protocol: Protocol,
): readonly string[] {
  const lost = pairs.filter((pair) => loses(pair, protocol));
  const inward = lost.filter(({ to }) => to === host);
  const outward = lost.filter(({ from }) => from === host);
  const lines: string[] = [];
  if (inward.length > 0) {
    const senders = formatList(inward.map(({ from }) => from.id));
    lines.push(`${describePorts(inward, protocol)} does not answer ${senders}`);
  }
  if (outward.length > 0) {
    const receivers = formatList(outward.map(({ to }) => to.id));
    lines.push(`It gets no answer from ${describePorts(outward, protocol)} of ${receivers}`);
  }
  if (protocol === 'tcp' && lost.some(({ link }) => link.tcp === 'small-only'))
    lines.push('Small packets get through, and large ones are lost');
  return lines;
}

/** The ports of the first receiver stand for those of all. */
function describePorts(pairs: readonly Pair[], protocol: Protocol): string {
  const ports = pairs
    .filter(({ to }) => to === pairs[0]?.to)
    .map(({ link }) => String(protocol === 'tcp' ? link.port : link.swimPort));
  return `${protocol.toUpperCase()} ${formatList(ports)}`;
}
