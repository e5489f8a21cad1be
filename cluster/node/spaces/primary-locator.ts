/** Finds the primary of a space and sends requests to it. */
import type { NodeId, SpaceId } from '../../model/ids.ts';
import type { CatalogSpace } from '../../placement/catalog.ts';
import type { CommandAnswer, OperationsAnswer, ReadAnswer } from '../../rpc/messages.ts';
import type { Groups } from '../groups/groups.ts';
import { type Peers, toFailedAttempt } from '../membership/peers.ts';
import type { Forwarder } from './forwarder.ts';
import { RetryQueue } from './retry-queue.ts';
import type { Attempt } from './route-to-primary.ts';
import type { RoutedOperation, Routing } from './routing.ts';
import type { Spaces } from './spaces.ts';

export type PrimaryLocatorDeps = {
  readonly groups: Groups;
  readonly peers: Peers;
  readonly forwarder: Forwarder;
  readonly spaces: Spaces;
  readonly routing: Routing;
};

/** What a node replies to a request for the primary of a space. */
export type PrimaryReply = CommandAnswer | OperationsAnswer | ReadAnswer;

export class PrimaryLocator {
  readonly #deps: PrimaryLocatorDeps;
  /** Primaries of spaces without a copy here, as other nodes named them. */
  readonly #primaries = new Map<SpaceId, NodeId>();
  readonly #queues = new Map<SpaceId, RetryQueue>();

  constructor(deps: PrimaryLocatorDeps) {
    this.#deps = deps;
  }

  /** Spaces whose primary did not answer, so that requests queue for it and only a few of them retry. */
  get troubled(): readonly SpaceId[] {
    return [...this.#queues].flatMap(([space, queue]) => (queue.isFormed ? [space] : []));
  }

  /** The arguments of `routeToPrimary` that say which node to ask. Counts as a request in `routing`. */
  of(
    { id, copies }: CatalogSpace,
    operation: RoutedOperation,
  ): {
    readonly name: string;
    readonly queue: RetryQueue;
    readonly candidates: () => readonly NodeId[];
    readonly holder: () => NodeId | null;
    readonly onRetry: () => void;
  } {
    const { groups, spaces, routing } = this.#deps;
    routing.request(operation, 'primary');
    return {
      name: `The primary of space \`${id}\``,
      queue: this.#queueOf(id),
      candidates: () => spaces.find(id)?.copies.voters ?? copies.voters,
      holder: () => groups.spaces.get(id)?.primary ?? this.#primaries.get(id) ?? null,
      onRetry: () => routing.retry(operation),
    };
  }

  /** Sends a request to another node, or handles it with `answerHere`; learns the primary from the answer. */
  async ask<Reply extends PrimaryReply>(
    request: {
      readonly space: SpaceId;
      readonly node: NodeId;
      readonly path: string;
      readonly body: unknown;
      readonly deadlineMs: number;
    },
    answerHere: () => Promise<Reply>,
  ): Promise<Reply | Attempt<never>> {
    const { space, node, path, body, deadlineMs } = request;
    const { peers, forwarder } = this.#deps;
    try {
      const answer =
        node === peers.self
          ? await answerHere()
          : // Peers run this program, so the reply is what `answerHere` would return.
            ((await forwarder.ask(node, path, body, deadlineMs)) as Reply);
      this.#note(space, node, answer);
      return answer;
    } catch (thrown) {
      this.#primaries.delete(space);
      return toFailedAttempt(thrown);
    }
  }

  #queueOf(space: SpaceId): RetryQueue {
    const known = this.#queues.get(space);
    if (known !== undefined) return known;
    const queue = new RetryQueue();
    this.#queues.set(space, queue);
    return queue;
  }

  #note(space: SpaceId, asked: NodeId, answer: PrimaryReply): void {
    if (answer.kind === 'unknown') return;
    const primary = 'primary' in answer ? answer.primary : asked;
    if (primary === null) this.#primaries.delete(space);
    else this.#primaries.set(space, primary);
  }
}
