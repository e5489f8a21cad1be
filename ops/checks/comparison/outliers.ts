// Which node or client stands out from the others. Pure functions.
import type { ClientFigures, NodeFigures } from './figures.ts';

export type Outlier = {
  readonly kind: 'node' | 'client';
  readonly name: string;
  readonly why: string;
};

type Measure = {
  readonly read: (node: NodeFigures) => number | null | undefined;
  /** Below this it explains nothing, however the others are. */
  readonly least: number;
  readonly describe: (value: number, node: NodeFigures) => string;
};

/** How many times the next node's figure it takes. */
const factor = 2.5;
/** Of the time, running or waiting for a CPU: below this, a node's requests are not what makes it slow. */
const busyPct = 50;
const connectionsMin = 200;

function measureWait(
  field: `${'cpu' | 'memory' | 'disk'}_wait_pct` | 'throttled_pct',
  words: string,
): Measure {
  return {
    read: ({ host }) => host?.[field],
    least: 25,
    describe: (value) => `its service ${words} ${value}% of the time`,
  };
}

/** What a host does to its node. */
const causes: readonly Measure[] = [
  {
    // Its peers retransmit to it too. A busy one may do so as often, and an idle one with the same share, but not both.
    read: ({ retransmitted: count, retransmitted_pct: share }) =>
      count === null || share === null ? null : count * (share < 2 ? 0 : share),
    least: 60,
    describe: (_, node) =>
      `it loses packets: it retransmitted ${node.retransmitted} TCP segments, ${node.retransmitted_pct}% of all`,
  },
  measureWait('throttled_pct', 'is throttled'),
  measureWait('memory_wait_pct', 'waits for memory'),
  {
    // A host may have CPUs to spare.
    read: ({ host }) => ((host?.cpu_wait_pct ?? 100) < 10 ? 0 : host?.busiest_unit?.cpu_pct),
    least: 30,
    describe: (value, { host }) => `${host?.busiest_unit?.name} uses ${value}% of a CPU there`,
  },
];

/** What a client can do to a node as well: a busy process even sees the end of a sync late. */
const effects: readonly Measure[] = [
  {
    read: (node) => node.sync_ms,
    least: 50,
    describe: (ms) => `a write to its log takes ${ms} ms`,
  },
  measureWait('disk_wait_pct', 'waits for the disk'),
  measureWait('cpu_wait_pct', 'waits for a CPU'),
  {
    read: (node) => node.late_pct,
    least: 50,
    describe: (share) => `${share}% of its operations are late`,
  },
  {
    read: (node) => node.answer_ms,
    least: 30,
    describe: (ms) => `it takes ${ms} ms to answer, so it lacks CPU time or its link is slow`,
  },
  { read: (node) => node.cpu_pct, least: 70, describe: (share) => `it uses ${share}% of a CPU` },
  { read: (node) => node.memory_mib, least: 1_024, describe: (size) => `it uses ${size} MiB` },
];

/** The likeliest cause first. */
export function findOutliers(
  nodes: readonly NodeFigures[],
  clients: readonly ClientFigures[],
): readonly Outlier[] {
  const compare = ({ read, least, describe }: Measure): readonly Outlier[] => {
    const [worst, next] = nodes
      .flatMap((node) => [read(node) ?? []].flat().map((value) => ({ node, value })))
      .sort((a, b) => b.value - a.value);
    if (!worst || !next || worst.value < Math.max(least, factor * next.value)) return [];
    return [{ kind: 'node', name: worst.node.node, why: describe(worst.value, worst.node) }];
  };
  return [
    ...causes.flatMap(compare),
    ...findHeavyClient(nodes, clients),
    ...findConnectedClient(nodes),
    ...effects.flatMap(compare),
  ];
}

function findHeavyClient(
  nodes: readonly NodeFigures[],
  [first, next]: readonly ClientFigures[],
): readonly Outlier[] {
  const isBusy = nodes.some(
    ({ shed, cpu_pct: cpu, host }) =>
      shed > 0 || cpu + Math.min(host?.cpu_wait_pct ?? 0, 3 * cpu) >= busyPct,
  );
  if (!isBusy || !first || !next || first.load_pct < Math.max(50, 2 * next.load_pct)) return [];
  const why = `${first.name ?? 'it'} causes ${first.load_pct}% of the load, from ${first.address}`;
  return [{ kind: 'client', name: first.client, why }];
}

function findConnectedClient(nodes: readonly NodeFigures[]): readonly Outlier[] {
  return nodes.flatMap(({ node, host }): readonly Outlier[] => {
    const { address = '', connections = 0 } = host?.most_connected ?? {};
    if (host === null || connections < Math.max(connectionsMin, 0.7 * host.connections)) return [];
    const why = `it has ${connections} of the ${host.connections} connections to ${node}`;
    return [{ kind: 'client', name: address, why }];
  });
}

export function describeOutlier({ kind, name, why }: Outlier): string {
  return `Stands out: ${kind === 'client' ? 'the client ' : ''}${name} (${why})`;
}
