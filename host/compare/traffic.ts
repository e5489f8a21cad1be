// The packets of the service, and whether the conditions of a firewall rule can match one of them.
import { isIP } from 'node:net';
import { listFacts } from '../model/snapshot.ts';
import { listFlows } from '../network/blocks.ts';
import type { Condition, Field, Packet } from '../network/packet.ts';
import { readOption } from '../network/routes.ts';
import { type Context, listAddresses } from './context.ts';
import { listPeerDevices } from './routing.ts';

/** Every kind of packet may travel between any two ends. They are listed apart, because a service can have many clients. */
export type Traffic = {
  /** Packets for each port, device, direction, state and size. */
  readonly kinds: readonly Packet[];
  /** Packets for each pair of addresses, in both directions. */
  readonly ends: readonly Packet[];
};

/** This stands for any client of a service that had no connection when it was looked at. */
const anyClient = '1.0.0.0';
/** This stands for the ports of a service that has none, and only connects to others. */
const noPort = { protocol: 'tcp', port: 0 };
const addressFields: readonly Field[] = ['saddr', 'daddr', 'family'];

function listPorts({ before, now }: Context) {
  // tcp 0.0.0.0:5432 postgres
  const facts = new Set([...listFacts(before, 'port'), ...listFacts(now, 'port')]);
  const ports = [...facts].flatMap((fact) => {
    const [, protocol, port] = /^(\w+) \S*:(\d+) /.exec(fact) ?? [];
    return protocol === undefined ? [] : { protocol, port: Number(port) };
  });
  return ports.length > 0 ? ports : [noPort];
}

/** Without a known way to a peer, packets may use any device that has an address. */
function listDevices(context: Context): readonly string[] {
  const toPeers = listPeerDevices(context);
  if (toPeers.length > 0) return toPeers;
  const addressed = listFacts(context.before, 'address').map((fact) => readOption(fact, 'dev'));
  return [...new Set(['', ...addressed.filter((device) => device !== undefined)])];
}

function listKinds(context: Context): readonly Packet[] {
  return listDevices(context).flatMap((device) =>
    listPorts(context).flatMap(({ protocol, port }) => {
      const end = { address: anyClient, port, swimPort: port };
      // The peers are taken to listen on the same ports.
      const packets = listFlows(end, { ...end }, device).map(({ packet }) => packet);
      return packets.filter((packet) => packet.protocol === protocol);
    }),
  );
}

function listEnds(context: Context): readonly Packet[] {
  const peers = context.peers.length > 0 ? context.peers : [anyClient];
  const addresses = listAddresses(context.before);
  return peers.flatMap((peer) => {
    const own = addresses.filter((address) => isIP(address) === isIP(peer));
    const unspecified = isIP(peer) === 6 ? '::' : '0.0.0.0';
    return (own.length > 0 ? own : [unspecified])
      .flatMap((address) => listFlows({ address, port: noPort.port }, { address: peer }, ''))
      .map(({ packet }) => packet);
  });
}

export function listTraffic(context: Context): Traffic {
  return { kinds: listKinds(context), ends: listEnds(context) };
}

/** Returns whether some packet of the service in this direction may pass all conditions. */
export function canMatch(
  traffic: Traffic,
  direction: Packet['direction'],
  conditions: readonly Condition[],
): boolean {
  const hasMatch = (packets: readonly Packet[], tested: readonly Condition[]) =>
    packets.some(
      (packet) =>
        packet.direction === direction && tested.every(({ test }) => test(packet) !== false),
    );
  const onKind = conditions.filter(({ field }) => !addressFields.includes(field));
  // "All but these addresses" also matches the clients that were not connected just then.
  const onEnds = conditions.filter(
    ({ field, isNegated }) => addressFields.includes(field) && !isNegated,
  );
  return hasMatch(traffic.kinds, onKind) && hasMatch(traffic.ends, onEnds);
}
