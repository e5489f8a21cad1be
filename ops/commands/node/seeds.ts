// The seed lists in the nodes' configurations. A node reads its list when it starts, so none is restarted for a change.
import { findSyntaxError } from '../../../host/index.ts';
import { Failure } from '../../cli/failure.ts';
import type { Connection } from '../../client/connection.ts';
import { editConfig } from '../../client/edit/config.ts';
import { findSeeds } from '../../client/edit/seeds.ts';
import { ports } from '../../client/ports.ts';
import { remoteOn } from '../../client/ssh.ts';
import type { Cluster } from '../../procedures/cluster.ts';
import { note } from '../../procedures/terminal.ts';
import { withNode } from './add/configuration.ts';

export type SeedList = {
  readonly node: string;
  /** The whole configuration. */
  readonly text: string;
  /** Null if it has no list. */
  readonly list: ReturnType<typeof findSeeds>;
};

/** The lists of all live nodes but `except`. Pods share one list, which is enough for any number of them. */
export async function readSeedLists(
  { environment, statefulSet }: Connection,
  { members }: Cluster,
  except: string,
): Promise<readonly SeedList[]> {
  if (statefulSet) return [];
  const read = async (node: string): Promise<SeedList> => {
    const text = await remoteOn(node, environment).readConfig();
    const error = findSyntaxError(text);
    if (error === null) return { node, text, list: findSeeds(text) };
    throw new Failure('check-failed', `The configuration of ${node} is not valid TOML: ${error}`);
  };
  const others = members.filter(({ id, state }) => id !== except && state === 'alive');
  return await Promise.all(others.map(({ id }) => read(id)));
}

export function requireSeeds({ node, list }: SeedList): NonNullable<SeedList['list']> {
  if (list !== null) return list;
  throw new Failure('check-failed', `The configuration of ${node} has no list \`seed_nodes\``, {
    hint: 'add it to `[cluster.discovery]`, with all nodes; you do not need to restart the node',
  });
}

/** The seed that the list lacks for this node, if it does. */
export function findMissingSeed(seedList: SeedList, node: string): string | undefined {
  const { seeds } = requireSeeds(seedList);
  return withNode(seeds, node, ports.swim)[seeds.length];
}

export function listSeedsOf({ list }: SeedList, node: string): readonly string[] {
  return list?.seeds.filter((seed) => seed.replace(/:\d+$/, '') === node) ?? [];
}

export async function editSeeds(
  { environment }: Connection,
  seedList: SeedList,
  change: { readonly add: string } | { readonly remove: string },
): Promise<void> {
  const host = { node: seedList.node, environment };
  // The same change may have been made, and undone by hand, before.
  const { warnings } = await editConfig(host, requireSeeds(seedList).key, change, { again: true });
  for (const warning of warnings) note(warning);
}
