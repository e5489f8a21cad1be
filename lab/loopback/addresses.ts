// Reserves the addresses 127.0.NUMBER.* of this machine for one lab.
import { once } from 'node:events';
import { createServer, type Server } from 'node:net';
import { LabError } from '../system/error.ts';
import { adviseContainer } from '../system/install-advice.ts';

const mostLabs = 254;
/** Last number of the address whose bound socket reserves a lab's number. */
const markHost = 254;

/**
 * Reserves addresses that no other user or process on this machine has, until this process ends. The lock is a socket
 * that is bound to the service's `port`: it has no race conditions, and is released however its process ends.
 */
export async function reserveAddresses(hosts: number, port: number): Promise<readonly string[]> {
  for (let number = 1; number <= mostLabs; number += 1) {
    const hint = adviseAliases(number, hosts);
    if (!(await bindAddress(`127.0.${number}.${markHost}`, port, hint))) continue;
    const addresses = Array.from({ length: hosts }, (_, index) => `127.0.${number}.${index + 1}`);
    // macOS has only those addresses that somebody has added.
    for (const address of addresses) (await bindAddress(address, 0, hint))?.close();
    return addresses;
  }
  throw new LabError(
    'host-failed',
    `Every address 127.0.1-${mostLabs}.${markHost}:${port} is taken`,
    [],
    `stop clusters that you do not need, or the program that listens on 0.0.0.0:${port}`,
  );
}

/** Undefined if it is in use. */
async function bindAddress(host: string, port: number, hint: string): Promise<Server | undefined> {
  const server = createServer((socket) => socket.destroy());
  try {
    await once(server.listen({ host, port, exclusive: true }), 'listening');
    return server;
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === 'EADDRINUSE') return undefined;
    throw new LabError('host-failed', `Could not listen on ${host}: ${code ?? message}`, [], hint);
  }
}

/** One command for all addresses, also those of labs that run at the same time. */
function adviseAliases(number: number, hosts: number): string {
  const loops = `for c in $(seq ${Math.max(number, 8)}); do for h in $(seq ${Math.max(hosts, 8)}) ${markHost}`;
  return `on macOS, add the addresses until the next boot: \`${loops}; do sudo ifconfig lo0 alias 127.0.$c.$h; done; done\`; or ${adviseContainer()}`;
}
