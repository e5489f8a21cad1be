// Requests about the placement of copies and primaries, sent to any serving node of the cluster.
import type { EndpointName, ResponseOf } from '../../cluster/contract.ts';
import { Failure } from '../cli/failure.ts';
import { waitUntil } from '../cli/wait.ts';
import { isLastingForeign } from './answers/foreign.ts';
import type { Connection } from './connection.ts';
import { getPath, send } from './node-api.ts';
import { RequestFailure } from './request-failure.ts';

const clusterPath = '/api/v1/cluster';
const pollIntervalMs = 200;

export type ClusterClient = {
  readonly requireNode: Connection['requireNode'];
  get<Name extends EndpointName>(path: string): Promise<ResponseOf<Name>>;
  send<Name extends EndpointName>(
    method: 'POST' | 'DELETE',
    path: string,
    body?: unknown,
  ): Promise<ResponseOf<Name>>;
};

/** Prefers nodes other than `avoid`, because that one is about to stop. */
export function clusterClient({ serving, requireNode }: Connection, avoid?: string): ClusterClient {
  const askAny = async <Body>(ask: (url: string) => Promise<Body>): Promise<Body> => {
    const nodes = await serving();
    const ordered = nodes.toSorted((a, b) => Number(a.id === avoid) - Number(b.id === avoid));
    let refusal: unknown;
    for (const { url } of ordered) {
      try {
        return await ask(url);
      } catch (error) {
        // A node that comes and goes may have served a moment ago. It never got the request, so another one can.
        if (!(error instanceof RequestFailure && error.silence === 'refused')) throw error;
        refusal ??= error;
      }
    }
    throw refusal;
  };
  return {
    requireNode,
    get: (path) => askAny((url) => getPath(url, `${clusterPath}${path}`)),
    send: (method, path, body) => askAny((url) => send(url, method, `${clusterPath}${path}`, body)),
  };
}

/** Polls until `isThere` is true; a failed request counts as false. Throws `describe()` as a Failure on timeout. */
export async function waitFor(
  isThere: () => Promise<boolean>,
  within: number,
  describe: () => string,
): Promise<void> {
  const look = async (): Promise<boolean> => {
    try {
      return await isThere();
    } catch (error) {
      if (isLastingForeign(error)) throw error;
      if (error instanceof Failure && error.kind === 'could-not') return false;
      throw error;
    }
  };
  if (await waitUntil(look, { timeoutMs: within, intervalMs: pollIntervalMs })) return;
  throw new Failure('could-not', describe());
}
