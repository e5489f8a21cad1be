/** Sends responses: JSON or text, the common headers, and errors in their envelope. */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { errorHeaders, toEnvelope } from '../contract/envelope.ts';
import type { ApiError } from '../errors.ts';
import { bodyBytesMax } from '../model/limits.ts';
import type { RouteResult } from './route.ts';

type Headers = Readonly<Record<string, string>>;

export function sendError(
  response: ServerResponse,
  error: ApiError,
  request: Pick<IncomingMessage, 'complete'>,
  headers: Headers,
): void {
  // A request body that was not read to its end cannot be skipped, so the connection closes after the response.
  const close: Record<string, string> = request.complete ? {} : { connection: 'close' };
  const body = toEnvelope(error);
  send(response, error.status, { body }, { ...errorHeaders(error), ...headers, ...close });
}

/** For an error that is sent thousands of times a second, before the body has been read. */
export function prepareError(error: ApiError) {
  const bytes = asLine(JSON.stringify(toEnvelope(error)));
  const fixed = Object.entries({
    ...commonHeaders('application/json', bytes),
    ...errorHeaders(error),
  }).flat();
  return (request: IncomingMessage, response: ServerResponse, headers: Headers): void => {
    // A new connection would cost more than the rest of the body.
    const close =
      Number(request.headers['content-length'] ?? 0) <= bodyBytesMax &&
      request.headers['transfer-encoding'] === undefined
        ? []
        : ['connection', 'close'];
    response.writeHead(error.status, [...fixed, ...Object.entries(headers).flat(), ...close]);
    response.end(bytes);
  };
}

export function send(
  response: ServerResponse,
  status: number,
  { body, contentType }: RouteResult<unknown>,
  headers: Headers,
): void {
  if (response.headersSent || response.destroyed) return;
  const isText = typeof body === 'string';
  const bytes = isText ? Buffer.from(body) : asLine(JSON.stringify(body));
  const type = isText ? (contentType ?? 'text/plain; charset=utf-8') : 'application/json';
  response.writeHead(status, { ...commonHeaders(type, bytes), ...headers });
  response.end(bytes);
}

function commonHeaders(type: string, body: Buffer): Headers {
  return {
    'content-type': type,
    'content-length': `${body.length}`,
    'cache-control': 'no-store',
    'x-content-type-options': 'nosniff',
    'x-frame-options': 'DENY',
  };
}

/** Writes text and line feed into one buffer: concatenating them first would copy a long text once more. */
function asLine(text: string): Buffer {
  const length = Buffer.byteLength(text);
  const line = Buffer.allocUnsafe(length + 1);
  line.write(text);
  line[length] = lineFeed;
  return line;
}

const lineFeed = 0x0a;
