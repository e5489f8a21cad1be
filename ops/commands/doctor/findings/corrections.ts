// The keys of the configuration that a finding is about, and their correction where the facts allow only one. No
// suggestion turns security off, or changes where the data is.
import { parseConfigError } from '../../../../cluster/contract/functions.ts';
import {
  isLoopback,
  listLoopbackListeners,
  readDetails,
  withPort,
} from '../../../../host/index.ts';
import type { NodeFacts } from '../facts.ts';
import type { Finding } from './finding.ts';
import { settingsOf } from './situation.ts';
import { isGuarded } from './traits.ts';
import type { NodeView } from './view.ts';

type Correction = { readonly key: string; readonly suggestion?: string | undefined };

const advertiseKey = 'cluster.network.advertise_addr';
const swimKey = 'cluster.network.swim_bind';
const seedsKey = 'cluster.discovery.seed_nodes';
/** These keys only tune a node, so it is as safe with their defaults as it was before. */
const tuning = /^(router|consolidation|log|cluster\.(swim|gossip|rebalance))\./;
/** These keys say where the data is, who the node is, or how many copies it keeps. */
const vitalKey = /root|path|file|node_id|enabled|factor|ack_/;

/**
 * Adds the key that a finding is about, and a suggestion for it if that is safe to follow. The nodes that have
 * joined the cluster show what is usual.
 */
export function addCorrection(one: Finding, views: readonly NodeView[]): Finding {
  const view = views.find(({ id }) => id === one.node);
  if (!view?.node.host || one.severity === 'notice') return one;
  const { node } = view;
  const peers = views
    .map((other) => other.node)
    .filter((other) => other !== node && other.api.health?.initialized);
  const { key, suggestion } = findCorrection(one, view, peers) ?? {};
  if (key === undefined) return one;
  const named: Finding = { ...one, object: { kind: 'key', name: key } };
  const isSafe = one.code === 'config-differs' || !lacksMore(node, peers);
  if (!isSafe || !suggestion) return named;
  return { ...named, suggestion };
}

/** Returns whether one corrected key would start the node without API keys, or outside its cluster. */
function lacksMore(node: NodeFacts, peers: readonly NodeFacts[]): boolean {
  const own = settingsOf(node);
  for (const peer of peers.map(settingsOf)) {
    if (peer?.keysFile && own?.keysFile === null) return true;
    if (peer?.clustered && own?.clustered === false) return true;
  }
  return false;
}

/** Returns the key that causes a finding. Most codes are not about a key, and have none. */
function findCorrection(
  one: Finding,
  view: NodeView,
  peers: readonly NodeFacts[],
): Correction | undefined {
  const { code, object } = one;
  const { node } = view;
  switch (code) {
    case 'config-invalid':
      return correctRefusal(readDetails(one).error ?? '');
    case 'config-differs':
      return object && correctDifference(object.name, node, peers);
    case 'listens-on-loopback': {
      const isHttp = listLoopbackListeners(view).some(({ protocol }) => protocol === 'tcp');
      return correctBind(isHttp ? 'server.http_bind' : swimKey, node, peers);
    }
    case 'address-changed': {
      const address = findOwnAddress(node, settingsOf(node)?.swimPort);
      return { key: advertiseKey, suggestion: address && `set ${advertiseKey}=${address}` };
    }
    case 'node-not-joined':
      return correctSeeds(node, peers);
    case 'data-of-another-node':
      return correctIdentity(node);
    default:
      return undefined;
  }
}

/** Reads the key from a node's refusal to start, and suggests removing it where nothing is lost by that. */
function correctRefusal(text: string): Correction | undefined {
  const { key, problem } = parseConfigError(text) ?? {};
  if (key === undefined) return undefined;
  if (isGuarded(key) || vitalKey.test(key)) return { key };
  // A key that is only misspelled, or in the wrong table, has a value that somebody wants.
  if (problem === 'unknown' || tuning.test(key)) return { key, suggestion: `unset ${key}` };
  return { key };
}

