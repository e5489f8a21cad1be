/** Handles orders about placement on the coordinator: checks them against the catalog and the members, and decides. */
import { randomUUID } from 'node:crypto';
import { ApiError } from '../../errors.ts';
import type { Clock } from '../../io/clock.ts';
import type { NodeId } from '../../model/ids.ts';
import { isReachable, type Member } from '../../model/member.ts';
import { mayLeave, openDecommission } from '../../placement/decommission.ts';
import { isOpen, type RebalanceRun } from '../../placement/rebalance-run.ts';
import type { CatalogHost } from '../groups/groups.ts';
import type { Peers } from '../membership/peers.ts';
import type { SpaceView } from '../spaces/space-view.ts';
import { isCatalogBehind } from './catalog-lag.ts';
import {
  admitNode,
  forgetNode,
  formerNodes,
  removedNodes,
  withdrawAdmission,
} from './former-nodes.ts';
import type { OrderResults, PlacementChange } from './placement-order.ts';
import { nodeLoads } from './placement-view.ts';
import { choosePromotion } from './promotion.ts';
import { propose, type Rebalancer, type Started } from './rebalancer.ts';
import type { StuckWatch } from './stuck-watch.ts';

export type PlacementDecisionsDeps = {
  readonly peers: Peers;
  readonly rebalancer: Rebalancer;
  readonly stuck: StuckWatch;
  readonly clock: Clock;
  /** Copies of each space, the primary included. */
  readonly copies: number;
  /** All spaces, as the nodes report them. */
  readonly viewSpaces: () => Promise<readonly SpaceView[]>;
  /** True if a new member can be a node of this cluster. */
  readonly admits: (member: Member) => boolean;
};

/** How long a rebalance waits for the catalog to catch up, milliseconds: later changes are left to the next one. */
const catchUpMs = 3_000;
const lookEveryMs = 100;

export class PlacementDecisions {
  readonly #deps: PlacementDecisionsDeps;
  #last: Promise<unknown> = Promise.resolve();

  constructor(deps: PlacementDecisionsDeps) {
    this.#deps = deps;
  }

  /** Orders run one after the other: what one of them has checked must not change before its result is recorded. */
  carryOut(
    catalog: CatalogHost,
    order: PlacementChange,
  ): Promise<OrderResults[PlacementChange['kind']]> {
    const done = this.#last.then(() => this.#carryOut(catalog, order));
    this.#last = done.catch(() => undefined);
    return done;
  }

