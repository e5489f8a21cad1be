/** Sends orders that a single node must carry out itself to that node: draining and stopping. Any node accepts them. */

import { ApiError, sentenceOf } from '../../errors.ts';
import type { Deadline } from '../../io/deadline.ts';
import type { Logger } from '../../io/logger.ts';
import type { NodeId, SpaceId } from '../../model/ids.ts';
import { isReachable, type Member } from '../../model/member.ts';
import { nodeOrderPath } from '../../rpc/messages.ts';
import type { DrainRecord } from '../disk/identity.ts';
import type { Groups } from '../groups/groups.ts';
import type { PartitionView } from '../membership/partition.ts';
import type { Peers } from '../membership/peers.ts';
import { withUnheard } from '../membership/roster.ts';
import type { InFlight } from '../spaces/in-flight.ts';
import { fromRemoteAnswer, type RemoteAnswer, toRemoteAnswer } from '../spaces/remote-answer.ts';
import type { SpaceView } from '../spaces/space-view.ts';
import {
  type Drain,
  type DrainStatus,
  judgeDrain,
  requireTransferTargets,
  spacesWithoutTransferTarget,
} from './drain.ts';
import { isSafeToStop } from './node-view.ts';

/**
 * `retire` drains a node that will lose its copies and its vote before it stops, so its current votes do not matter:
 * where one copy is enough, the last but one node can leave.
 */
export type NodeOrder =
  | 'drain'
  | 'undrain'
  | 'drain-status'
  | 'stop'
  /** Stops a node that was removed from the cluster, and has it say why. */
  | 'dismiss'
  /** The id of the decommission. */
  | { readonly retire: string };

export type DrainReport = DrainStatus & {
  readonly safeToStop: boolean;
  /** The newest drain, finished or not; null if there never was one. */
  readonly drain: DrainRecord | null;
  /** Spaces without a target for leadership transfer now. */
  readonly withoutTransferTarget: readonly SpaceId[];
  /** It has a copy of the catalog or of a space. Older programs leave it out. */
  readonly hasData?: boolean;
};

export type NodeOrdersDeps = {
  readonly groups: Groups;
  readonly peers: Peers;
  readonly drain: Drain;
  readonly inFlight: InFlight;
  readonly partition: () => PartitionView;
  readonly viewSpaces: () => Promise<readonly SpaceView[]>;
  readonly requestStop: () => void;
  readonly logger: Logger;
};

/** For a node that has left: it holds nothing any more. */
const leftReport: DrainReport = {
  state: 'drained',
  inFlight: 0,
  primariesRemaining: 0,
  isCoordinator: false,
  lagSequences: 0,
  safeToStop: true,
  drain: null,
  withoutTransferTarget: [],
};

const dismissal =
  'This node was removed from its cluster, so it stops. Disable its service. To bring it back, move its data directory aside, and run `engram-ops node add`.';

export class NodeOrders {
  readonly #deps: NodeOrdersDeps;

  constructor(deps: NodeOrdersDeps) {
    this.#deps = deps;
  }

  /** Has the node carry the order out, and returns the report on its drain; throws its refusal. */
  async give(node: NodeId, order: NodeOrder, deadline: Deadline): Promise<DrainReport> {
    const { peers } = this.#deps;
    const member = this.member(node);
    if (node === peers.self) return await this.carryOut(order);
    if (!isReachable(member)) {
      throw new ApiError(
        'STATE_CONFLICT',
        `\`${node}\` is \`${member.state}\`, expected \`alive\`.`,
        {
          hint: 'Start the node, or wait until it answers again, then repeat the request.',
        },
      );
    }
    const answer = await peers
      .ask(node, nodeOrderPath, { order }, deadline.remainingMs())
      .catch((cause: unknown) => {
        const hasLeft = peers.members().some(({ id, state }) => id === node && state === 'left');
        if ((order === 'stop' || order === 'dismiss') && hasLeft) return { answer: leftReport };
        const message = `\`${node}\` did not answer: ${sentenceOf(cause)}`;
        throw new ApiError('MEMORY_CLUSTER_UNAVAILABLE', message, {
          retryAfterSeconds: 1,
          outcome: 'unknown',
          cause,
        });
      });
    // Peers run this program, so the reply is what `answer` below returns.
    return fromRemoteAnswer(answer as RemoteAnswer<DrainReport>);
  }

  /** Ends the drain of a node that is to stay. True if it is still drained, because it is not alive. */
  async keep(node: NodeId, deadline: Deadline): Promise<boolean> {
    const member = this.member(node);
    if (!isReachable(member)) return member.draining;
    return (await this.give(node, 'undrain', deadline)).state !== 'none';
  }

  answer(order: NodeOrder): Promise<RemoteAnswer<DrainReport>> {
    return toRemoteAnswer(() => this.carryOut(order));
  }

  async carryOut(order: NodeOrder): Promise<DrainReport> {
    const { drain, requestStop } = this.#deps;
    if (typeof order !== 'string') {
      const { peers, viewSpaces } = this.#deps;
      if (!drain.isOn) requireTransferTargets(peers.self, await viewSpaces(), peers.members());
      await drain.begin(order.retire);
      return await this.#report();
    }
    switch (order) {
      case 'drain':
        if (!drain.isOn) await this.#requireDispensable();
        await drain.begin(null);
        break;
      case 'undrain':
        await drain.end();
        break;
      case 'dismiss':
        this.#deps.logger.error('node-was-removed', { reason: dismissal });
        return await this.carryOut('stop');
      case 'stop': {
        const report = await this.#report();
        // Answer first: announcing that the node leaves would close the connection that waits for the answer.
        setImmediate(requestStop);
        return report;
      }
      case 'drain-status':
        break;
    }
    return await this.#report();
  }

  /** The row of a node in the member list; a 404 if there is none. */
  member(node: NodeId): Member {
    const { peers, partition } = this.#deps;
    const member = withUnheard(peers.members(), partition().missing).find(({ id }) => id === node);
    if (member !== undefined) return member;
    throw new ApiError('RESOURCE_NOT_FOUND', `Unexpected node \`${node}\`, expected a member.`);
  }

  async #report(): Promise<DrainReport> {
    const { groups, drain, inFlight, partition, peers, viewSpaces } = this.#deps;
    const hosts = groups.hosts().map((host) => ({ id: host.id, status: host.status() }));
    const status = judgeDrain(drain.isOn, inFlight.count, hosts);
    const isDrained = status.state === 'drained';
    const isWaiting = status.state === 'draining' && status.primariesRemaining > 0;
    const spaces = isDrained || isWaiting ? await viewSpaces() : [];
    return {
      ...status,
      safeToStop: isDrained && isSafeToStop(peers.self, partition(), spaces),
      drain: drain.record,
      hasData: hosts.length > 0,
      withoutTransferTarget: isWaiting
        ? spacesWithoutTransferTarget(peers.self, spaces, peers.members())
        : [],
    };
  }

  /** Throws if the cluster or a space needs this node. */
  async #requireDispensable(): Promise<void> {
    const { peers, partition, viewSpaces } = this.#deps;
    const spaces = await viewSpaces();
    requireTransferTargets(peers.self, spaces, peers.members());
    if (isSafeToStop(peers.self, partition(), spaces)) return;
    throw new ApiError(
      'STATE_CONFLICT',
      `Without \`${peers.self}\`, the cluster or a space would lose its majority.`,
      {
        hint: 'See GET /api/v1/cluster/replication/status for what is missing, fix that, then repeat the request.',
      },
    );
  }
}
