/**
 * Remembers the nodes that the cluster has forgotten, so that none rejoins merely by starting, an order to forget one
 * can be repeated, and a mistyped name is distinguished from a former node.
 * The list is kept in the catalog and survives every restart.
 */
import type { Clock } from '../../io/clock.ts';
import type { NodeId } from '../../model/ids.ts';
import type { CatalogHost } from '../groups/groups.ts';
import { propose } from './rebalancer.ts';

const formerNodesSetting = 'membership.former_nodes';
/** The list is one entry of the catalog's log, so it has to end somewhere. */
const rememberedMax = 256;

export function formerNodes({ machine }: CatalogHost): readonly NodeId[] {
  const value = machine.setting(formerNodesSetting);
  return Array.isArray(value) ? value.filter((node) => typeof node === 'string') : [];
}

/** The former nodes that have not been added again. */
export function removedNodes(catalog: CatalogHost | null): readonly NodeId[] {
  if (catalog === null) return [];
  const nodes = catalog.machine.nodes();
  return formerNodes(catalog).filter((node) => !nodes.includes(node));
}

/**
 * True if the node is removed for good. It is remembered first, so that an order that was interrupted can be repeated.
 */
export async function forgetNode(
  catalog: CatalogHost,
  node: NodeId,
  clock: Clock,
): Promise<boolean> {
  const others = formerNodes(catalog).filter((former) => former !== node);
  const value = [...others, node].slice(-rememberedMax);
  const remember = { kind: 'set-setting', name: formerNodesSetting, value } as const;
  if (!(await propose(catalog, remember))) return false;
  const at = new Date(clock.wallMs()).toISOString();
  return await propose(catalog, { kind: 'forget-node', node, at });
}
