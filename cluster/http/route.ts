/** A route: an operation of the contract and its handler. */
import type { IncomingHttpHeaders } from 'node:http';
import type * as z from 'zod';
import type { Endpoint } from '../contract/endpoint.ts';
import type { Deadline } from '../io/deadline.ts';

export type Call<Described extends Endpoint> = {
  readonly params: z.infer<Described['params']>;
  readonly query: z.infer<Described['query']>;
  readonly body: Described['request'] extends z.ZodType ? z.infer<Described['request']> : null;
  readonly headers: IncomingHttpHeaders;
  readonly deadline: Deadline;
};

export type RouteResult<Body> = {
  readonly body: Body;
  /** Default: the operation's status. */
  readonly status?: number;
  /** Of a text body. Default: `text/plain; charset=utf-8`. */
  readonly contentType?: string;
};

type BodyOf<Described extends Endpoint> = Described['response'] extends z.ZodType
  ? z.infer<Described['response']>
  : string;

export type Route = {
  readonly endpoint: Endpoint;
  /** See `route`. */
  readonly isPlain?: (body: unknown) => boolean;
  readonly handle: (call: Call<Endpoint>) => Promise<RouteResult<unknown>>;
};

/**
 * Binds a handler to its operation; the types of the call and of the answer come from the contract.
 *
 * `isPlain` is for operations that are called very often: true only for a body that the operation's schema accepts and
 * leaves unchanged. Such a body is not validated by the schema, which takes ten times as long.
 */
export function route<Described extends Endpoint>(
  endpoint: Described,
  handle: (
    call: Call<Described>,
  ) => Promise<RouteResult<BodyOf<Described>>> | RouteResult<BodyOf<Described>>,
  isPlain?: (body: unknown) => boolean,
): Route {
  return {
    endpoint,
    // The dispatcher has parsed the call with this operation's own schemas, so it has the handler's type.
    handle: async (call) => await handle(call as Call<Described>),
    ...(isPlain === undefined ? {} : { isPlain }),
  };
}
