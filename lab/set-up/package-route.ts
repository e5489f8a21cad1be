// The one way out of a lab with a deployment: a port at the gateway, a socket in the lab's folder, and the reaper's proxy.
import { once } from 'node:events';
import { existsSync, openSync, readFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { pipeline } from 'node:stream';
import { gateway } from '../file/plan.ts';
import { createPackageProxy, proxyPort } from '../machines/package-proxy.ts';
import { labFiles } from '../state/labs.ts';

/** Through a descriptor, because the path of a socket is limited to 107 bytes. */
function locateSocket(lab: string): string {
  return `/proc/self/fd/${openSync(labFiles(lab).folder, 'r')}/packages.socket`;
}

/** Outside the lab's network. */
export function servePackages(lab: string): void {
  const { packageServers } = labFiles(lab);
  if (!existsSync(packageServers)) return;
  const origins = readFileSync(packageServers, 'utf8').split('\n');
  createPackageProxy(origins, process.env['http_proxy']).listen(locateSocket(lab));
}

/** Inside it. */
export async function forwardPackages(lab: string): Promise<void> {
  const path = locateSocket(lab);
  const server = createServer((client) => pipeline(client, connect(path), client, () => undefined));
  await once(server.listen(proxyPort, gateway), 'listening');
}
