// Findings about the ports of a service: taken by another process, or out of the reach of other hosts.

import type { Listener } from '../model/network.ts';
import { isLoopback } from '../network/addresses.ts';
import { createFinding, type Finding } from './finding.ts';
import { formatCommand, formatList } from './format.ts';
import type { HostView } from './view.ts';

type Port = Pick<Listener, 'protocol' | 'port'>;

function isSamePort(one: Port, other: Port): boolean {
  return one.protocol === other.protocol && one.port === other.port;
}

function listListeners({ network }: HostView, ports: readonly Port[]): readonly Listener[] {
  return (network?.listeners ?? []).filter((one) => ports.some((port) => isSamePort(one, port)));
}

/** Returns the sockets on loopback, if the service has a public port on no other address. */
export function listLoopbackListeners(host: HostView): readonly Listener[] {
  const isHidden = (port: Port) => {
    const own = listListeners(host, [port]).filter(({ isOwn }) => isOwn);
    return own.length > 0 && own.every(({ address }) => isLoopback(address));
  };
  const hidden = host.ports.filter((port) => port.isPublic && isHidden(port));
  return listListeners(host, hidden).filter(({ address }) => isLoopback(address));
}

export function checkPorts(host: HostView): readonly Finding[] {
  const command = formatCommand(host, 'sudo', 'ss', '-lntup');
  const local = listLoopbackListeners(host).map(describeSocket);
  if (local.length > 0) {
    const evidence = [`It listens on ${formatList(local)}, which no other host can reach`];
    return [createFinding('listens-on-loopback', 'critical', host, { evidence, command })];
  }
  const listeners = listListeners(host, host.ports);
  const own = listeners.filter(({ isOwn, pid }) => isOwn || pid === host.service?.pid);
  // Where the service has a socket, it has got what it wanted, and others use another address.
  const evidence = listeners
    .filter((one) => one.pid !== null && !own.some((other) => isSamePort(one, other)))
    .map((one) => `${describeSocket(one)} is held by ${one.process}, process ${one.pid}`);
  if (evidence.length === 0) return [];
  return [createFinding('port-taken', 'critical', host, { evidence, command })];
}

function describeSocket({ protocol, address, port }: Listener): string {
  return `${protocol.toUpperCase()} ${address}:${port}`;
}
