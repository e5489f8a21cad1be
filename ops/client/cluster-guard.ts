// Keeps requests from nodes of another cluster than the pinned one. To a command, such a node does not answer.
import { visibleText } from '../../cluster/contract/functions.ts';
import { type Guard, type HttpResponse, NoAnswer } from './http.ts';

/** A node without an id may get one at any time. */
const recheckMs = 1_000;

/** Asks each node for its cluster before the first request. One that is in none yet passes, so that it can be added. */
export function createClusterGuard(expected: string): Guard {
  const trustedUntil = new Map<string, number>();
  return async (request, send) => {
    const { origin } = new URL(request.url);
    if ((trustedUntil.get(origin) ?? 0) > performance.now()) return await send(request);
    const { timeoutMs, signal, method = 'GET' } = request;
    const url = `${origin}/api/v1/cluster/members`;
    const answer = await send({ url, timeoutMs, ...(signal && { signal }) }).catch(
      (error: unknown) => {
        throw error instanceof NoAnswer ? new NoAnswer(error.message, false, error.kind) : error;
      },
    );
    // A node that is too busy to say gets no change; the caller sees its refusal.
    if (answer.status === 429 || answer.status === 503)
      return method === 'GET' ? await send(request) : answer;
    const id = readClusterId(answer);
    if (id !== undefined && id !== expected)
      throw new NoAnswer(
        `it is in cluster ${visibleText(id)}, but ENGRAM_CLUSTER_ID is ${expected}; see \`engram-ops config show\``,
        false,
      );
    trustedUntil.set(
      origin,
      id === undefined ? performance.now() + recheckMs : Number.POSITIVE_INFINITY,
    );
    return await send(request);
  };
}

function readClusterId({ text }: HttpResponse): string | undefined {
  try {
    const { cluster_id: id } = JSON.parse(text) as { readonly cluster_id?: unknown };
    return typeof id === 'string' ? id : undefined;
  } catch {
    // The command reports answers that are outside the contract.
    return undefined;
  }
}
