/** Logs why requests to another node fail. Their callers only learn that they did, and try again. */

import { errorStatus, sentenceOf } from '../../errors.ts';
import type { Clock } from '../../io/clock.ts';
import type { Logger } from '../../io/logger.ts';
import type { Member } from '../../model/member.ts';
import { type PeerCalls, PeerError, PeerForgotten, PeerTimeout } from '../../rpc/client.ts';

export type UnreachableLogDeps = {
  readonly logger: Logger;
  readonly clock: Pick<Clock, 'monotonicMs'>;
  readonly members: () => readonly Pick<Member, 'id' | 'httpAddress'>[];
};

/** `code` is the same for all failures of one kind, such as `ECONNREFUSED` or `CERT_HAS_EXPIRED`. */
type Failure = { readonly code: string; readonly reason: string };

/** A failure of one kind is logged at most this often for one peer, milliseconds. */
const repeatMs = 60_000;

/** A reason may quote what the peer has sent. */
const reasonLengthMax = 300;

const wrongSecret: Failure = {
  code: 'UNAUTHORIZED',
  reason: 'the peer answered 401, because it has another cluster secret',
};

/** Returns a client that does what `client` does, and logs the failures. */
export function logUnreachablePeers(client: PeerCalls, deps: UnreachableLogDeps): PeerCalls {
  const log = new UnreachableLog(deps);
  return {
    async call(call) {
      try {
        const answer = await client.call(call);
        if (answer.status === errorStatus.UNAUTHORIZED) log.note(call.base, wrongSecret);
        return answer;
      } catch (thrown) {
        if (thrown instanceof PeerError && !(thrown.cause instanceof PeerForgotten))
          log.note(call.base, describeFailure(thrown.cause));
        throw thrown;
      }
    },
    forget: (base) => client.forget(base),
    close: () => client.close(),
  };
}

class UnreachableLog {
  readonly #deps: UnreachableLogDeps;
  /** By address and code, on the monotonic clock. */
  readonly #loggedAt = new Map<string, number>();

  constructor(deps: UnreachableLogDeps) {
    this.#deps = deps;
  }

  note(address: string, { code, reason }: Failure): void {
    const { clock, logger, members } = this.#deps;
    const now = clock.monotonicMs();
    for (const [key, at] of this.#loggedAt) if (now - at >= repeatMs) this.#loggedAt.delete(key);
    const key = `${address} ${code}`;
    if (this.#loggedAt.has(key)) return;
    this.#loggedAt.set(key, now);
    const member = members().find(({ httpAddress }) => httpAddress === address)?.id ?? null;
    logger.warn('peer-unreachable', { member, address, code, reason });
  }
}

function describeFailure(cause: unknown): Failure {
  // If a host name has several addresses, there is one error for each.
  if (cause instanceof AggregateError) return describeFailure(cause.errors[0]);
  const reason = sentenceOf(cause).trim().slice(0, reasonLengthMax);
  if (cause instanceof PeerTimeout) return { code: 'TIMEOUT', reason };
  if (cause instanceof Error && 'code' in cause) return { code: String(cause.code), reason };
  return { code: 'CONNECTION_LOST', reason };
}
