// CLUSTER_NODES in the operator's settings, from which a node that has left is taken out.
import { readSettings, writeSetting } from '../../../cli/settings.ts';
import type { Departure } from '../../../procedures/nodes/removal.ts';

/** The settings that this process started with are in its environment, so the files are read without that. */
function readSaved() {
  const { CLUSTER_NODES: used, ...environment } = process.env;
  return { used, environment, saved: readSettings(environment).get('CLUSTER_NODES')?.value };
}

function findEntry(list: string | undefined, node: string): string | undefined {
  return list
    ?.split(/[\s,]+/)
    .find((entry) => entry.replace(/^\w+:\/\/|(:\d+)?\/?$/g, '') === node);
}

/** A list from the shell wins over the files, which then may be those of another cluster. */
export function findListing(node: string): Departure['listedIn'] {
  const { used, saved } = readSaved();
  if (findEntry(used, node) === undefined) return null;
  return saved === used ? 'settings' : 'shell';
}

/** The list then names all `others`, in the form of the entry that goes. */
export function unlistNode(node: string, others: readonly string[]): void {
  const { used, environment } = readSaved();
  const entry = findEntry(used, node);
  if (entry === undefined || findListing(node) !== 'settings') return;
  const next = others.map((id) => entry.replace(node, id)).join(',');
  writeSetting(environment, 'CLUSTER_NODES', next);
  process.env['CLUSTER_NODES'] = next;
}
