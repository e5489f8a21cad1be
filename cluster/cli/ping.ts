/** `engram ping`: whether a node answers on its SWIM socket. */
import { isIPv6 } from 'node:net';
import { StartError, sentenceOf } from '../errors.ts';
import type { Clock } from '../io/clock.ts';
import type { Random } from '../io/random.ts';
import { parseAddress } from '../net/address.ts';
import { FaultyTransport } from '../net/faulty-transport.ts';
import { createResolver } from '../net/hosts.ts';
import { LinkFaults } from '../net/link-faults.ts';
import { sealTransport } from '../net/sealed-transport.ts';
import { datagramBytesMax, sealBytes } from '../net/transport.ts';
import { openUdpTransport } from '../net/udp-transport.ts';
import { readSigner } from '../node/secret-files.ts';
import { type CallAnswer, callNode } from '../swim/caller.ts';
import type { PingWork } from './ping-arguments.ts';

export type PingOutput = { readonly text: string; readonly answered: boolean };

export type PingEdges = {
  readonly clock: Clock;
  readonly random: Random;
  readonly hostsFile: string | null;
  /** The faults of the test node that this ping comes from; null: links are as they are. */
  readonly faultsFile: string | null;
};

export async function runPing(ping: PingWork, edges: PingEdges): Promise<PingOutput> {
  const outputs = await Promise.all(ping.addresses.map((name) => pingOne(name, ping, edges)));
  return {
    text: outputs.map(({ text }) => text).join(''),
    answered: outputs.every(({ answered }) => answered),
  };
}

async function pingOne(
  name: string,
  { node, secretFile, timeoutMs, json }: PingWork,
  { clock, random, hostsFile, faultsFile }: PingEdges,
): Promise<PingOutput> {
  const signer = secretFile === null ? null : await readSigner(secretFile);
  const address = await createResolver({ hostsFile })(name).catch((cause: unknown) => {
    throw new StartError(sentenceOf(cause), { cause });
  });
  const bind = isIPv6(parseAddress(address)?.host ?? '') ? '[::]:0' : '0.0.0.0:0';
  const socket = await openUdpTransport(bind, datagramBytesMax + (signer === null ? 0 : sealBytes));
  const links = new LinkFaults(random);
  if (faultsFile !== null) {
    const { readInitialFaults } = await import('../node/fault-edges.ts');
    links.replace((await readInitialFaults(faultsFile)).links);
  }
  const wire = faultsFile === null ? socket : new FaultyTransport(socket, links, clock);
  const transport = signer === null ? wire : sealTransport(wire, signer, () => undefined);
  const caller = `engram-ping-${random.fraction().toString(36).slice(2)}`;
  try {
    const answer = await callNode(transport, clock, { address, node, caller, timeoutMs });
    const answered = answer.node !== null;
    return { answered, text: json ? toJson(address, answer) : describe(address, node, answer) };
  } finally {
    await transport.close();
  }
}

function toJson(address: string, answer: CallAnswer): string {
  const { node, roundTripMs, pings, otherNode, members } = answer;
  const shown = {
    answered: node !== null,
    address,
    node_id: node,
    round_trip_ms: roundTripMs === null ? null : Math.round(roundTripMs * 1_000) / 1_000,
    pings,
    other_node: otherNode,
    members,
  };
  return `${JSON.stringify(shown)}\n`;
}

function describe(address: string, wanted: string | null, answer: CallAnswer): string {
  const { node, roundTripMs, pings, otherNode } = answer;
  if (node !== null) return `${node} at ${address} answered in ${roundTripMs?.toFixed(1)} ms\n`;
  if (otherNode !== null && wanted !== null) {
    return `${address} is ${otherNode}, not ${wanted}\n`;
  }
  return `No answer from ${address} to ${Math.max(pings, 1)} pings\n`;
}
