// Findings from the cluster's own view: mostly the effects of what the other findings explain.
import type { Facts, NodeFacts } from '../facts.ts';
import { duration, type Finding, finding, list } from './finding.ts';
import { isInMaintenance, isSettling, missedBy, startedAt } from './situation.ts';

/** Above what a busy replica has for a moment. */
const lagSeconds = 5;
/** The cluster tries a failed move again within this time if it is still needed. */
const retriedMs = 5 * 60_000;
/** A rebalance goes on with its other moves for about this long after one has failed. */
const lastMovesMs = 60_000;

/** Finds what is wrong with the cluster as a whole. `explained` has the nodes with a finding that says why they are missing. */
export function clusterFindings(facts: Facts, explained: ReadonlySet<string>): readonly Finding[] {
  return [
    ...majority(facts),
    ...facts.nodes.flatMap((node) => (explained.has(node.id) ? [] : missing(node, facts))),
    ...copies(facts),
    ...lag(facts, explained),
    ...rebalance(facts),
  ];
}

function majority({ nodes }: Facts): readonly Finding[] {
  const members = nodes.filter(({ api }) => api.health?.initialized && api.partition !== null);
  if (members.length === 0) return [];
  const command = 'engram-ops partition status';
  const leading = members.filter(({ api }) => api.partition?.majority);
  if (leading.length === 0) {
    const evidence = members.slice(0, 5).map(({ id, api }) => {
      const voters = api.partition?.voters ?? [];
      const gone = voters.filter(({ state }) => state !== 'alive').map((voter) => voter.id);
      return `${id} reaches ${voters.length - gone.length} of ${voters.length} nodes, and misses ${list(gone)}`;
    });
    return [finding('majority-lost', 'critical', null, { evidence, command })];
  }
  const spaces = Math.min(
    ...leading.map(({ api }) => api.metrics['engram_cluster_spaces_without_quorum'] ?? 0),
  );
  if (spaces === 0) return [];
  return [
    finding('space-without-quorum', 'critical', null, {
      evidence: [
        `Spaces that have lost half of their copies or more, and refuse writes: ${spaces}`,
      ],
      command: 'engram-ops replication status',
    }),
  ];
}

function missing(node: NodeFacts, facts: Facts): readonly Finding[] {
  // A suspicion is part of everyday life, and a node with trouble of its own misses everyone.
  const by = missedBy(node, facts).filter((id) => {
    const { partition } = facts.nodes.find((other) => other.id === id)?.api ?? {};
    const state = partition?.voters.find((voter) => voter.id === node.id)?.state;
    return partition?.majority && state !== 'suspect';
  });
  if (by.length === 0 || isInMaintenance(node, facts)) return [];
  const missed = `It is a member, but cannot be reached by ${list(by)}`;
  return [
    finding('node-missing', 'critical', node, {
      evidence: [missed],
      command: 'engram-ops partition status',
    }),
  ];
}

function copies(facts: Facts): readonly Finding[] {
  const { missingCopies, differing } = facts.cluster;
  const lost = (missingCopies ?? []).filter(({ node: id, reason }) => {
    const node = facts.nodes.find((other) => other.id === id);
    if (reason === 'lagging') return false;
    if (node === undefined) return true;
    return !isInMaintenance(node, facts) && (node.api.health === null || !isSettling(node, facts));
  });
  const found: Finding[] = [];
  if (lost.length > 0) {
    const holders = lost.flatMap(({ node }) => node ?? []);
    const evidence = [
      `Too few copies of ${list(lost.map(({ space }) => space))}`,
      holders.length > 0
        ? `Out of reach: those on ${list(holders)}`
        : 'There are too few nodes for them',
    ];
    const command = 'engram-ops replication status';
    found.push(
      finding('copies-missing', 'warning', null, {
        evidence,
        command,
        details: { hosts: [...new Set(holders)] },
      }),
    );
  }
  if (differing.length > 0) {
    const evidence = [
      `Copies of ${list(differing)} have applied the same writes, and hold different content`,
    ];
    const command = 'engram-ops divergence list';
    found.push(finding('copies-differ', 'critical', null, { evidence, command }));
  }
  return found;
}

function lag(facts: Facts, explained: ReadonlySet<string>): readonly Finding[] {
  return facts.nodes.flatMap((node) => {
    const late = facts.cluster.lag.filter(
      (one) => one.node === node.id && one.seconds > lagSeconds,
    );
    if (late.length === 0 || explained.has(node.id) || isSettling(node, facts)) return [];
    const most = duration(Math.max(...late.map(({ seconds }) => seconds)) * 1_000);
    return [
      finding('replication-lag', 'warning', node, {
        evidence: [
          `Its copies of ${list(late.map(({ space }) => space))} are up to ${most} behind`,
        ],
        command: 'engram-ops replication lag',
      }),
    ];
  });
}

function rebalance(facts: Facts): readonly Finding[] {
  const { state, moves = [], finishedAt } = facts.cluster.rebalance ?? {};
  const details = (text: string, shown: typeof moves) => ({
    evidence: [
      `${text}: ${shown.length}`,
      ...shown.slice(0, 3).map(({ space, from, to }) => `${space} from ${from} to ${to}`),
    ],
    command: 'engram-ops rebalance status',
  });
  if (state === 'in_progress')
    return [finding('rebalance-in-progress', 'notice', null, details('Open moves', moves))];
  if (state === 'stuck') {
    const stuck = details('Moves that make no progress', moves);
    return [finding('rebalance-stuck', 'warning', null, stuck)];
  }
  if (state !== 'failed' || facts.at - (finishedAt ?? facts.at) > retriedMs) return [];
  // A move to a node that is then drained or restarted is given up.
  const wasAway = (node: NodeFacts): boolean =>
    isSettling(node, facts) ||
    (startedAt(node, facts) ?? 0) > (finishedAt ?? facts.at) - lastMovesMs;
  const failed = moves.filter(
    ({ to }) => !facts.nodes.some((node) => node.id === to && wasAway(node)),
  );
  if (failed.length === 0) return [];
  return [finding('rebalance-stuck', 'warning', null, details('Moves that have failed', failed))];
}
