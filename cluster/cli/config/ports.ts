/** Whether a node could take its ports and find its own address. */
import { once } from 'node:events';
import { readdir, readFile, readlink } from 'node:fs/promises';
import { createServer } from 'node:net';
import type { NodeConfig } from '../../config.ts';
import { StartError, sentenceOf } from '../../errors.ts';
import { explainListenFailure } from '../../http/server.ts';
import { createSilentLogger } from '../../io/logger.ts';
import { parseAddress } from '../../net/address.ts';
import { createResolver } from '../../net/hosts.ts';
import { openUdpTransport } from '../../net/udp-transport.ts';
import { resolveAddresses } from '../../node/membership/addresses.ts';

/** `pid`: the node that runs already, and gives its ports back before the next start. */
export async function checkPorts(config: NodeConfig, pid: number | null): Promise<void> {
  const { http, swimBind, hostsFile } = config;
  const refuse = async (cause: unknown, protocol: 'tcp' | 'udp', port: number, message: string) => {
    const isInUse = /EADDRINUSE/.test(sentenceOf(cause));
    if (isInUse && pid !== null && (await mayHold(pid, protocol, port))) return;
    const hint = isInUse
      ? `find the process with \`sudo ss -lntup 'sport = :${port}'\``
      : 'see `ip -brief address`';
    throw new StartError(message, { cause, hint });
  };
  const server = createServer((socket) => socket.destroy()).listen(http.port, http.host);
  await once(server, 'listening').then(
    () => server.close(),
    (cause: unknown) => refuse(cause, 'tcp', http.port, explainListenFailure(http, cause)),
  );
  if (config.clustered) {
    await openUdpTransport(swimBind).then(
      (socket) => socket.close(),
      (cause: unknown) =>
        refuse(cause, 'udp', parseAddress(swimBind)?.port ?? 0, sentenceOf(cause)),
    );
  }
  // A seed that does not resolve stops no start, but may take long to say so.
  await resolveAddresses({ ...config, seeds: [] }, http.port, {
    resolve: createResolver({ hostsFile }),
    logger: createSilentLogger(),
  });
}

/** False if the system shows that the process has no socket on the port. */
async function mayHold(pid: number, protocol: string, port: number): Promise<boolean> {
  const folder = `/proc/${pid}/fd`;
  const names = await readdir(folder).catch(() => []);
  const links = await Promise.all(
    names.map((name) => readlink(`${folder}/${name}`).catch(() => '')),
  );
  if (links.every((link) => link === '')) return true;
  const tables = await Promise.all(
    ['', '6'].map((six) => readFile(`/proc/net/${protocol}${six}`, 'utf8').catch(() => '')),
  );
  return tables
    .flatMap((table) => table.split('\n'))
    .map((line) => line.trim().split(/\s+/))
    .some(
      (columns) =>
        Number.parseInt(columns[1]?.split(':')[1] ?? '', 16) === port &&
        links.includes(`socket:[${columns[9]}]`),
    );
}
