/**
 * Refuses the requests that the node has no time for. A refusal is sent at once, unless the connection has just been
 * refused and asks again before its `Retry-After`. Such a client would do so in a tight loop, and take the time of those
 * that are served; so the node backs off in its place, for twice as long with each refusal in a row.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { ApiError } from '../errors.ts';
import { prepareError } from './send.ts';

const retryAfterSeconds = 1;
/** The first and the longest wait for a refusal, milliseconds: below the timeouts of clients. */
const backoffMinMs = 50;
const backoffMaxMs = 500;

/** One for all requests: a refusal must cost next to nothing. */
export const overloaded = new ApiError('MEMORY_CLUSTER_UNAVAILABLE', 'The node is overloaded.', {
  retryAfterSeconds,
  outcome: 'not_applied',
  hint: 'Try again after the time in the Retry-After header. If this lasts, send less or add nodes.',
});

export class Refusals {
  readonly #send = prepareError(overloaded);
  /** By connection: when its last request was refused, and after what wait. */
  readonly #last = new WeakMap<object, { readonly at: number; readonly backoffMs: number }>();

  refuse(
    request: IncomingMessage,
    response: ServerResponse,
    headers: Readonly<Record<string, string>>,
  ): void {
    const last = this.#last.get(request.socket);
    const isEarly = last !== undefined && performance.now() - last.at < retryAfterSeconds * 1_000;
    const backoffMs = isEarly
      ? Math.min(Math.max(2 * last.backoffMs, backoffMinMs), backoffMaxMs)
      : 0;
    const send = (): void => {
      this.#last.set(request.socket, { at: performance.now(), backoffMs });
      this.#send(request, response, headers);
    };
    if (isEarly) setTimeout(send, backoffMs);
    else send();
  }

  noteAdmitted({ socket }: IncomingMessage): void {
    this.#last.delete(socket);
  }
}
