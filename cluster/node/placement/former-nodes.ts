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
const admittedNodesSetting = 'membership.admitted_nodes';
/** The list is one entry of the catalog's log, so it has to end somewhere. */
const rememberedMax = 256;

export function formerNodes(catalog: CatalogHost): readonly NodeId[] {
  return readNodes(catalog, formerNodesSetting);
}

/** The former nodes that an operator has allowed to join again. */
export function admittedNodes(catalog: CatalogHost): readonly NodeId[] {
  return readNodes(catalog, admittedNodesSetting);
}

/** True once it is recorded that the node may join again. */
export async function admitNode(catalog: CatalogHost, node: NodeId): Promise<boolean> {
  const others = admittedNodes(catalog).filter((admitted) => admitted !== node);
  return await writeNodes(catalog, admittedNodesSetting, [...others, node]);
}

/** True once it is recorded that the node may not join again. */
export async function withdrawAdmission(catalog: CatalogHost, node: NodeId): Promise<boolean> {
  const admitted = admittedNodes(catalog);
  if (!admitted.includes(node)) return true;
  const others = admitted.filter((other) => other !== node);
  return await writeNodes(catalog, admittedNodesSetting, others);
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
  if (!(await withdrawAdmission(catalog, node))) return false;
  const others = formerNodes(catalog).filter((former) => former !== node);
  if (!(await writeNodes(catalog, formerNodesSetting, [...others, node]))) return false;
  const at = new Date(clock.wallMs()).toISOString();
  return await propose(catalog, { kind: 'forget-node', node, at });
}

function readNodes({ machine }: CatalogHost, name: string): readonly NodeId[] {
  const value = machine.setting(name);
  return Array.isArray(value) ? value.filter((node) => typeof node === 'string') : [];
}

function writeNodes(catalog: CatalogHost, name: string, nodes: readonly NodeId[]) {
  return propose(catalog, { kind: 'set-setting', name, value: nodes.slice(-rememberedMax) });
}
