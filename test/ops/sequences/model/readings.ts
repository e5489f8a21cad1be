// What the product would read from the hosts of the model, in the types that its rules take.
import { Failure } from '../../../../ops/cli/failure.ts';
import { listGaps } from '../../../../ops/procedures/cluster.ts';
import { clusterId, readCatalog } from './site.ts';

export function login(site, node) {
  const host = site.hosts[node];
  if (host?.isOn) return host;
  throw new Failure('could-not', `Could not log in to ${node}`);
}

export function findWitness(site) {
  return (
    site.leader ??
    site.all.find((host) => host.process && readCatalog(host)?.members.includes(host.name))
  );
}

export function requireCatalog(site) {
  const witness = findWitness(site);
  if (witness) return readCatalog(witness);
  throw new Failure('could-not', 'No node answers');
}

export function requireMajority(site) {
  if (site.leader) return site.catalog;
  throw new Failure('could-not', 'The cluster has no majority');
}

/** The nodes by the cluster's own list, or else by the newest one on a disk. */
export function listNodes(site) {
  const newest = site.all
    .filter((host) => host.isEnabled && readCatalog(host))
    .toSorted((left, right) => right.data.entries.at(-1).at - left.data.entries.at(-1).at);
  const catalog = readCatalog(findWitness(site) ?? newest[0]);
  if (catalog) return catalog.members;
  throw new Failure('could-not', 'No node answers');
}

export function readCluster(site) {
  const { members, removed } = requireCatalog(site);
  const witness = findWitness(site);
  const readMember = (id) => {
    const { isOn, process, hasFailed, lastRelease, data } = site.hosts[id];
    const hasLeft = isOn && !process && !hasFailed;
    const state = site.isAlive(id, witness) ? 'alive' : hasLeft ? 'left' : 'dead';
    return {
      id,
      state,
      version: lastRelease,
      startedAt: process?.id ?? '',
      isDrained: Boolean(data?.isDrained),
    };
  };
  const listed = members.map(readMember);
  const isWhole = listed.every(({ state }) => state === 'alive');
  const hasMajority = site.leader !== undefined;
  return {
    id: clusterId,
    hasMajority,
    copies: site.copies,
    members: listed,
    removed,
    shortSpaces: isWhole ? [] : ['space-0'],
  };
}

export function readProblems(site) {
  return findWitness(site) ? listGaps(readCluster(site)) : ['no node answers'];
}

export function readDisk(site, node) {
  const host = site.hosts[node];
  if (!host?.isOn) return { kind: 'unknown', reason: 'the login has failed' };
  if (host.data?.isDamaged) return { kind: 'damaged', reason: 'its log is damaged' };
  if (!readCatalog(host)) return { kind: 'empty' };
  const { history, entries } = host.data;
  const last = { epoch: 1, sequence: entries.length };
  const epochs = [{ epoch: 1, sequence: 1, began_ms: null }];
  const copy = { voters: readCatalog(host).members, last, commit: last, filling: false, epochs };
  return {
    kind: 'data',
    history: { cluster: clusterId, ...history },
    lastWriteMs: entries.at(-1).at,
    copies: ['_catalog', 'space-0'].map((group) => ({ group, ...copy })),
  };
}

export function readDamage(site, nodes) {
  return nodes.flatMap((node) => {
    const { kind, reason } = readDisk(site, node);
    return kind === 'damaged' ? [{ node, reason }] : [];
  });
}

export function readGroups({ catalog: { members }, copies }) {
  return [
    { name: 'the catalog', holders: members },
    { name: 'the space space-0', holders: members.slice(0, copies) },
  ];
}

export function readConfigErrors({ process, hasTypo }) {
  return process && hasTypo ? ['line 3: unknown key'] : [];
}

export function readTurns(site, nodes, { keepsRelease }) {
  return nodes
    .filter((node) => site.isAlive(node))
    .map((node) => ({
      node,
      groups: readGroups(site),
      enabled: 'enabled',
      configErrors: keepsRelease ? readConfigErrors(site.hosts[node]) : [],
    }));
}

/** Waits as a task does, and fails as it does when the time is over. */
export async function waitFor({ site, step }, condition, failure) {
  for (let turn = 0; turn < 12; turn++) {
    await step();
    if (condition(site)) return;
  }
  throw new Failure('check-failed', failure);
}

export function awaitAllCopies(process) {
  return waitFor(
    process,
    (site) => readProblems(site).length === 0,
    'The cluster did not become healthy',
  );
}
