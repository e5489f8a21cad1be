/**
 * Decides on the coordinator about removed nodes that run again. Such a host was usually only switched on, and would
 * count for the majority although nobody wants it. So it joins only if an operator has admitted it, and it is empty.
 */
import { sentenceOf } from '../../errors.ts';
import type { Clock } from '../../io/clock.ts';
import { Deadline } from '../../io/deadline.ts';
import type { Logger } from '../../io/logger.ts';
import type { NodeId } from '../../model/ids.ts';
import { majorityOf } from '../../model/space.ts';
import type { CatalogHost, Groups } from '../groups/groups.ts';
import type { Peers } from '../membership/peers.ts';
import type { Upgrade } from '../membership/upgrade.ts';
import { admittedNodes, removedNodes } from './former-nodes.ts';
import type { NodeOrders } from './node-orders.ts';
import { propose } from './rebalancer.ts';

export type ReturningNodesDeps = {
  readonly groups: Groups;
  readonly peers: Peers;
  readonly upgrade: Upgrade;
  readonly orders: NodeOrders;
  readonly clock: Clock;
  readonly logger: Logger;
};

const orderDeadlineMs = 2_000;

export class ReturningNodes {
  readonly #deps: ReturningNodesDeps;
  readonly #busy = new Set<NodeId>();

  constructor(deps: ReturningNodesDeps) {
    this.#deps = deps;
  }

  /** One round; called about once a second. Does nothing on a node that is not the coordinator. */
  run(): void {
    const { groups, peers, upgrade, logger } = this.#deps;
    const { catalog } = groups;
    const status = catalog?.status();
    if (catalog === null || status?.role !== 'primary' || !status.settled) return;
    const removed = removedNodes(catalog).filter((node) => node !== peers.self);
    for (const member of peers.members()) {
      const { id } = member;
      if (!removed.includes(id) || !upgrade.admits(member) || this.#busy.has(id)) continue;
      this.#busy.add(id);
      void this.#decide(catalog, id)
        .catch((thrown: unknown) =>
          logger.warn('removed-node-runs', { member: id, reason: sentenceOf(thrown) }),
        )
        .finally(() => this.#busy.delete(id));
    }
  }

  async #decide(catalog: CatalogHost, node: NodeId): Promise<void> {
    const { orders, clock, logger } = this.#deps;
    const { hasData } = await orders.give(
      node,
      'drain-status',
      new Deadline(orderDeadlineMs, clock),
    );
    const mayJoin = hasData ? isNeeded(catalog, node) : admittedNodes(catalog).includes(node);
    if (mayJoin) {
      await propose(catalog, { kind: 'add-node', node });
      return;
    }
    await orders.give(node, 'dismiss', new Deadline(orderDeadlineMs, clock));
    logger.warn('removed-node-stopped', { member: node });
  }
}

/** True if the node was forgotten with a copy of a space that has no majority without the removed nodes. */
function isNeeded({ machine }: CatalogHost, node: NodeId): boolean {
  const nodes = machine.nodes();
  return machine.spaces().some(({ copies: { voters } }) => {
    const remaining = voters.filter((voter) => nodes.includes(voter));
    return voters.includes(node) && remaining.length < majorityOf(voters.length);
  });
}
