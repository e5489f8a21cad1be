// Reads the disks of those nodes about which a look has left a question. A healthy cluster has none.
import type { Connection } from '../../../client/connection.ts';
import { type Disk, readDisk } from '../../../client/disks.ts';
import type { Facts, NodeFacts } from '../facts.ts';
import { findLogDamage } from '../findings/data.ts';
import { groupByHistory } from '../findings/disks.ts';

/** The first screen does not wait longer for a large disk. */
const readingMs = 15_000;
/** The table of nodes does not wait longer. */
const tableMs = 5_000;

export async function addDisks(facts: Facts, connection: Connection): Promise<Facts> {
  const wanted = selectNodes(facts);
  const nodes = await Promise.all(
    facts.nodes.map(async (node): Promise<NodeFacts> => {
      if (!wanted.includes(node)) return node;
      return { ...node, disk: await readDisk(connection, nameHost(node), readingMs) };
    }),
  );
  const gaps = nodes.flatMap(({ id, disk }) =>
    disk?.kind === 'unknown' ? { node: id, what: 'the data on the disk', why: disk.reason } : [],
  );
  return { ...facts, nodes, unchecked: [...facts.unchecked, ...gaps] };
}

/** Reads the disks of the other nodes that are down, by their ids. No finding depends on these, so it is done only once. */
export async function readIdleDisks(
  { nodes }: Facts,
  connection: Connection,
): Promise<Readonly<Record<string, Disk>>> {
  const entries = nodes
    .filter(({ api, disk }) => api.health === null && disk === undefined)
    .filter(({ host }) => host?.data?.node && host.service.state !== 'running')
    .filter(({ host }) => host?.program?.failure === null)
    .map(async (node) => [node.id, await readDisk(connection, nameHost(node), tableMs)] as const);
  return Object.fromEntries(await Promise.all(entries));
}

function nameHost({ id, pod, login }: NodeFacts): string {
  return pod ? id : login.replace(/^ssh /, '');
}

/** A node that is starting or crashing reads its disk itself, and its log says what it finds. */
function selectNodes(facts: Facts): readonly NodeFacts[] {
  const answering = facts.nodes.filter(({ api }) => api.health !== null);
  const stopped = facts.nodes.filter(({ host }) => host?.data && host.service.state === 'stopped');
  const hasMajority = answering.some(({ api }) => api.partition?.majority);
  // Only an inspection shows the history of a pod.
  const isPodLeftOut =
    answering.length > 1 &&
    answering.some(({ pod, api }) => pod && api.partition?.majority === false);
  if (isPodLeftOut || groupByHistory(facts).length > 1 || (stopped.length > 0 && !hasMajority))
    return [...answering, ...stopped];
  // What has damaged one log may have damaged the others in a way that their names and times do not show.
  const isAnySuspect =
    answering.some(({ host }) => host?.data?.isLogSuspect) ||
    stopped.some(({ host }) => host?.data?.node && host.data.isLogSuspect);
  return isAnySuspect || facts.nodes.some((node) => findLogDamage(node) !== undefined)
    ? answering
    : [];
}
