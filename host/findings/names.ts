// Findings about the names and addresses by which the hosts call themselves and each other.
import { isIP } from 'node:net';
import { isLoopback } from '../network/addresses.ts';
import type { HostCode } from './codes.ts';
import { createFinding, type Finding } from './finding.ts';
import { formatCommand, formatList } from './format.ts';
import { type HostView, rateUntilRestart } from './view.ts';

export function checkNames(host: HostView, hosts: readonly HostView[]): readonly Finding[] {
  if (host.network === null) return [];
  return [...checkAdvertised(host, hosts), ...checkPeerNames(host, hosts)];
}

function listOwnAddresses({ network }: HostView): readonly string[] {
  return (network?.interfaces ?? [])
    .map(({ address }) => address)
    .filter((address) => !isLoopback(address));
}

/**
 * Says which address a name should have. Of a host's several addresses, only one that the other hosts know is
 * certain. Pages read this line, so its wording must stay.
 */
function adviseAddress(
  name: string,
  owner: HostView,
  hosts: readonly HostView[],
  restarts = false,
): string | undefined {
  const own = listOwnAddresses(owner);
  const known = hosts.flatMap(({ network }) => network?.names[name] ?? []);
  const candidates = [owner.address, ...known];
  if (own.length === 1) candidates.push(...own);
  const address = candidates.find((one) => one !== undefined && own.includes(one));
  if (address === undefined) return undefined;
  return `The name ${name} should be ${address} (restart: ${restarts ? 'yes' : 'no'})`;
}

/**
 * Returns whether no other host reaches this one. Behind NAT, a service advertises an address that its host does not
 * have, and is reached all the same.
 */
function isOutOfReach(host: HostView, hosts: readonly HostView[]): boolean {
  const isReached = hosts
    .filter((other) => other !== host)
    .flatMap(({ network }) => network?.links ?? [])
    .some(({ to, tcp }) => to === host.id && tcp !== 'blocked');
  return !isReached && (host.responds || (host.isMissed && host.service?.state === 'failing'));
}

/** Checks the name or the address that the service gives the others for itself. */
function checkAdvertised(host: HostView, hosts: readonly HostView[]): readonly Finding[] {
  const name = host.advertised;
  if (name === null || hosts.length < 2) return [];
  // An empty list means that the lookup failed, and no list that none was made.
  const [resolved] = isIP(name) ? [name] : (host.network?.names[name] ?? [null]);
  if (resolved !== undefined) return checkAdvertisedAddress(host, hosts, name, resolved);
  return [
    createFinding('name-unresolved', rateUntilRestart(host), host, {
      evidence: [
        `Its host cannot resolve ${name}, the name that the node advertises`,
        adviseAddress(name, host, hosts, !host.responds),
      ],
      command: formatCommand(host, 'getent', 'ahosts', name),
      object: { kind: 'name', name },
    }),
  ];
}

/** Checks that the advertised name leads to the host itself. `resolved` is null if the name was not looked up. */
function checkAdvertisedAddress(
  host: HostView,
  hosts: readonly HostView[],
  name: string,
  resolved: string | null,
): readonly Finding[] {
  const command = formatCommand(host, 'getent', 'ahosts', name);
  const object = { kind: 'name', name } as const;
  const own = listOwnAddresses(host);
  const address = (host.responds ? host.address : undefined) ?? resolved;
  if (address === null || !isIP(address) || own.length === 0) return [];
  const isAlien = (one: string | null) => one !== null && !own.includes(one);
  const isLost = isOutOfReach(host, hosts);
  // An address that is not the host's own may be that of a NAT gateway, but a loopback address never is.
  const isHarmful = isLoopback(resolved ?? '') || isLost;
  if (!isIP(name) && isAlien(resolved) && isHarmful) {
    const evidence = [
      `On its host, ${name} is ${resolved}; the host has ${formatList(own)}`,
      adviseAddress(name, host, hosts, isAlien(address)),
    ];
    const severity = isAlien(address) ? 'critical' : 'warning';
    return [createFinding('name-wrong-address', severity, host, { evidence, command, object })];
  }
  if (!isAlien(address) || !isLost) return [];
  return [
    createFinding('address-changed', 'critical', host, {
      evidence: [`The node advertises ${address}, and its host has ${formatList(own)}`],
      command: formatCommand(host, 'ip', '-brief', 'address'),
    }),
  ];
}

type PeerName = {
  readonly name: string;
  readonly addresses: readonly string[];
  readonly peer: HostView;
};

/** Returns the names that lead to other hosts. Settings may well name one that has gone, or is still to come. */
function listPeerNames(host: HostView, hosts: readonly HostView[]): readonly PeerName[] {
  const { names = {} } = host.network ?? {};
  // The lookups end in any order. A page corrects the first name, so that must be the same in every call.
  return Object.keys(names)
    .toSorted()
    .flatMap((name) => {
      const addresses = names[name] ?? [];
      const peer = hosts.find((other) => other !== host && other.aliases.includes(name));
      return peer === undefined ? [] : [{ name, addresses, peer }];
    });
}

/** Returns whether a peer's name resolves, but to none of that peer's addresses. */
function leadsElsewhere({ addresses, peer }: PeerName): boolean {
  const own = listOwnAddresses(peer);
  const isRight = (address: string) => own.includes(address) || address === peer.address;
  return addresses.length > 0 && own.length > 0 && !addresses.some(isRight);
}

/** Checks that the host resolves the names of its peers, and to their real addresses. */
function checkPeerNames(host: HostView, hosts: readonly HostView[]): readonly Finding[] {
  const { peerTerm = 'peer' } = host.traits;
  const report = (code: HostCode, entries: readonly PeerName[], lines: readonly string[]) => {
    const [first] = entries;
    if (first === undefined) return [];
    // The names are corrected one at a time, and the next one must not look like the same finding.
    const object = { kind: 'name', name: first.name } as const;
    // A service needs the names only to find the others. Until it has, they are the cause of its trouble.
    const isCause = host.isCutOff && entries.some(({ peer }) => peer.responds);
    const evidence = [
      ...lines,
      ...entries.map(({ name, peer }) => adviseAddress(name, peer, hosts)),
    ];
    const command = formatCommand(host, 'getent', 'ahosts', ...entries.map(({ name }) => name));
    return [
      createFinding(code, isCause ? 'critical' : 'warning', host, { evidence, command, object }),
    ];
  };
  const known = listPeerNames(host, hosts);
  const unresolved = known.filter(
    ({ addresses, peer }) => addresses.length === 0 && peer.service !== null,
  );
  const unresolvedLine = `Its host cannot resolve the ${peerTerm}s ${formatList(unresolved.map(({ name }) => name))}`;
  const wrong = known.filter(leadsElsewhere);
  const wrongLines = wrong.map(
    ({ name, addresses, peer }) =>
      `On its host, the ${peerTerm} ${name} is ${formatList(addresses)}; that host has ${formatList(listOwnAddresses(peer))}`,
  );
  return [
    ...report('name-unresolved', unresolved, [unresolvedLine]),
    ...report('name-wrong-address', wrong, wrongLines),
  ];
}
