/** Dispatches an HTTP request to the handler of its route: look-up, load, rights, parsing, deadline. Never throws. */
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Endpoint } from '../contract/endpoint.ts';
import { toApiError } from '../contract/envelope.ts';
import { ApiError } from '../errors.ts';
import type { Clock } from '../io/clock.ts';
import { Deadline, within } from '../io/deadline.ts';
import { bodyBytesMax } from '../model/limits.ts';
import { type Principal, unauthenticated } from '../security/principal.ts';
import type { Leave } from './admission.ts';
import { readBody } from './body.ts';
import { requestSpace } from './demands.ts';
import { createRouteFinder, type Found } from './find-route.ts';
import type { Guard } from './guard.ts';
import { parseCall } from './parse-call.ts';
import { overloaded, Refusals } from './refusals.ts';
import { createRequestIds, requestIdHeader } from './request-id.ts';
import type { Call, Route, RouteResult } from './route.ts';
import { send, sendError } from './send.ts';

export type Finished = {
  readonly endpoint: Endpoint;
  readonly durationMs: number;
  /** Null after a success. */
  readonly error: ApiError | null;
  readonly status: number;
  readonly principal: Principal;
  readonly requestId: string;
  /** IP address of the client. */
  readonly address: string;
  /** Path parameters as received; empty if the path was not parsed. */
  readonly params: Readonly<Record<string, unknown>>;
  /** The space of the request; null for operations on none, and for requests that could not be read. */
  readonly space: string | null;
  /** The memory of the request; null as above. */
  readonly memoryId: string | null;
};

export type DispatchDeps = {
  readonly routes: readonly Route[];
  readonly guard: Guard;
  readonly nodeId: string;
  readonly clock: Clock;
  /** Time limit for each request, milliseconds. */
  readonly deadlineMs: number;
  /** Null: the node has no time for the request. */
  readonly admit: (endpoint: Endpoint, bodyBytes: number) => Leave | null;
  /** False for probes and the operator's commands, which go first. */
  readonly mayWait: (endpoint: Endpoint) => boolean;
  readonly onStarted: (endpoint: Endpoint) => void;
  /** Called once for each started request, for metrics, logs and the audit. */
  readonly onFinished: (finished: Finished) => void;
};

/** `turn` resolves when the server has read its sockets once more, and has time for an operation. */
export type Dispatch = (
  request: IncomingMessage,
  response: ServerResponse,
  turn?: () => Promise<void>,
) => void;

/** What is known about a request while it is handled. */
type Progress = Found & {
  principal: Principal;
  space: string | null;
  memoryId: string | null;
};

const gone = new ApiError('QUERY_TIMEOUT', 'The client has gone.', { outcome: 'not_applied' });

export function createDispatch(deps: DispatchDeps): Dispatch {
  const find = createRouteFinder(deps.routes);
  const requestIdOf = createRequestIds();
  const refusals = new Refusals();
  const node = { 'x-engram-node': deps.nodeId };

  return (request, response, turn) => {
    const requestId = requestIdOf(request);
    const headers = { ...node, [requestIdHeader]: requestId };
    let progress: Progress | null = null;
    let leave: Leave | null = null;
    const startedAt = performance.now();
    const finish = (done: Progress, status: number, error: ApiError | null): void => {
      leave?.(status < 500 && status !== 408);
      const { route, params, principal, space, memoryId } = done;
      const address = request.socket.remoteAddress ?? '';
      const durationMs = performance.now() - startedAt;
      const about = { principal, requestId, address, params, space, memoryId };
      deps.onFinished({ endpoint: route.endpoint, durationMs, error, status, ...about });
    };
    const run = async (): Promise<void> => {
      try {
        progress = { ...find(request), principal: unauthenticated, space: null, memoryId: null };
        deps.onStarted(progress.route.endpoint);
        leave = deps.admit(progress.route.endpoint, bodyBytesOf(request));
        if (leave === null) {
          refusals.refuse(request, response, headers);
          finish(progress, overloaded.status, overloaded);
          return;
        }
        refusals.noteAdmitted(request);
        if (turn !== undefined && deps.mayWait(progress.route.endpoint)) {
          await turn();
          if (!request.socket.writable) throw gone;
        }
        const answer = await work(deps, progress, request, response);
        const status = answer.status ?? progress.route.endpoint.status;
        send(response, status, answer, headers);
        finish(progress, status, null);
      } catch (thrown) {
        const error = toApiError(thrown);
        sendError(response, error, request, headers);
        if (progress !== null) finish(progress, error.status, error);
      }
    };
    void run();
  };
}

/** As announced; of a body in chunks, what has arrived. */
function bodyBytesOf({ headers, readableLength = 0 }: IncomingMessage): number {
  return Math.min(Number(headers['content-length'] ?? readableLength), bodyBytesMax);
}

/** Checks rights, then parses the body, then runs the handler; records in `progress` what the request is about. */
async function work(
  { guard, clock, deadlineMs }: DispatchDeps,
  progress: Progress,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<RouteResult<unknown>> {
  const { route, params } = progress;
  const { endpoint } = route;
  progress.principal = await guard.identify(request, endpoint);
  guard.admit(progress.principal, endpoint);
  const body = await readBody(request, bodyBytesMax);
  const deadline = new Deadline(deadlineMs, clock);
  response.once('close', () => {
    if (!response.writableFinished) deadline.cancel();
  });
  const call = parseCall(route, params, request, body, deadline);
  progress.space = requestSpace(endpoint, call);
  guard.admitCall(progress.principal, endpoint, call);
  const isAboutMemory = endpoint.spaceField === undefined;
  if (isAboutMemory) progress.memoryId = memoryOf(call);
  const answer = await within(deadline, route.handle(call), () => timeout(endpoint, deadlineMs));
  if (isAboutMemory) progress.memoryId ??= memoryOf(answer);
  return answer;
}

/** The memory that a call or its answer names, if any. */
function memoryOf({ body, ...rest }: Call<Endpoint> | RouteResult<unknown>): string | null {
  const fields = (body ?? {}) as Readonly<Record<string, unknown>>;
  const params = ('params' in rest ? rest.params : {}) as Readonly<Record<string, unknown>>;
  const named = fields['memory_id'] ?? params['id'] ?? fields['id'];
  return typeof named === 'string' ? named : null;
}

function timeout(endpoint: Endpoint, deadlineMs: number): ApiError {
  return new ApiError('QUERY_TIMEOUT', `There was no answer within ${deadlineMs} ms.`, {
    ...(endpoint.method === 'GET' ? {} : { outcome: 'unknown' as const }),
  });
}
