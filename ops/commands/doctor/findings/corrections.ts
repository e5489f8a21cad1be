// The keys of the configuration that a finding is about, and their correction where the facts leave no doubt. No
// suggestion turns security off, or changes where the data is.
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
/** With their defaults, a node is as safe as before. */
const tuning = /^(router|consolidation|log|cluster\.(swim|gossip|rebalance))\./;

export function addCorrection(one: Finding, views: readonly NodeView[]): Finding {
  const view = views.find(({ id }) => id === one.node);
  if (!view?.node.host || one.severity === 'notice') return one;
  const { node } = view;
  const peers = views
    .map((other) => other.node)
    .filter((other) => other !== node && other.api.health?.initialized);
  const { key, suggestion } = findCorrection(one, view, peers) ?? {};
  if (key === undefined) return one;
  const isSafe = one.code === 'config-differs' || !lacksMore(node, peers);
  return {
    ...one,
    object: { kind: 'key', name: key },
    ...(isSafe && suggestion && { suggestion }),
  };
}

/** One corrected key would start it on its data without API keys, or outside its cluster. */
function lacksMore(node: NodeFacts, peers: readonly NodeFacts[]): boolean {
  const own = settingsOf(node);
  return peers
    .map(settingsOf)
    .some(
      (peer) =>
        (peer?.keysFile && own?.keysFile === null) || (peer?.clustered && own?.clustered === false),
    );
}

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

function correctRefusal(text: string): Correction | undefined {
  const [, kind, key] = /Unexpected (key|value for) `([\w.-]+)`/.exec(text) ?? [];
  if (key === undefined) return undefined;
  // A key may also be misspelled, or in the wrong table.
  const isVital = isGuarded(key) || /root|path|file|node_id|enabled|factor|ack_/.test(key);
  const isAlien = kind === 'key' && !text.includes('did you mean');
  return {
    key,
    suggestion: !isVital && (isAlien || tuning.test(key)) ? `unset ${key}` : undefined,
  };
}

function correctDifference(key: string, node: NodeFacts, peers: readonly NodeFacts[]): Correction {
  const own = settingsOf(node);
  if (key === 'security.auth_mode' && own?.keysFile === null)
    return { key, suggestion: `set ${key}=api_key` };
  if (key === 'cluster.enabled' && own?.clustered === false && own.seeds.length > 0)
    return { key, suggestion: `set ${key}=true` };
  const port = findOnly(peers.map((peer) => settingsOf(peer)?.swimPort));
  if (key !== swimKey || port === undefined) return { key };
  const moved = [swimKey, advertiseKey].flatMap((name) => {
    const value = node.api.configuration?.[name];
    return value === undefined ? [] : `${name}=${value.replace(/\d+$/, `${port}`)}`;
  });
  return correctSeeds(node, peers) ?? { key, suggestion: moved[0] && `set ${moved.join(' ')}` };
}

/** On all addresses only if every other node does that too. */
function correctBind(key: string, node: NodeFacts, peers: readonly NodeFacts[]): Correction {
  const own = settingsOf(node);
  if (own?.keysFile === null && peers.some((peer) => settingsOf(peer)?.keysFile)) return { key };
  const port = key === swimKey ? own?.swimPort : own?.httpPort;
  const usual = findOnly(peers.map(({ api }) => api.configuration?.[key]));
  const address = usual === `0.0.0.0:${port}` ? usual : findOwnAddress(node, port);
  return { key, suggestion: peers[0] && address && `set ${key}=${address}` };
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
    ({ address }) => !isLoopback(address) && !/^fe80:/.test(address),
  );
  const used = usable.filter(({ name, address }) =>
    links.some(
      (link) => link.device === name && link.address.includes(':') === address.includes(':'),
    ),
  );
  const address = findOnly((used.length > 0 ? used : usable).map((one) => one.address));
  return address && withPort(address, port);
}

function findOnly<Value>(values: readonly Value[]): Value | undefined {
  return new Set(values).size === 1 ? values[0] : undefined;
}
