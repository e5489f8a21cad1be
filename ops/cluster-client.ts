// Requests about the placement of copies and primaries, sent to any serving node of the cluster.
import type { EndpointName, ResponseOf } from '../cluster/contract.ts';
import { isLastingForeign } from './answers/foreign.ts';
import { Failure } from './failure.ts';
import { askPath, orderPath } from './node-api.ts';
import { atSite, type Site, type SiteOptions } from './state/site.ts';
import { waitUntil } from './wait.ts';

export type CommonOptions = SiteOptions & { readonly json?: boolean };

const clusterPath = '/api/v1/cluster';
/** Polling interval in milliseconds. */
const lookEvery = 200;

export type ClusterClient = {
  readonly requireNode: Site['requireNode'];
  get<Name extends EndpointName>(path: string): Promise<ResponseOf<Name>>;
  order<Name extends EndpointName>(
    method: 'POST' | 'DELETE',
    path: string,
    body?: unknown,
  ): Promise<ResponseOf<Name>>;
};

/**
 * Runs `work` where the cluster can be reached, with a client for a serving node. Prefers nodes other than `avoid`,
 * because that one is about to stop. Returns the exit code.
 */
export async function withClusterClient(
  options: CommonOptions,
  work: (client: ClusterClient) => Promise<number>,
  avoid?: string,
): Promise<number> {
  return await atSite(options, async ({ serving, requireNode }) => {
    const pick = async (): Promise<string> => {
      const nodes = await serving();
      return (nodes.find(({ id }) => id !== avoid) ?? nodes[0]).url;
    };
    return await work({
      requireNode,
      get: async <Name extends EndpointName>(path: string) =>
        await askPath<ResponseOf<Name>>(await pick(), `${clusterPath}${path}`),
      order: async <Name extends EndpointName>(
        method: 'POST' | 'DELETE',
        path: string,
        body?: unknown,
      ) => await orderPath<ResponseOf<Name>>(await pick(), method, `${clusterPath}${path}`, body),
    });
  });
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
  if (await waitUntil(look, { deadline: within, every: lookEvery })) return;
  throw new Failure('could-not', describe());
}
