// Both ends of a supervisor's control socket: HTTP in the lab's folder, for commands and for curl in scripts. Access to
// the socket means control over the lab, so only the folder's owner has it, unless it is shared with a host.
import { once } from 'node:events';
import { chmodSync, existsSync, linkSync, openSync } from 'node:fs';
import { createServer, type IncomingMessage, request, type ServerResponse } from 'node:http';
import { json, text } from 'node:stream/consumers';
import { supervisorFiles } from '../state/record.ts';
import type { Outcome, Problem } from './protocol.ts';

/** In bytes, on Linux. */
export const longestSocketPath = 107;

export type ControlRequest = {
  readonly method: string;
  readonly path: string;
  readonly body: string;
  /** Calls the listener if the request fails, or if its sender is gone before the answer. */
  readonly onFailure: (listener: () => void) => void;
};

export async function serveControl(
  folder: string,
  explain: (error: unknown) => Problem,
  answer: (request: ControlRequest) => Promise<object>,
): Promise<void> {
  const respond = async (incoming: IncomingMessage, response: ServerResponse): Promise<void> => {
    // Scripts ask for the message alone.
    const isPlain = incoming.headers.accept === 'text/plain';
    try {
      const value = await answer(await readRequest(incoming, response));
      const message = 'message' in value ? value.message : '';
      response.writeHead(200).end(isPlain ? `${message}\n` : JSON.stringify(value));
    } catch (error) {
      const problem = explain(error);
      response
        .writeHead(problem.kind === 'usage' ? 400 : 409)
        .end(isPlain ? describeProblem(problem) : JSON.stringify(problem));
    }
  };
  const server = createServer((incoming, response) => void respond(incoming, response));
  await once(server.listen(locateSocket(folder)), 'listening');
}

/** Gives the socket to every user of a host that has `target`, a folder in the lab's own. */
export function shareControl(folder: string, target: string): void {
  const { socket } = supervisorFiles(folder);
  const shared = supervisorFiles(target).socket;
  chmodSync(socket, 0o666);
  if (!existsSync(shared)) linkSync(socket, shared);
}

export type Question = {
  readonly method: 'GET' | 'POST';
  readonly path: string;
  readonly body?: string | undefined;
  readonly timeoutMs: number;
};

/** `silence`: why there was no answer. */
export async function askSupervisor<Value>(
  folder: string,
  { method, path, body, timeoutMs }: Question,
): Promise<Outcome<Value> | { readonly silence: string }> {
  const signal = AbortSignal.timeout(timeoutMs);
  try {
    const sent = request({ socketPath: locateSocket(folder), method, path, signal, agent: false });
    const [response] = (await once(sent.end(body), 'response')) as [IncomingMessage];
    // A later error also ends the response.
    sent.on('error', () => {});
    const answer = await json(response);
    return response.statusCode === 200
      ? { value: answer as Value }
      : { problem: answer as Problem };
  } catch (error) {
    if (signal.aborted) return { silence: `no answer within ${timeoutMs} ms` };
    return { silence: (error as Error).message };
  }
}

/** A path that is too long leads through a descriptor of the folder. */
function locateSocket(folder: string): string {
  const { socket } = supervisorFiles(folder);
  if (Buffer.byteLength(socket) <= longestSocketPath) return socket;
  return supervisorFiles(`/proc/self/fd/${openSync(folder, 'r')}`).socket;
}

async function readRequest(
  incoming: IncomingMessage,
  response: ServerResponse,
): Promise<ControlRequest> {
  return {
    method: incoming.method ?? '',
    path: incoming.url ?? '',
    body: await text(incoming),
    onFailure: (listener) =>
      response.once('close', () => {
        if (!response.writableFinished || response.statusCode !== 200) listener();
      }),
  };
}

function describeProblem({ message, details, hint }: Problem): string {
  return `${[message, ...details, ...(hint === undefined ? [] : [`hint: ${hint}`])].join('\n')}\n`;
}
