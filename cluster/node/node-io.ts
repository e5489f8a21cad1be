/** A node's access to the outside of its process; the disk, the clock and randomness are passed in separately. */

import { performance } from 'node:perf_hooks';
import type { DiskSpace } from '../io/disk.ts';
import type { Transport } from '../net/transport.ts';
import { openUdpTransport } from '../net/udp-transport.ts';
import { type PeerCalls, PeerClient, type PeerClientOptions } from '../rpc/client.ts';
import { HostLoadSampler } from './reports/host-load.ts';

export type NodeIo = {
  /** Binds the SWIM socket to `ip:port`; no datagram is larger than `bytesMax`. */
  readonly openDatagrams: (bind: string, bytesMax: number) => Promise<Transport>;
  /** Creates the client for requests to other nodes. */
  readonly callPeers: (options: PeerClientOptions) => PeerCalls;
  /** Samples the load of the host; `readSpace` tells what is left on the disk of the data directory. */
  readonly sampleLoad: (
    readSpace: () => Promise<DiskSpace | null>,
  ) => Pick<HostLoadSampler, 'sample'>;
  /** How long the process has had nothing to do since its start, milliseconds. */
  readonly idleMs: () => number;
};

/** The real implementations: TCP, UDP, and the figures of the kernel. */
export const systemIo: NodeIo = {
  openDatagrams: openUdpTransport,
  callPeers: (options) => new PeerClient(options),
  idleMs: () => performance.nodeTiming.idleTime,
  sampleLoad: (readSpace) => new HostLoadSampler(readSpace),
};