  async #carryOut(
    catalog: CatalogHost,
    order: PlacementChange,
  ): Promise<OrderResults[PlacementChange['kind']]> {
    switch (order.kind) {
      case 'rebalance':
        return await this.#rebalance(catalog);
      case 'retry':
        return await this.#retry(catalog);
      case 'promote':
        return await this.#promote(catalog, order);
      case 'decommission':
        return await this.#decommission(catalog, order.node);
      case 'keep':
        return await this.#keep(catalog, order.node);
      case 'forget':
        return await this.#forget(catalog, order.node);
      case 'admit':
        return await admit(catalog, order.node);
    }
  }

  /** An order for a rebalance that is open already, automatic or ordered, changes nothing. */
  async #rebalance(catalog: CatalogHost): Promise<Started | null> {
    const { rebalancer } = this.#deps;
    const before = openRebalance(catalog);
    if (before !== null) return before;
    await this.#catchUp(catalog);
    const moves = rebalancer.plan(catalog);
    if (moves.length === 0) return null;
    const started = await rebalancer.start(catalog, 'requested', moves);
    return started ?? openRebalance(catalog) ?? steppedDown();
  }

  /** A client that has just seen a node join, or a copy complete, expects the plan to include it. */
  async #catchUp({ machine }: CatalogHost): Promise<void> {
    const { peers, clock, admits, viewSpaces } = this.#deps;
    const endsAt = clock.monotonicMs() + catchUpMs;
    const isBehind = async (): Promise<boolean> =>
      isCatalogBehind(machine, { members: peers.members(), spaces: await viewSpaces(), admits });
    while ((await isBehind()) && clock.monotonicMs() < endsAt) {
      await new Promise<void>((resolve) => clock.schedule(lookEveryMs, resolve));
    }
  }

  async #retry(catalog: CatalogHost): Promise<OrderResults['retry']> {
    const run = catalog.machine.rebalance();
    if (run === null) return { retried: 0, id: null };
    const failed = run.moves.filter(({ state }) => state === 'failed').length;
    const { stuck } = this.#deps;
    const waiting = stuck.isStuck(run) ? openMoves(run) : 0;
    stuck.restart();
    if (failed > 0 && !(await propose(catalog, { kind: 'retry-rebalance', run: run.id }))) {
      steppedDown();
    }
    return { retried: failed + waiting, id: run.id };
  }

  async #promote(
    catalog: CatalogHost,
    order: Extract<PlacementChange, { kind: 'promote' }>,
  ): Promise<OrderResults['promote']> {
    requireNoRun(catalog.machine.rebalance());
    this.#requireTaker(catalog, order.node);
    const view = (await this.#deps.viewSpaces()).find(({ id }) => id === order.space);
    if (view === undefined) {
      const message = `Unexpected space \`${order.space}\`, expected one that exists.`;
      throw new ApiError('RESOURCE_NOT_FOUND', message);
    }
    const { moves, replaces } = choosePromotion(view, order.node, order.toPrimary);
    if (moves.length === 0) return { id: null, replaces };
    const started = await this.#deps.rebalancer.start(catalog, 'promotion', moves);
    return { id: (started ?? steppedDown()).id, replaces };
  }

  async #decommission(catalog: CatalogHost, node: NodeId): Promise<OrderResults['decommission']> {
    const { machine } = catalog;
    const member = this.#requireNode(catalog, node);
    if (!isReachable(member)) {
      throw new ApiError(
        'STATE_CONFLICT',
        `\`${node}\` is \`${member.state}\`, expected \`alive\`.`,
        {
          hint: `Start it, or remove it with POST /api/v1/cluster/nodes/${node}/forget if it never comes back.`,
        },
      );
    }
    const others = nodeLoads(machine, this.#deps.peers.members()).filter(
      (load) => load.node !== node,
    );
    const { copies } = this.#deps;
    if (others.length < copies) {
      throw new ApiError(
        'STATE_CONFLICT',
        `${others.length} nodes would be left for ${copies} copies of each space.`,
        { hint: 'Add or undrain another node before you remove this one.' },
      );
    }
    const id = `dec_${randomUUID().slice(0, 8)}`;
    const command = { kind: 'decommission-node', node, id, at: this.#now() } as const;
    if (!(await propose(catalog, command))) steppedDown();
    // An earlier decommission continues. If another order forgot the node meanwhile, there is no id to return.
    const open = openDecommission(machine.decommissions(), node) ?? steppedDown();
    return { id: open.id, copies: copiesOn(catalog, node) };
  }

  async #keep(catalog: CatalogHost, node: NodeId): Promise<null> {
    this.#requireNode(catalog, node);
    const run = catalog.machine.rebalance();
    if (!(await propose(catalog, { kind: 'keep-node', node, at: this.#now() }))) steppedDown();
    if (mayLeave(catalog.machine.decommissions(), node)) {
      throw new ApiError('STATE_CONFLICT', `\`${node}\` is empty and is being stopped.`, {
        hint: 'When it has stopped, add it again as a new node: the cluster no longer needs its data.',
      });
    }
    if (run !== null && isOpen(run)) {
      await propose(catalog, { kind: 'cancel-moves', run: run.id, from: node });
    }
    return null;
  }

  async #forget(catalog: CatalogHost, node: NodeId): Promise<OrderResults['forget']> {
    const { machine } = catalog;
    const row = this.#deps.peers.members().find(({ id }) => id === node);
    const isNode = machine.nodes().includes(node);
    if (!isNode && row === undefined && !formerNodes(catalog).includes(node)) {
      unknownNode(catalog, node);
    }
    const state = row?.state ?? 'dead';
    if (state === 'alive' || state === 'suspect') {
      throw new ApiError(
        'STATE_CONFLICT',
        `\`${node}\` is \`${state}\`, expected \`dead\` or \`left\`.`,
        {
          hint: `To remove a running node, use POST /api/v1/cluster/nodes/${node}/decommission.`,
        },
      );
    }
    const isRecorded = isNode
      ? await forgetNode(catalog, node, this.#deps.clock)
      : await withdrawAdmission(catalog, node);
    if (!isRecorded) steppedDown();
    return { nodes: machine.nodes().length };
  }

  #requireNode(catalog: CatalogHost, node: NodeId): Member {
    const { machine } = catalog;
    const member = this.#deps.peers.members().find(({ id }) => id === node);
    if (member !== undefined && machine.nodes().includes(node)) return member;
    return unknownNode(catalog, node);
  }

  #now(): string {
    return new Date(this.#deps.clock.wallMs()).toISOString();
  }

  #requireTaker(catalog: CatalogHost, node: NodeId): void {
    this.#requireNode(catalog, node);
    const takers = nodeLoads(catalog.machine, this.#deps.peers.members());
    if (takers.some((load) => load.node === node)) return;
    throw new ApiError(
      'STATE_CONFLICT',
      `\`${node}\` cannot take a copy now: it is not alive, is being drained, or is about to leave.`,
    );
  }
}

/** A member and a new name need no admission, so the order changes nothing for them. */
async function admit(catalog: CatalogHost, node: NodeId): Promise<null> {
  if (removedNodes(catalog).includes(node) && !(await admitNode(catalog, node))) steppedDown();
  return null;
}

function unknownNode({ machine }: CatalogHost, node: NodeId): never {
  const known = machine.nodes().map((id) => `\`${id}\``);
  throw new ApiError(
    'RESOURCE_NOT_FOUND',
    `Unexpected node \`${node}\`, expected one of ${known.join(', ')}.`,
  );
}

/**
 * The open rebalance; null if there is none. An open promotion does not even out the cluster, so the order is refused.
 */
function openRebalance({ machine }: CatalogHost): Started | null {
  const run = machine.rebalance();
  if (run === null || !isOpen(run)) return null;
  if (run.reason === 'promotion') requireNoRun(run);
  return { id: run.id, moves: run.moves };
}

function requireNoRun(run: RebalanceRun | null): void {
  if (run === null || !isOpen(run)) return;
  throw new ApiError(
    'STATE_CONFLICT',
    `The rebalance \`${run.id}\` is still running: ${openMoves(run)} of ${run.moves.length} moves are left.`,
    { hint: 'Wait until GET /api/v1/cluster/rebalance/status shows that it has ended.' },
  );
}

function openMoves(run: RebalanceRun): number {
  return run.moves.filter(({ state }) => state !== 'done' && state !== 'failed').length;
}

function copiesOn({ machine }: CatalogHost, node: NodeId): number {
  return machine.spaces().filter(({ copies }) => copies.voters.includes(node)).length;
}

/** The coordinator lost its role while the order was carried out: the order may or may not be in the catalog. */
function steppedDown(): never {
  throw new ApiError('MEMORY_CLUSTER_UNAVAILABLE', 'The coordinator changed during the request.', {
    retryAfterSeconds: 1,
    outcome: 'unknown',
    hint: 'Repeat the request.',
  });
}