/** Suggests the value that the other nodes have, for the few keys where theirs is certainly right. */
function correctDifference(key: string, node: NodeFacts, peers: readonly NodeFacts[]): Correction {
  const own = settingsOf(node);
  if (key === 'security.auth_mode' && own?.keysFile === null)
    return { key, suggestion: `set ${key}=api_key` };
  if (key === 'cluster.enabled' && own?.clustered === false && own.seeds.length > 0)
    return { key, suggestion: `set ${key}=true` };
  if (key === swimKey) return correctGossipPort(node, peers);
  return { key };
}

/** Moves a node to the gossip port that all others use. If none of its seeds is a member, they come first. */
function correctGossipPort(node: NodeFacts, peers: readonly NodeFacts[]): Correction {
  const port = findOnly(peers.map((peer) => settingsOf(peer)?.swimPort));
  if (port === undefined) return { key: swimKey };
  const seeds = correctSeeds(node, peers);
  if (seeds !== undefined) return seeds;

  const assignments: string[] = [];
  for (const name of [swimKey, advertiseKey]) {
    const address = node.api.configuration?.[name];
    if (address !== undefined) assignments.push(`${name}=${address.replace(/\d+$/, `${port}`)}`);
  }
  if (assignments.length === 0) return { key: swimKey };
  return { key: swimKey, suggestion: `set ${assignments.join(' ')}` };
}

/** Suggests an address to listen on. That is every address only if all other nodes listen on every address too. */
function correctBind(key: string, node: NodeFacts, peers: readonly NodeFacts[]): Correction {
  const own = settingsOf(node);
  // A node that has lost its API keys must not be opened to the network.
  if (own?.keysFile === null && peers.some((peer) => settingsOf(peer)?.keysFile)) return { key };
  const port = key === swimKey ? own?.swimPort : own?.httpPort;
  const usual = findOnly(peers.map(({ api }) => api.configuration?.[key]));
  const address = usual === `0.0.0.0:${port}` ? usual : findOwnAddress(node, port);
  if (peers.length === 0 || address === undefined) return { key };
  return { key, suggestion: `set ${key}=${address}` };
}

/** Suggests a seed, but only if no present seed is a running member. */
function correctSeeds(node: NodeFacts, peers: readonly NodeFacts[]): Correction | undefined {
  const seeds = node.api.configuration?.[seedsKey]?.split(',');
  const members = peers.flatMap((peer) => {
    const { advertised, swimPort = 0 } = settingsOf(peer) ?? {};
    return advertised ? [advertised, peer.id].map((name) => withPort(name, swimPort)) : [];
  });
  if (!seeds || members.length === 0 || members.some((one) => seeds.includes(one)))
    return undefined;
  return { key: seedsKey, suggestion: `add the seed ${members[0]}` };
}

/** Corrects the node's id if the host's name and its data agree, because the file is then another host's. */
function correctIdentity(node: NodeFacts): Correction | undefined {
  if (node.host?.data?.node !== node.id) return undefined;
  const address = findOwnAddress(node, settingsOf(node)?.swimPort);
  const key = 'cluster.node_id';
  return { key, suggestion: address && `set ${key}=${node.id} ${advertiseKey}=${address}` };
}

/** Returns the address of the interface that leads to the other nodes, if there is exactly one. */
function findOwnAddress({ host }: NodeFacts, port = 0): string | undefined {
  const { interfaces = [], links = [] } = host?.network ?? {};
  const usable = interfaces.filter(
    ({ address }) => !isLoopback(address) && !address.startsWith('fe80:'),
  );
  const used = usable.filter(({ name, address }) =>
    links.some((link) => link.device === name && isIPv6(link.address) === isIPv6(address)),
  );
  const address = findOnly((used.length > 0 ? used : usable).map((one) => one.address));
  return address && withPort(address, port);
}

function isIPv6(address: string): boolean {
  return address.includes(':');
}

/** Returns the value that all elements have, or undefined if they differ. */
function findOnly<Value>(values: readonly Value[]): Value | undefined {
  return new Set(values).size === 1 ? values[0] : undefined;
}
