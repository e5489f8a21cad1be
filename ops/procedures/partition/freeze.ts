// The rules of `partition freeze`, which makes one side read-only and saves its data, and of `partition unfreeze`. Pure.
import { joinNames } from '../../../host/index.ts';
import { Refusal } from '../../cli/failure.ts';
import { refuseUnknownNode } from '../cluster.ts';
import { judge, type ProcedurePlan, planNothing, type Rules } from '../rules.ts';
import {
  acceptsWrites,
  describeSide,
  findRivals,
  groupSides,
  haveTwoWriters,
  listSideIds,
  type Side,
  type Standpoint,
} from './sides.ts';

export type Partition = {
  /** The nodes that answer. */
  readonly nodes: readonly Standpoint[];
  readonly silent: readonly { readonly id: string; readonly reason: string }[];
  /** ENGRAM_CLUSTER_ID. */
  readonly pinnedId: string | null;
};

/** A node's data directory, or why it cannot be copied. */
export type DataFolder = { readonly node: string } & (
  | { readonly path: string }
  | { readonly obstacle: string }
);

export type FreezeState = Partition & {
  /** Those of the named nodes that answer. */
  readonly folders: readonly DataFolder[];
  /** The operator's home directory. */
  readonly home: string;
  /** Unix seconds, for the names of the copies. No call writes over what an earlier one has saved. */
  readonly now: number;
};

export type FreezeOutcome = Partition & {
  /** The copies that exist, as `nameCopy` calls them. */
  readonly copies: readonly string[];
};

export type SaveTask = { readonly what: string; readonly node: string; readonly target: string } & (
  | { readonly kind: 'save-records' }
  | { readonly kind: 'copy-files'; readonly source: string }
);

export type FreezeTask = SaveTask | { readonly what: string; readonly kind: 'freeze' };

export type UnfreezeTask = { readonly what: string; readonly node: string };

/** `typed` is the side as the operator has spelled it. The plan and the result repeat it, so that a page can compare the two. */
export function freezeRules(
  named: readonly string[],
  typed = named.join(','),
): Rules<FreezeState, FreezeTask, FreezeOutcome> {
  return {
    work: () => ({ why: `freeze ${named.join(',')}`, nodes: named, isRepair: true }),
    plan: (state) => planFreeze(state, named, typed),
    verify: ({ nodes, copies }, before) => {
      const saves = listSaves(before);
      const faults = [
        ...named
          .filter((node) => !nodes.some(({ id, isFrozen }) => id === node && isFrozen))
          .map((node) => `${node} does not say that it is frozen`),
        ...saves
          .filter((task) => !copies.includes(nameCopy(task)))
          .map((task) => `${nameCopy(task)} does not exist`),
        ...listObstacles(before),
      ];
      return judge(faults, {
        text: `Frozen and saved: ${typed}`,
        json: { frozen: named, copies: saves.map(nameCopy) },
      });
    },
    advise: (_before, task) => ({
      state:
        task?.kind === 'freeze'
          ? `${joinNames(named)} may still accept writes, and nothing is saved`
          : 'The side is frozen, but its data may not be saved. Do not repair the network, and do not restart its nodes',
      ways: 'run the same command again to go on',
    }),
  };
}

export function unfreezeRules(
  named: readonly string[],
  typed = named.join(','),
): Rules<Partition, UnfreezeTask> {
  const listFrozen = ({ nodes }: Partition) =>
    listSideIds(nodes.filter(({ id, isFrozen }) => isFrozen && named.includes(id)));
  return {
    work: () => ({ why: `unfreeze ${named.join(',')}`, nodes: named, isRepair: true }),
    plan: (state) => {
      requireNamed(state, named, 'name the frozen nodes');
      requireOneWriter(state, named);
      const title = `unfreeze ${joinNames(named)}`;
      const tasks = listFrozen(state).map((node) => ({ node, what: `End the freeze of ${node}` }));
      if (tasks.length === 0) return planNothing(title, 'none of these nodes is frozen');
      return { title, tasks, notes: [] };
    },
    verify: (outcome) => {
      const faults = [
        ...listFrozen(outcome).map((node) => `${node} is still frozen`),
        ...named
          .filter((node) => !outcome.nodes.some(({ id }) => id === node))
          .map((node) => `${node} does not answer`),
      ];
      return judge(faults, {
        text: `No longer frozen: ${typed}`,
        json: { unfrozen: named },
      });
    },
    advise: () => ({
      state: 'Some of the nodes may still be frozen',
      ways: 'run the same command again to go on',
    }),
  };
}

/** The records come first, because a node no longer shows its last ones after a restart without a majority. */
export function listSaves({ folders, home, now }: FreezeState): readonly SaveTask[] {
  const records = folders.map(({ node }): SaveTask => {
    const target = `${home}/engram-frozen/${node}-${now}`;
    return { kind: 'save-records', node, target, what: `Save the records of ${node} in ${target}` };
  });
  const files = folders.flatMap((folder): readonly SaveTask[] => {
    if (!('path' in folder)) return [];
    const { node, path: source } = folder;
    const target = `${source}.frozen-${now}`;
    const what = `Copy the files of ${node} to ${target} on its host`;
    return [{ kind: 'copy-files', node, source, target, what }];
  });
  return [...records, ...files];
}

export function nameCopy({ kind, node, target }: SaveTask): string {
  return kind === 'copy-files' ? `${node}:${target}` : target;
}

