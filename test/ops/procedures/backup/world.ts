// Observations of a cluster of three nodes with one backup, which each test changes in one respect.
import { Failure } from '../../../../ops/cli/failure.ts';
import type {
  BackupAnswer,
  ChosenSnapshot,
  Hosts,
  NodeData,
  NodeOutcome,
  Restore,
  RestoreRequest,
  WriteCount,
} from '../../../../ops/procedures/backup/state.ts';
import type { Past } from '../../../../ops/procedures/rules.ts';

export const targetMs = Date.UTC(2026, 0, 5, 10);
export const moment = '2026-01-05T10:00:00.000Z';
export const nodes = ['db-a', 'db-b', 'db-c'];
export const request: RestoreRequest = { source: 'file:///b', targetMs, without: ['none'] };

export const unmarked: Past = { isBegun: false, isMarked: false };
export const interrupted: Past = {
  isBegun: true,
  isMarked: true,
  begunAs: `restore to ${targetMs / 1_000}`,
};
export const otherInterrupted: Past = { ...interrupted, begunAs: 'restore to 1767600000' };

export function makeNode(node: string, more: Partial<NodeData> = {}): NodeData {
  return {
    node,
    isRunning: true,
    clusterId: 'c1',
    epoch: 0,
    history: '0',
    hasStarted: true,
    isSwapping: false,
    restores: [],
    reverted: [],
    ...more,
  };
}

export const empty = { clusterId: undefined, hasStarted: false, isRunning: false };
export const fresh = { hasStarted: false, isRunning: false };

export function makeRestore(more: Partial<Restore> = {}): Restore {
  const about = { snapshot: 'snap_1', nodes, previousEpoch: 0, earlierData: 'kept' } as const;
  return { epoch: 1, momentMs: targetMs, ...about, ...more };
}

/** The data of a node that comes from these restores, the last one first. */
export function restoredBy(last = makeRestore(), ...earlier: readonly Restore[]) {
  return { epoch: last.epoch, history: `${last.epoch}-ab`, restores: [last, ...earlier] };
}

export function makeNodes(...each: readonly Partial<NodeData>[]): readonly NodeData[] {
  return nodes.map((node, at) => makeNode(node, each.length === 1 ? each[0] : each[at]));
}

export function makeHosts(hosts = makeNodes()): Hosts {
  return { nowMs: targetMs + 60_000, members: nodes, hosts, unreachable: [], runningLeftOut: [] };
}

export function makeBackup(
  chosen: Partial<ChosenSnapshot> = {},
  more: Partial<BackupAnswer> = {},
): BackupAnswer {
  return {
    chosen: {
      snapshot: 'snap_1',
      cutMs: targetMs - 3_600_000,
      clusterId: 'c1',
      epoch: 0,
      isPresent: true,
      nodes,
      holders: chosen.nodes ?? nodes,
      missingNodes: [],
      reachMs: targetMs,
      areLogsBroken: false,
      problem: undefined,
      ...chosen,
    },
    passedOver: [],
    faults: [],
    highestEpoch: 0,
    ...more,
  };
}

export function countOn(node: string, writes: number, group = 'shop'): WriteCount {
  return { node, groups: writes === 0 ? [] : [{ group, writes, firstAt: 'A', lastAt: 'B' }] };
}

export const countAll = (writes: number) => nodes.map((node) => countOn(node, writes));

export function measure(hosts: readonly NodeData[]): readonly NodeOutcome[] {
  return hosts.map((data) => ({ node: data.node, runsIn: data.history, data }));
}

/** The refusal as a terminal shows it, without its indentation. */
export function refusalOf(plan: () => unknown): string {
  try {
    plan();
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    return [error.message, ...error.details, `hint: ${error.hint}`].join('\n');
  }
  throw new Error('Expected a refusal');
}
