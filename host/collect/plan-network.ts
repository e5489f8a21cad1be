// Learns which ports a service has, and by which addresses and names its hosts reach each other. The functions are pure.
import { isIP } from 'node:net';
import { containsAddress, listAddresses, listCodeLines } from '../compare/context.ts';
import type { ServicePort } from '../findings/view.ts';
import { mentions } from '../model/change.ts';
import type { Host } from '../model/host.ts';
import { listFacts, type Snapshot } from '../model/snapshot.ts';
import { isLoopback } from '../network/addresses.ts';
import type { Peer } from './read-network.ts';

type Socket = { readonly address: string; readonly port: number };

/** Returns the TCP sockets on which the service listens. */
export function listSockets(snapshot: Snapshot): readonly Socket[] {
  return listFacts(snapshot, 'port').flatMap((line) => {
    // For example `tcp 0.0.0.0:80 nginx`, `tcp [::ffff:10.0.0.1]:9092 java` or `tcp *%eth0:53 dnsmasq`.
    const [, address, port] =
      /^tcp \[?(?:::ffff:)?([^\s\]%]+)\]?(?:%\S+)?:(\d+)(?: |$)/.exec(line) ?? [];
    return address === undefined ? [] : [{ address, port: Number(port) }];
  });
}

/** Returns the present state and the records back to the last planned work, which has made older ones obsolete. */
export function listValidStates({ now, records }: Host): readonly Snapshot[] {
  const planned = records.findIndex(({ name }) => name.endsWith('-planned'));
  return [now, ...(planned < 0 ? records : records.slice(0, planned + 1))];
}

/** Returns the ports that the service has or had on any host. One is public if it was not only on loopback. */
export function listKnownPorts(hosts: readonly Host[]): readonly ServicePort[] {
  const sockets = hosts.flatMap(listValidStates).flatMap(listSockets);
  return [...new Set(sockets.map(({ port }) => port))].map((port) => ({
    protocol: 'tcp',
    port,
    isPublic: sockets.some((one) => one.port === port && !isLoopback(one.address)),
  }));
}

export function readSettings({ now }: Host): string {
  return listFacts(now, 'config')
    .flatMap((path) => listCodeLines(now.files.get(path)?.text))
    .join('\n');
}

/**
 * Returns the address by which the other hosts should reach this one: one that they use, or else one on a network of
 * theirs. An address that two hosts have, such as that of a bridge for containers, leads nowhere.
 */
export function chooseAddress(host: Host, hosts: readonly Host[]): string | undefined {
  const others = hosts.filter((other) => other !== host);
  const own = listAddresses(host.now)
    .filter((address) => !others.some(({ now }) => listAddresses(now).includes(address)))
    .toSorted((a, b) => isIP(a) - isIP(b));
  const connected = others.flatMap(listValidStates).flatMap((state) => listFacts(state, 'peer'));
  const settings = others.map(readSettings).join('\n');
  const networks = others
    .flatMap(({ now }) => listFacts(now, 'address'))
    .map((line) => line.replace(/ .*/, ''));
  return (
    own.find((address) => connected.includes(address) || mentions(settings, address)) ??
    own.find((address) => listAliases(host).includes(address)) ??
    own.find((address) => networks.some((network) => containsAddress(network, address))) ??
    own[0]
  );
}

/** Returns each port of each host that other hosts should be able to connect to now. */
export function listPeers(hosts: readonly Host[]): readonly Peer[] {
  return hosts.flatMap((host) => {
    const usual = chooseAddress(host, hosts);
    const sockets = listSockets(host.now);
    return [...new Set(sockets.map(({ port }) => port))].flatMap((port) => {
      const addresses = sockets
        .filter((one) => one.port === port)
        .flatMap((one) => findReachableAddress(one, usual) ?? []);
      const address = addresses.find((one) => one === usual) ?? addresses[0];
      return address === undefined ? [] : [{ id: host.host, address, port }];
    });
  });
}

/** The families that each wildcard of `ss` stands for. */
const wildcards: Readonly<Record<string, readonly number[]>> = {
  '*': [4, 6],
  '0.0.0.0': [4],
  '::': [6],
};

function findReachableAddress({ address }: Socket, usual: string | undefined): string | undefined {
  const families = wildcards[address];
  if (families !== undefined) return families.includes(isIP(usual ?? '')) ? usual : undefined;
  return isLoopback(address) || address.startsWith('fe80:') ? undefined : address;
}

/** Returns the name by which the operator logs in, and the one that the host gives itself. */
export function listAliases({ host, now }: Host): readonly string[] {
  return [...new Set([host.replace(/.*@/, ''), ...listFacts(now, 'hostname')])];
}

/** Returns the names of other hosts that the settings use as addresses. Elsewhere such a word may be only a label. */
export function listPeerNames(host: Host, hosts: readonly Host[]): readonly string[] {
  // For example `https://db-b`, `host=db-b`, `server db-b;` or `db-b:2380`.
  const asAddress = /(?<=\/\/|\bhost ?= ?['"]?|\bserver\s+)[\w.-]+|[\w.-]+(?=:\d)/g;
  const used: readonly string[] = readSettings(host).match(asAddress) ?? [];
  const own = listAliases(host);
  return [...new Set(hosts.flatMap(listAliases))].filter(
    (name) => used.includes(name) && !own.includes(name) && !isLoopback(name) && !isIP(name),
  );
}

/** Returns the names and addresses of this host at which any settings expect TLS on a port of the service. */
export function listTlsNames(host: Host, hosts: readonly Host[]): readonly string[] {
  const own = [...listAliases(host), ...listAddresses(host.now)];
  const ports = listKnownPorts(hosts).map(({ port }) => port);
  // For example `https://db-b:2380` or `https://[fd00::2]`.
  const url = /https:\/\/(?:([\w.-]+)|\[([\da-f:]+)\])(?::(\d+))?/g;
  const urls = [...hosts.map(readSettings).join('\n').matchAll(url)];
  return own.filter((name) =>
    urls.some(
      ([, plain, bracketed, port = '443']) =>
        (plain ?? bracketed) === name && ports.includes(Number(port)),
    ),
  );
}
