// The relay process in the network of one node. Reads one plan per line from stdin, applies it and prints `ok`; exits
// when stdin ends. `relay-plan.ts` explains how packets get here.
import { createSocket, type Socket } from 'node:dgram';
import { once } from 'node:events';
import { connect, createServer, type Server, type Socket as Stream } from 'node:net';
import { createInterface } from 'node:readline';
import { setTimeout as pause } from 'node:timers/promises';
import {
  type RelayEffect,
  type RelayedPeer,
  type RelayPlan,
  type ServicePorts,
  streamPort,
} from './relay-plan.ts';

type Relayed = { peer: RelayedPeer; readonly close: () => void };

const relayed = new Map<string, Relayed>();

/** Effects are looked up per packet, so that a plan with new numbers applies to open connections too. */
async function carryOut({ address, ports, peers }: RelayPlan): Promise<void> {
  for (const [key, { close }] of relayed) {
    if (peers.some((peer) => keyOf(peer) === key)) continue;
    close();
    relayed.delete(key);
  }
  for (const peer of peers) {
    const known = relayed.get(keyOf(peer));
    if (known === undefined) relayed.set(keyOf(peer), await open(address, ports, peer));
    else known.peer = peer;
  }
}

function keyOf({ peer, port, alias }: RelayedPeer): string {
  return `${peer} ${port} ${alias}`;
}

async function open(address: string, ports: ServicePorts, first: RelayedPeer): Promise<Relayed> {
  const streams = new Set<Stream>();
  const taking = await bound(address, first.port);
  const giving = await bound(first.alias, first.port);
  const servers = ports.tcp.map((port) =>
    createServer({ allowHalfOpen: true }, (outer) =>
      join(outer, { host: address, port }, opened, streams),
    ),
  );
  const opened: Relayed = {
    peer: first,
    close() {
      taking.close();
      giving.close();
      for (const server of servers) server.close();
      for (const stream of streams) stream.destroy();
    },
  };
  taking.on('message', (bytes, sender) => {
    for (const delay of passages(opened.peer.inward)) {
      setTimeout(() => {
        if (relayed.get(keyOf(opened.peer)) !== opened) return;
        if (sender.port === ports.udp) giving.send(bytes, ports.udp, address);
        else
          sendOnce(
            bytes,
            { address: first.alias, port: sender.port },
            { address, port: ports.udp },
          );
      }, delay);
    }
  });
  for (const [index, server] of servers.entries())
    await listening(server, address, streamPort(first.port, index));
  return opened;
}

/** The delay of each copy of a datagram, in milliseconds. */
function passages(effect: RelayEffect): readonly number[] {
  const held = Math.random() < effect.reorder ? effect.reorder_ms : 0;
  const delay = effect.delay_ms + Math.random() * effect.jitter_ms + held;
  return Math.random() < effect.duplicate ? [delay, delay + 1] : [delay];
}

function join(
  outer: Stream,
  service: { readonly host: string; readonly port: number },
  opened: Relayed,
  streams: Set<Stream>,
): void {
  const inner = connect({
    ...service,
    localAddress: opened.peer.alias,
    noDelay: true,
    allowHalfOpen: true,
  });
  outer.setNoDelay(true);
  const ends = [outer, inner] as const;
  for (const end of ends) {
    streams.add(end);
    end.on('error', () => undefined);
    end.on('close', (hadError) => {
      streams.delete(end);
      // After an orderly end, what is still delayed must arrive.
      if (hadError) for (const other of ends) other.destroy();
    });
  }
  pass(outer, inner, () => opened.peer.inward);
  pass(inner, outer, () => opened.peer.outward);
}

/** TCP delivers in order, so a delayed packet also delays those behind it. */
function pass(from: Stream, to: Stream, effect: () => RelayEffect): void {
  let queue = Promise.resolve();
  const later = (action: () => void): void => {
    const { delay_ms: delay, jitter_ms: jitter } = effect();
    const due = performance.now() + delay + Math.random() * jitter;
    // Timers of different lengths can fire out of order, and up to two milliseconds early.
    queue = queue.then(async () => {
      while (performance.now() < due) await pause(Math.max(1, due - performance.now()));
      action();
    });
  };
  from.on('data', (bytes) => later(() => to.writable && to.write(bytes)));
  from.on('end', () => later(() => to.end()));
}

/** For datagrams from outside, such as an operator's ping: the answer must go to the original source port. */
function sendOnce(
  bytes: Buffer,
  from: { readonly address: string; readonly port: number },
  to: typeof from,
): void {
  const socket = createSocket({ type: 'udp4', reuseAddr: true });
  // Counts as a lost datagram.
  socket.on('error', () => socket.close());
  socket.bind(from.port, from.address, () =>
    socket.send(bytes, to.port, to.address, () => socket.close()),
  );
}

async function bound(address: string, port: number): Promise<Socket> {
  const socket = createSocket('udp4');
  const listens = once(socket, 'listening');
  socket.bind(port, address);
  await listens;
  socket.on('error', () => undefined);
  return socket;
}

async function listening(server: Server, address: string, port: number): Promise<void> {
  server.listen(port, address);
  await once(server, 'listening');
  server.on('error', () => undefined);
}

/** Runs until stdin ends. */
export async function serveAsRelay(): Promise<void> {
  for await (const line of createInterface({ input: process.stdin })) {
    try {
      await carryOut(JSON.parse(line) as RelayPlan);
      process.stdout.write('ok\n');
    } catch (error) {
      process.stdout.write(`${error instanceof Error ? error.message : String(error)}\n`);
    }
  }
}
