/**
 * Refuses the requests that the node has no time for. The first refusal on a connection is sent at once. A client that
 * asks again before its `Retry-After` would otherwise do so in a tight loop, and take the time of those that are served.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { ApiError } from '../errors.ts';
import { prepareError } from './send.ts';

const retryAfterSeconds = 1;
/** How long such a client waits for its next refusal, milliseconds: well below the timeouts of clients. */
const penaltyMs = 400;

/** One for all requests: a refusal must cost next to nothing. */
export const overloaded = new ApiError('MEMORY_CLUSTER_UNAVAILABLE', 'The node is overloaded.', {
  retryAfterSeconds,
  outcome: 'not_applied',
  hint: 'Try again after the time in the Retry-After header. If this lasts, send less or add nodes.',
});

export function createRefuser() {
  const send = prepareError(overloaded);
  const refusedAt = new WeakMap<object, number>();
  return (
    request: IncomingMessage,
    response: ServerResponse,
    headers: Readonly<Record<string, string>>,
  ): void => {
    const refuse = (): void => {
      refusedAt.set(request.socket, performance.now());
      send(request, response, headers);
    };
    const last = refusedAt.get(request.socket) ?? Number.NEGATIVE_INFINITY;
    if (performance.now() - last < retryAfterSeconds * 1_000) setTimeout(refuse, penaltyMs);
    else refuse();
  };
}
