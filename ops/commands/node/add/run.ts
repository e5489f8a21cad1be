// Control flow for adding a node, from the first check to the seed lists. Access to hosts and cluster is injected.
import { Refusal } from '../../../cli/failure.ts';

export type AdditionActions = {
  /** `absent`: the cluster does not know the node. */
  memberState(): Promise<'alive' | 'suspect' | 'dead' | 'left' | 'absent'>;
  /** Whether the service already runs on the host. */
  isRunning(): Promise<boolean>;
  /** Rejects with a list of all problems unless the cluster is healthy and the host is suitable and empty. */
  check(): Promise<void>;
  configure(): Promise<void>;
  start(): Promise<void>;
  /** Resolves when every node sees the new one alive and counts its vote. */
  awaitMember(): Promise<void>;
  /** Starts a rebalance that includes the node, and resolves when it is complete. */
  awaitShare(): Promise<Share>;
  /** Adds the node to the seed lists of the others. Returns the nodes whose list changed. */
  spreadSeed(): Promise<readonly string[]>;
};

/** Spaces that the new node has a copy of. `copies` includes the primaries. */
export type Share = { readonly copies: number; readonly primaries: number };

export type AdditionEvent = 'checked' | 'configured' | 'started' | 'member';

export type Addition = {
  /** False if it was already a member. */
  readonly joined: boolean;
  readonly share: Share;
  readonly seedsChanged: readonly string[];
};

/**
 * Adds the node, or resumes an interrupted call: each step first checks whether it is already done. Rejects at the
 * first error. Existing nodes are not changed until the new one is a member.
 */
export async function runAddition(
  steps: AdditionActions,
  onEvent: (event: AdditionEvent) => void,
): Promise<Addition> {
  const state = await readMemberState(steps);
  const joined = state === 'absent';
  if (joined && !(await steps.isRunning())) {
    await steps.check();
    onEvent('checked');
    await steps.configure();
    onEvent('configured');
    await steps.start();
    onEvent('started');
  }
  await steps.awaitMember();
  onEvent('member');
  const share = await steps.awaitShare();
  return { joined, share, seedsChanged: await steps.spreadSeed() };
}

/** Makes the checks of a run, and returns what it has left to do. */
export async function planAddition(
  steps: AdditionActions,
  node: string,
): Promise<readonly string[]> {
  const isNew = (await readMemberState(steps)) === 'absent' && !(await steps.isRunning());
  if (isNew) await steps.check();
  return [
    ...(isNew ? [`Give ${node} the configuration of the other nodes, and start it`] : []),
    `Wait until every node sees ${node}, and it has its share of the copies`,
    `Add ${node} to the seed lists of the other nodes`,
  ];
}

async function readMemberState(steps: AdditionActions): Promise<'alive' | 'suspect' | 'absent'> {
  const state = await steps.memberState();
  if (state !== 'dead' && state !== 'left') return state;
  throw new Refusal(
    `refused: the node is already a member of the cluster, and it is \`${state}\``,
    {
      hint: 'to bring it back, start it; to replace it with a new host, forget it first: `engram-ops node forget NODE`',
    },
  );
}

type Partition = {
  readonly is_majority: boolean;
  readonly members: readonly { readonly id: string; readonly state: string }[];
};

/** Why a new node cannot take the place of `lost` now. Empty if it can. */
export function checkReplacement(
  { is_majority, members }: Partition,
  lost: string,
): readonly string[] {
  const state = members.find(({ id }) => id === lost)?.state ?? 'not a member';
  return [
    ...(is_majority ? [] : ['the cluster has no majority']),
    ...(state === 'alive' || state === 'not a member' ? [`${lost} is ${state}`] : []),
    ...members
      .filter((one) => one.id !== lost && one.state !== 'alive')
      .map((one) => `${one.id} is ${one.state}`),
  ];
}
