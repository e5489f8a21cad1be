// What `traffic` prints. Pure functions.
import type { Comparison } from '../../checks/comparison/compare.ts';
import { describeOutlier } from '../../checks/comparison/outliers.ts';
import { table } from '../../cli/output.ts';
import type { Traffic, TrafficVerdict } from './judge.ts';

type TrafficReport = {
  readonly verdict: TrafficVerdict | null;
  readonly nodes: readonly Traffic[];
  readonly not_measured: readonly string[];
  readonly comparison: Comparison;
};

const meanings: Readonly<Record<TrafficVerdict['code'], string>> = {
  overloaded: 'nodes get more requests than they can serve',
  'rate-limited': 'nodes refuse requests above their rate limit',
  'slow-disk': 'the disk of NODE is much slower than the others',
  failing: 'operations through it fail',
  'slow-node': 'operations are slow, and it stands out from the others',
  'all-slow': 'operations are slow, and no node stands out',
};
const clientsShown = 5;

/** No line is empty: scripts read up to the first one. */
export function describeTraffic({
  verdict,
  nodes,
  not_measured: silent,
  comparison,
}: TrafficReport): string {
  const rows = nodes.map(({ node, operations, errors, refused, mean_ms, sync_ms }) => [
    node,
    ...[operations, errors, refused, mean_ms, sync_ms].map((one) => one?.toFixed(1)),
  ]);
  const unvisited = comparison.nodes.flatMap(({ node, host }) => (host ? [] : node));
  return [
    table(['NODE', 'OPERATIONS/S', 'ERRORS/S', 'REFUSED/S', 'MEAN MS', 'SYNC MS'], rows),
    ...describeNodes(comparison),
    ...describeClients(comparison),
    ...(silent.length > 0 ? [`Not measured: ${silent.join(', ')} (no answer, or restarted)`] : []),
    ...(verdict && unvisited.length > 0
      ? [`Not compared: the hosts of ${unvisited.join(', ')} (no login)`]
      : []),
    ...comparison.outliers.map(describeOutlier),
    verdict
      ? `${verdict.code}  ${verdict.node ?? 'cluster'}  ${meanings[verdict.code].replace('NODE', () => verdict.node ?? '')}`
      : 'Nothing is slow or fails',
  ].join('\n');
}

function drawTable(
  head: string,
  rows: readonly (readonly (string | number | null)[])[],
): readonly string[] {
  const cells = rows.map((row) => row.map((cell) => cell ?? undefined));
  return rows.length === 0 ? [] : [table(head.split(', '), cells)];
}

function describeNodes({ nodes }: Comparison): readonly string[] {
  const own = nodes.map((one) => [
    ...[one.node, one.read_p99_ms, one.write_p99_ms, one.late_pct, one.limited],
    ...[one.cpu_pct, one.memory_mib, one.retransmitted],
  ]);
  const hosts = nodes.flatMap(({ node, host }) => {
    if (host === null) return [];
    const waits = [host.cpu_wait_pct, host.memory_wait_pct, host.disk_wait_pct];
    const unit = host.busiest_unit && `${host.busiest_unit.name}=${host.busiest_unit.cpu_pct}%`;
    return [[node, host.throttled_pct, ...waits, host.connections, unit]];
  });
  return [
    ...drawTable(
      'NODE, READ P99 MS, WRITE P99 MS, LATE %, LIMITED, CPU %, MIB, RETRANSMITTED',
      own,
    ),
    ...drawTable(
      'HOST, THROTTLED %, CPU WAIT %, MEMORY WAIT %, DISK WAIT %, CONNECTIONS, BUSIEST OTHER UNIT',
      hosts,
    ),
  ];
}

/** Pages read these lines. */
function describeClients({ clients }: Comparison): readonly string[] {
  return clients.slice(0, clientsShown).map(({ client, name, address, requests, load_pct }) => {
    const who = name === null ? `address ${address}` : `${name}@${address}, key ${client}`;
    return `Client ${who}, sends ${load_pct}% among ${clients.length} clients: ${requests} requests in the last minute`;
  });
}
