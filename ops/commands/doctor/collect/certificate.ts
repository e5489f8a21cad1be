// The certificate that a node presents.
import { isIP } from 'node:net';
import { readCertificate } from '../../../../host/index.ts';
import { currentAccess, serverName } from '../../../client/credentials.ts';
import type { ApiFacts } from '../facts.ts';

/** Only shakes hands: nothing is sent to a server that is not trusted. Null for plain HTTP, and without a handshake. */
export function askCertificate(
  url: string,
  timeoutMs: number,
  signal?: AbortSignal,
): Promise<ApiFacts['certificate']> {
  const { protocol, hostname, port } = new URL(url);
  if (protocol !== 'https:' || signal?.aborted) return Promise.resolve(null);
  const { promise, resolve } = Promise.withResolvers<ApiFacts['certificate']>();
  const host = hostname.replace(/^\[|\]$/g, '');
  const { ca } = currentAccess();
  const socket = process.getBuiltinModule('node:tls').connect({
    host,
    port: Number(port || 443),
    ...(isIP(host) ? {} : { servername: host }),
    ...serverName(Number(port)),
    ...(ca === undefined ? {} : { ca }),
    rejectUnauthorized: false,
  });
  const timer = setTimeout(() => socket.destroy(), timeoutMs);
  signal?.addEventListener('abort', () => socket.destroy());
  socket.once('secureConnect', () => {
    const certificate = readCertificate(socket.getPeerCertificate().raw);
    const distrust = socket.authorized ? null : String(socket.authorizationError);
    resolve(certificate && { ...certificate, distrust });
    socket.destroy();
  });
  socket.on('error', () => socket.destroy());
  socket.once('close', () => {
    clearTimeout(timer);
    resolve(null);
  });
  return promise;
}
