// Resolves the nodes that a command talks to: those of a test cluster, or of the cluster given with `--nodes`.
import { Failure } from '../failure.ts';
import { placeEnvironment } from '../isolation/place.ts';
import { repeatInside } from '../isolation/run-in-place.ts';
import { clusterFiles } from '../layout.ts';
import { membersOf, type Target, targetsOf } from '../targets.ts';
import { liveNodes } from './live-nodes.ts';
import { requireNode } from './nodes.ts';
import { type Chosen, chooseCluster, nameOrStartOne } from './select.ts';

export type SiteOptions = {
  /** Name of a test cluster. */
  readonly cluster?: string;
  /** Host, host:port or URL, separated by commas or spaces, of any cluster. */
  readonly nodes?: string;
};

export type ServingNode = {
  readonly id: string;
  readonly url: string;
  /** Of the process, if it runs on this machine. */
  readonly pid?: number;
};

export type ServingNodes = readonly [ServingNode, ...ServingNode[]];

export type Site = {
  /** The nodes that are serving now. Throws a Failure if there is none. */
  readonly serving: () => Promise<ServingNodes>;
  /** All nodes, including those that are down. */
  readonly all: () => Promise<readonly ServingNode[]>;
  /** Returns the id if it is valid, otherwise throws a usage Failure. */
  readonly requireNode: (id: string) => string;
  /** A file that exists as long as the cluster does; only for test clusters. */
  readonly lifeline: string | undefined;
  /** Variables with which `ssh` reaches the hosts. */
  readonly environment: NodeJS.ProcessEnv;
};

/** Runs `work` where the nodes can be reached. Returns the exit code. */
export async function atSite(
  options: SiteOptions,
  work: (site: Site) => Promise<number>,
): Promise<number> {
  // Nodes given explicitly may belong to a real cluster, so no test cluster is required.
  if (options.nodes !== undefined && options.cluster === undefined)
    return await work(namedSite(await targetsOf(options.nodes, undefined)));
  const chosen = chooseCluster(options.cluster, nameOrStartOne);
  const repeated = await repeatInside(chosen);
  if (repeated !== undefined) return repeated;
  const named = options.nodes === undefined ? undefined : await targetsOf(options.nodes, chosen);
  return await work(testSite(chosen, named));
}

function testSite(chosen: Chosen, named: readonly Target[] | undefined): Site {
  return {
    serving: async () => {
      const nodes = await liveNodes(chosen);
      if (named === undefined) return nodes;
      const [first, ...others] = nodes.filter(({ url }) =>
        named.some((target) => target.url === url),
      );
      if (first !== undefined) return [first, ...others];
      const words = named.map(({ node }) => `\`${node}\``).join(', ');
      throw new Failure('could-not', `None of the named nodes is serving: ${words}`);
    },
    all: async () => chosen.record.hosts,
    requireNode: (id) => requireNode(chosen.record, id).id,
    lifeline: clusterFiles(chosen.folder).control,
    environment: { ...process.env, ...placeEnvironment(chosen.record, chosen.folder) },
  };
}

/** The members are read from the cluster, so naming one node is enough. */
function namedSite(targets: readonly Target[]): Site {
  return {
    serving: async () => {
      const members = await membersOf(targets);
      const [first, ...others] = members.filter(({ state }) => state === 'alive').map(toNode);
      if (first !== undefined) return [first, ...others];
      throw new Failure('could-not', 'The cluster has no member that is alive');
    },
    all: async () => (await membersOf(targets)).map(toNode),
    requireNode: (id) => {
      // The id becomes part of a URL path. The cluster itself checks whether the node exists.
      if (/^[a-z0-9](?:[a-z0-9.-]{0,61}[a-z0-9])?$/.test(id)) return id;
      throw new Failure('usage', `Unexpected node \`${id}\`, expected the id of a node`, {
        hint: 'such as `node-1`; `engram-ops health` shows the ids',
      });
    },
    lifeline: undefined,
    environment: process.env,
  };
}

function toNode({ id, url }: ServingNode): ServingNode {
  return { id, url };
}
