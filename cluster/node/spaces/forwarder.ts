/**
 * Forwards requests to primaries. A request occupies a connection until it is answered, so one for each write would
 * flood a slow primary with connections. Writes that arrive while others are in flight are therefore sent together.
 */
import type { Cancel, Clock } from '../../io/clock.ts';
import { Deadline, within } from '../../io/deadline.ts';
import type { NodeId } from '../../model/ids.ts';
import { PeerError } from '../../rpc/client.ts';
import { type CommandRequest, commandPath, commandsMax, commandsPath } from '../../rpc/messages.ts';
import { PeerStatusError, type Peers } from '../membership/peers.ts';

/** The longest that a write waits for those in flight, milliseconds. */
const lingerMs = 20;
/** A node whose program lacks `commandsPath` gets single writes for so long, milliseconds. It may be upgraded. */
const singlesMs = 60_000;

type Write = {
  readonly command: CommandRequest;
  readonly deadline: Deadline;
  readonly resolve: (answer: unknown) => void;
  readonly reject: (reason: unknown) => void;
};

type Queue = {
  readonly key: string;
  readonly node: NodeId;
  readonly waiting: Write[];
  inFlight: number;
  cancelLinger: Cancel | null;
};

export class Forwarder {
  readonly #peers: Pick<Peers, 'ask'>;
  readonly #clock: Clock;
  /** Only those with a request in flight. */
  readonly #queues = new Map<string, Queue>();
  readonly #singlesUntil = new Map<NodeId, number>();

  constructor(peers: Pick<Peers, 'ask'>, clock: Clock) {
    this.#peers = peers;
    this.#clock = clock;
  }

  /** Resolves and rejects as `Peers.ask` does. */
  ask(node: NodeId, path: string, body: unknown, deadlineMs: number): Promise<unknown> {
    if (path !== commandPath || deadlineMs <= lingerMs || this.#needsSingles(node))
      return this.#peers.ask(node, path, body, deadlineMs);
    const command = body as CommandRequest;
    // A batch is as slow as its slowest write. One space may be stuck, and with `ack_mode` async only stores are fast.
    const key = `${node} ${command.space} ${command.type}`;
    const queue = this.#queues.get(key) ?? {
      key,
      node,
      waiting: [],
      inFlight: 0,
      cancelLinger: null,
    };
    this.#queues.set(key, queue);
    const deadline = new Deadline(deadlineMs, this.#clock);
    const answer = new Promise((resolve, reject) => {
      queue.waiting.push({ command, deadline, resolve, reject });
    });
    const isAlone = queue.inFlight === 0;
    if (isAlone || queue.waiting.length >= commandsMax) void this.#flush(queue);
    else queue.cancelLinger ??= this.#clock.schedule(lingerMs, () => void this.#flush(queue));
    if (isAlone) return answer;
    return within(
      deadline,
      answer,
      () => new PeerError(`\`${node}\` did not answer in time.`, true, null),
    );
  }

  #needsSingles(node: NodeId): boolean {
    const until = this.#singlesUntil.get(node);
    return until !== undefined && this.#clock.monotonicMs() < until;
  }

  async #flush(queue: Queue): Promise<void> {
    queue.cancelLinger?.();
    queue.cancelLinger = null;
    const writes = queue.waiting.splice(0);
    queue.inFlight += 1;
    await (writes.length > 1
      ? this.#sendBatch(queue.node, writes)
      : this.#sendSingles(queue.node, writes));
    queue.inFlight -= 1;
    if (queue.inFlight > 0) return;
    if (queue.waiting.length > 0) void this.#flush(queue);
    else this.#queues.delete(queue.key);
  }

  async #sendSingles(node: NodeId, writes: readonly Write[]): Promise<void> {
    await Promise.all(
      writes.map(({ command, deadline, resolve, reject }) =>
        this.#peers.ask(node, commandPath, command, deadline.remainingMs()).then(resolve, reject),
      ),
    );
  }

  async #sendBatch(node: NodeId, writes: readonly Write[]): Promise<void> {
    const commands = writes.map(({ command }) => command);
    const deadlineMs = Math.max(...writes.map(({ deadline }) => deadline.remainingMs()));
    try {
      const answers = await this.#peers.ask(node, commandsPath, commands, deadlineMs);
      if (!Array.isArray(answers) || answers.length !== writes.length)
        throw new PeerError(`\`${node}\` did not answer each write.`, true, null);
      for (const [index, write] of writes.entries()) write.resolve(answers[index]);
    } catch (thrown) {
      if (thrown instanceof PeerStatusError && thrown.status === 404) {
        this.#singlesUntil.set(node, this.#clock.monotonicMs() + singlesMs);
        await this.#sendSingles(node, writes);
      } else for (const write of writes) write.reject(thrown);
    }
  }
}