function planFreeze(
  state: FreezeState,
  named: readonly string[],
  typed: string,
): ProcedurePlan<FreezeTask> {
  requireNamed(state, named, 'name the side to freeze');
  const sides = groupSides(state.nodes);
  const losers = sides.filter((side) => side.some(({ id }) => named.includes(id)));
  const others = sides.filter((side) => !losers.includes(side));
  for (const side of losers) {
    requireNoWinner(side, state);
    requireWholeSide(side, named, state);
  }
  return {
    title: `freeze ${typed}, and save ${named.length === 1 ? 'its' : 'their'} data`,
    tasks: [{ kind: 'freeze', what: `Make ${joinNames(named)} read-only` }, ...listSaves(state)],
    notes: [
      ...losers.map((side) => `Reason: ${explainChoice(side, state)}`),
      ...describeWinners(others),
      ...state.silent.map(
        ({ id }) => `${id} does not answer, so it is not known on which side it is`,
      ),
      // The freeze cannot wait for room on a disk, so this is no refusal. The result then says what is left to do.
      ...listObstacles(state),
    ],
  };
}

/** `request` says what to do if no node is named. */
function requireNamed(state: Partition, named: readonly string[], request: string): void {
  const details = describeSides(state);
  if (named.length === 0)
    throw new Refusal(`refused: ${request}`, {
      details,
      hint: 'that is your choice; separate its nodes with commas',
    });
  for (const node of named) {
    const silent = state.silent.find(({ id }) => id === node);
    if (silent)
      throw new Refusal(`refused: ${node} does not answer`, {
        details: [silent.reason, ...details],
        hint: `name only nodes that answer; if clients may still reach ${node}, stop its service or switch its host off`,
      });
    if (!state.nodes.some(({ id }) => id === node)) throw refuseUnknownNode(node);
  }
}

/** Hosts are counted only within one cluster, because the larger of two clusters may be new and empty. */
function requireNoWinner(side: Side, state: Partition): void {
  if (!acceptsWrites(side)) return;
  const names = joinNames(listSideIds(side));
  const details = describeSides(state);
  const [{ clusterId, voters }] = side;
  const hasStrangers = state.nodes.some((node) => (node.clusterId ?? clusterId) !== clusterId);
  if (hasStrangers && clusterId === state.pinnedId)
    throw new Refusal(`refused: the side of ${names} is your own cluster, and serves its clients`, {
      details,
      hint: 'name the other side; if that one has your data, first run `engram-ops config set ENGRAM_CLUSTER_ID ID` with its id',
    });
  if (!hasStrangers && 2 * side.length > voters.length)
    throw new Refusal(
      `refused: the side of ${names} has more than half of the nodes, and serves the clients`,
      { details, hint: 'name the other side; if there is none, nothing needs to be frozen' },
    );
}

function requireWholeSide(side: Side, named: readonly string[], state: Partition): void {
  const ids = listSideIds(side);
  const omitted = ids.filter((id) => !named.includes(id));
  if (omitted.length === 0) return;
  throw new Refusal(`refused: you have left out ${joinNames(omitted)}, on the same side`, {
    details: describeSides(state),
    hint: `name the whole side: ${ids.join(',')}`,
  });
}

function requireOneWriter(state: Partition, named: readonly string[]): void {
  const thawed = state.nodes.map((node) =>
    named.includes(node.id) ? { ...node, isFrozen: false } : node,
  );
  if (!haveTwoWriters(groupSides(thawed))) return;
  throw new Refusal('refused: two sides would accept writes', {
    details: describeSides(state),
    hint: 'freeze the other side first, or leave this one frozen until the sides have met',
  });
}

/** Says what speaks for freezing this side, or that nothing does. */
function explainChoice(side: Side, { nodes, pinnedId }: Partition): string {
  const subject = `the side of ${joinNames(listSideIds(side))}`;
  const [{ clusterId, voters }] = side;
  const isAlone = nodes.every((node) => (node.clusterId ?? clusterId) === clusterId);
  if (clusterId !== null && pinnedId !== null && clusterId !== pinnedId)
    return `${subject} is cluster ${clusterId}, and yours is ${pinnedId}`;
  if (!isAlone && pinnedId === null)
    return `you have chosen ${subject}. There are two clusters, and ENGRAM_CLUSTER_ID does not say which is yours`;
  const share = `${subject} has ${side.length} of ${voters.length} nodes`;
  if (2 * side.length > voters.length) return `${share}, but accepts no writes`;
  return side.some(({ hasMajority }) => hasMajority)
    ? `${share}, and claims a majority all the same`
    : `${share}, which is no majority, and may have the only copy of its last writes`;
}

function describeWinners(others: readonly Side[]): readonly string[] {
  const writers = others.filter(acceptsWrites);
  const rivals = findRivals(writers);
  if (rivals.length > 0)
    return [`Several sides would still accept writes: ${rivals.map(listSideIds).join(' / ')}`];
  const [first, ...rest] = listSideIds(writers[0] ?? []);
  if (first === undefined) return ['No node will accept writes'];
  return [`Winning side: ${first} ${rest.length === 0 ? 'alone' : `with ${joinNames(rest)}`}`];
}

function listObstacles({ folders }: FreezeState): readonly string[] {
  return folders.flatMap((folder) =>
    'obstacle' in folder ? `The files of ${folder.node} cannot be copied: ${folder.obstacle}` : [],
  );
}

function describeSides({ nodes, pinnedId }: Partition): readonly string[] {
  return groupSides(nodes).map((side) => describeSide(side, pinnedId));
}
