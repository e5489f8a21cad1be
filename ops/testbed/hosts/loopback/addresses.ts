// Reserves the addresses 127.0.CLUSTER.* of this machine for one cluster.

import { createServer, type Server } from 'node:net';
import { adviseContainer } from '../../../../lab/index.ts';
import { Failure } from '../../../cli/failure.ts';
import { ports } from '../../../client/ports.ts';

const mostClusters = 254;
/** Last number of the address whose bound socket reserves a cluster number. */
const markHost = 254;

/**
 * Reserves a cluster number that no other user or process on this machine has. The lock is a bound socket: it has no
 * race conditions and is released when its process ends for any reason. Keep the server open.
 */
export async function takeClusterNumber(hosts: number): Promise<{
  readonly number: number;
  readonly mark: Server;
}> {
  for (let number = 1; number <= mostClusters; number += 1) {
    const mark = await bindAddress(number, markHost, ports.http, hosts);
    if (mark === undefined) continue;
    // macOS has only those addresses that somebody has added.
    for (let host = 1; host <= hosts; host += 1)
      (await bindAddress(number, host, 0, hosts))?.close();
    return { number, mark };
  }
  throw new Failure(
    'could-not',
    `Every address 127.0.1-${mostClusters}.${markHost}:${ports.http} is taken`,
    {
      hint: `stop clusters that you do not need, or the program that listens on 0.0.0.0:${ports.http}`,
    },
  );
}

async function bindAddress(
  number: number,
  host: number,
  port: number,
  hosts: number,
): Promise<Server | undefined> {
  const address = `127.0.${number}.${host}`;
  const { promise, resolve, reject } = Promise.withResolvers<Server | undefined>();
  const server = createServer((socket) => socket.destroy());
  server.once('error', (error: NodeJS.ErrnoException) => {
    if (error.code === 'EADDRINUSE') resolve(undefined);
    else reject(notLocal(address, error, adviseAliases(number, hosts)));
  });
  server.listen({ host: address, port, exclusive: true }, () => resolve(server));
  return promise;
}

function notLocal(address: string, error: NodeJS.ErrnoException, hint: string): Failure {
  return new Failure(
    'could-not',
    `Could not listen on ${address}: ${error.code ?? error.message}`,
    { hint },
  );
}

/** One command for all addresses, also those of clusters that run at the same time. */
function adviseAliases(number: number, hosts: number): string {
  const loops = `for c in $(seq ${Math.max(number, 8)}); do for h in $(seq ${Math.max(hosts, 8)}) ${markHost}`;
  return `on macOS, add the addresses until the next boot: \`${loops}; do sudo ifconfig lo0 alias 127.0.$c.$h; done; done\`; or ${adviseContainer()}`;
}
