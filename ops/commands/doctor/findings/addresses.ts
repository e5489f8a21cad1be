// Findings about names, addresses and ports of one host.
import { isIP } from 'node:net';
import type { Facts, Listener, Network, NodeFacts } from '../facts.ts';
import { type Finding, finding, list, on } from './finding.ts';
import { isLoopback, missedBy, ownLink, responds, settingsOf, untilRestart } from './situation.ts';

export function addressFindings(facts: Facts): readonly Finding[] {
  return facts.nodes.flatMap((node) => {
    const network = node.host?.network;
    if (!network) return [];
    return [
      ...ports(node, facts),
      ...advertised(node, network, facts),
      ...seeds(node, network, facts),
    ];
  });
}

function onOwnPorts(node: NodeFacts): readonly Listener[] {
  const settings = settingsOf(node);
  return (node.host?.network?.listeners ?? []).filter(({ protocol, port }) =>
    protocol === 'tcp'
      ? port === settings?.httpPort
      : settings?.clustered && port === settings.swimPort,
  );
}

export function listensOnLoopback(node: NodeFacts): boolean {
  return onOwnPorts(node).some(({ isOwn, address }) => isOwn && isLoopback(address));
}

function ports(node: NodeFacts, { nodes }: Facts): readonly Finding[] {
  const command = on(node, 'sudo', 'ss', '-lntup');
  const describe = ({ protocol, address, port }: Listener) =>
    `${protocol.toUpperCase()} ${address}:${port}`;
  if (listensOnLoopback(node) && nodes.length > 1) {
    const local = onOwnPorts(node).filter(({ address }) => isLoopback(address));
    const evidence = [`It listens on ${list(local.map(describe))}, which no other host can reach`];
    return [finding('listens-on-loopback', 'critical', node, { evidence, command })];
  }
  const listeners = onOwnPorts(node);
  // Where the service has a socket, it has got what it wanted, and others use another address.
  const foreign = listeners.filter(
    ({ protocol, pid }) =>
      pid !== null &&
      !listeners.some(
        (one) => one.protocol === protocol && (one.isOwn || one.pid === node.host?.service.pid),
      ),
  );
  if (foreign.length === 0) return [];
  const evidence = foreign.map(
    (one) => `${describe(one)} is held by ${one.process}, process ${one.pid}`,
  );
  return [finding('port-taken', 'critical', node, { evidence, command })];
}

function addressesOf({ host }: NodeFacts): readonly string[] {
  return (host?.network?.interfaces ?? [])
    .map(({ address }) => address)
    .filter((a) => !isLoopback(a));
}

/** Pages read this line. Of several addresses, only one that the cluster knows the host by is certain. */
function adviseAddress(name: string, owner: NodeFacts, nodes: Facts['nodes'], restarts = false) {
  const own = addressesOf(owner);
  const known = nodes.flatMap(({ host }) => host?.network?.names[name] ?? []);
  const address = [ownLink(owner)?.address, ...known, ...(own.length === 1 ? own : [])].find(
    (one) => own.includes(one ?? ''),
  );
  return address && `The name ${name} should be ${address} (restart: ${restarts ? 'yes' : 'no'})`;
}

function advertised(node: NodeFacts, { names }: Network, facts: Facts): readonly Finding[] {
  const settings = settingsOf(node);
  const name = settings?.advertised ?? null;
  if (name === null || !settings?.clustered || facts.nodes.length < 2) return [];
  const command = on(node, 'getent', 'ahosts', name);
  const [resolved] = isIP(name) ? [name] : (names[name] ?? [null]);
  if (resolved === undefined) {
    const evidence = [
      `Its host cannot resolve ${name}, the name that the node advertises`,
      adviseAddress(name, node, facts.nodes, !responds(node)),
    ];
    return [finding('name-unresolved', untilRestart(node), node, { evidence, command })];
  }
  const own = addressesOf(node);
  const address = (responds(node) ? ownLink(node)?.address : undefined) ?? resolved;
  if (address === null || !isIP(address) || own.length === 0) return [];
  const isAlien = (one: string | null) => one !== null && !own.includes(one);
  // Behind NAT, a node advertises an address that its host does not have, and is reached all the same.
  const isReached = facts.nodes.some((other) =>
    other.host?.network?.links.some(
      (link) => other !== node && link.to === node.id && link.tcp !== 'blocked',
    ),
  );
  const isLost =
    !isReached &&
    (responds(node) ||
      (missedBy(node, facts).length > 0 && node.host?.service.state === 'failing'));
  if (!isIP(name) && isAlien(resolved) && (isLoopback(resolved ?? '') || isLost)) {
    const evidence = [
      `On its host, ${name} is ${resolved}; the host has ${list(own)}`,
      adviseAddress(name, node, facts.nodes, isAlien(address)),
    ];
    const severity = isAlien(address) ? 'critical' : 'warning';
    return [finding('name-wrong-address', severity, node, { evidence, command })];
  }
  if (!isAlien(address) || !isLost) return [];
  return [
    finding('address-changed', 'critical', node, {
      evidence: [`The node advertises ${address}, and its host has ${list(own)}`],
      command: on(node, 'ip', '-brief', 'address'),
    }),
  ];
}

/** Only seeds that are nodes of the cluster: a list may well name one that has gone, or is still to come. */
function seeds(node: NodeFacts, { names }: Network, { nodes }: Facts): readonly Finding[] {
  const known = Object.entries(names).flatMap(([name, addresses]) => {
    const peer = nodes.find(
      (other) =>
        other !== node &&
        [other.id, settingsOf(other)?.advertised, new URL(other.url).hostname].includes(name),
    );
    return peer === undefined ? [] : [{ name, addresses, peer }];
  });
  const unresolved = known.filter(
    ({ addresses, peer }) => addresses.length === 0 && peer.host !== null,
  );
  const wrong = known.filter(({ addresses, peer }) => {
    const right = [...addressesOf(peer), ownLink(peer)?.address];
    return (
      addresses.length > 0 &&
      addressesOf(peer).length > 0 &&
      !addresses.some((one) => right.includes(one))
    );
  });
  // A node needs its seeds only to find the others. Until it has, they are the cause, and the lost majority the effect.
  const isLost = node.api.partition?.majority === false || node.api.health?.initialized === false;
  const report = (code: Finding['code'], entries: typeof known, evidence: readonly string[]) =>
    entries.length === 0
      ? []
      : [
          finding(
            code,
            isLost && entries.some(({ peer }) => responds(peer)) ? 'critical' : 'warning',
            node,
            {
              evidence: [
                ...evidence,
                ...entries.map(({ name, peer }) => adviseAddress(name, peer, nodes)),
              ],
              command: on(node, 'getent', 'ahosts', ...entries.map(({ name }) => name)),
            },
          ),
        ];
  return [
    ...report('name-unresolved', unresolved, [
      `Its host cannot resolve the seeds ${list(unresolved.map(({ name }) => name))}`,
    ]),
    ...report(
      'name-wrong-address',
      wrong,
      wrong.map(
        ({ name, addresses, peer }) =>
          `On its host, the seed ${name} is ${list(addresses)}; that host has ${list(addressesOf(peer))}`,
      ),
    ),
  ];
}
