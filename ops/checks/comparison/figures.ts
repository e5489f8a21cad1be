// The figures by which nodes and clients are compared. Pure functions.
import type { Look, Reading } from '../condition/look.ts';
import { listLabel, sumMetric, sumUp } from '../condition/metrics.ts';
import { countOperations, durations, objectives, sumGrowth } from '../condition/rates.ts';
import { limits, toWord } from '../condition/symptom.ts';
import type { HostLoad } from './hosts.ts';

/** Counts are those of the period; null is "not known". */
export type NodeFigures = {
  readonly node: string;
  /** The upper edge of the bucket. */
  readonly read_p99_ms: number | null;
  readonly write_p99_ms: number | null;
  /** Operations over their objective. */
  readonly late_pct: number | null;
  readonly sync_ms: number | null;
  /** The median time of our own requests, which includes waits that the node cannot see. */
  readonly answer_ms: number | null;
  readonly shed: number;
  /** Requests over a rate limit, of the node or of their key. */
  readonly limited: number;
  readonly cpu_pct: number;
  readonly memory_mib: number;
  readonly retransmitted: number | null;
  readonly retransmitted_pct: number | null;
  readonly host: HostLoad | null;
};

/** Of the last minute, on all nodes. */
export type ClientFigures = {
  /** The id of its key, or its address. */
  readonly client: string;
  /** Of its key; null without one. */
  readonly name: string | null;
  readonly address: string;
  readonly requests: number;
  /** The mean of its shares of the requests and of their time, because one request may cost as much as thousands. */
  readonly load_pct: number;
};

/** Scrapes and an operator's commands stay below this, in a minute on one node. */
const pollsMax = 600;

export function measureNode(
  looks: readonly Look[],
  { node, metrics }: Reading,
  host: HostLoad | null,
): NodeFigures {
  const grow = (name: string) => sumGrowth(looks, (one) => sumMetric(one, name), node);
  const count = (kind: keyof typeof objectives, seconds?: number) =>
    sumGrowth(looks, countOperations(kind, seconds), node);
  const divide = (part: number, whole: number) => (whole > 0 ? Math.round(part / whole) : null);
  const edges = listLabel(metrics, `${durations}_bucket`, 'le').map(Number).filter(Number.isFinite);
  const findQuantile = (kind: keyof typeof objectives): number | null => {
    const allowed = (1 - limits.quantile) * count(kind);
    const edge = edges.find((one) => count(kind, one) <= allowed) ?? edges.at(-1);
    return allowed > 0 && edge !== undefined ? 1_000 * edge : null;
  };
  const late =
    count('reads', objectives.reads.seconds) + count('writes', objectives.writes.seconds);
  const sent = grow('engram_tcp_sent_segments_total');
  const segments =
    sent > 0
      ? { sent, retransmitted: grow('engram_tcp_retransmitted_segments_total') }
      : host?.segments;
  const seconds = (looks.at(-1)?.at ?? 0) - (looks[0]?.at ?? 0);
  const syncs = 'engram_wal_sync_duration_seconds';
  return {
    node,
    read_p99_ms: findQuantile('reads'),
    write_p99_ms: findQuantile('writes'),
    late_pct: divide(100 * late, count('reads') + count('writes')),
    sync_ms: divide(1_000 * grow(`${syncs}_sum`), grow(`${syncs}_count`)),
    answer_ms: timeAnswers(looks, node),
    shed: grow('engram_shed_requests_total'),
    limited: grow('engram_rate_limited_requests_total'),
    cpu_pct: divide(100 * grow('process_cpu_seconds_total'), seconds) ?? 0,
    memory_mib: Math.round(sumMetric(metrics, 'process_resident_memory_bytes') / 2 ** 20),
    retransmitted: segments?.retransmitted ?? null,
    retransmitted_pct: segments ? divide(100 * segments.retransmitted, segments.sent) : null,
    host,
  };
}

function timeAnswers(looks: readonly Look[], node: string): number | null {
  const times = looks
    .flatMap(({ readings }) => readings.filter((one) => one.node === node))
    .map(({ between: [asked, answered] }) => Math.round(1_000 * (answered - asked)))
    .sort((a, b) => a - b);
  return times[Math.floor(times.length / 2)] ?? null;
}

/** The heaviest first. */
export function measureClients(readings: readonly Reading[]): readonly ClientFigures[] {
  const rows = readings
    .flatMap(({ recent }) => recent?.clients ?? [])
    .map((row) =>
      row.other_requests > pollsMax ? { ...row, requests: row.requests + row.other_requests } : row,
    )
    .filter(({ requests }) => requests > 0);
  const byClient = new Map(rows.map((row) => [row.key_id ?? row.address, row]));
  const sum = (some: typeof rows, field: 'requests' | 'duration_ms') =>
    sumUp(some.map((row) => row[field]));
  return [...byClient]
    .map(([client, { key_id, name, address }]) => {
      const own = rows.filter((row) => (row.key_id ?? row.address) === client);
      const byCount = sum(own, 'requests') / sum(rows, 'requests');
      const byTime = sum(own, 'duration_ms') / sum(rows, 'duration_ms') || byCount;
      return {
        client: toWord(client),
        name: key_id === null ? null : toWord(name),
        address: toWord(address),
        requests: sum(own, 'requests'),
        load_pct: Math.floor(50 * (byCount + byTime)),
      };
    })
    .sort((a, b) => b.load_pct - a.load_pct);
}
