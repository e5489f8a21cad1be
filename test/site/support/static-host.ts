// Serves a built site below a base path, as a static host does, and fails on request.
import { once } from 'node:events';
import { readFileSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';

const types: Record<string, string> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
};

export async function staticHost(folder: string, base = '') {
  const missing: string[] = [];
  let trouble: string | undefined;
  const server = createServer((request, response) => {
    if (trouble === 'hangs') return;
    if (trouble === 'resets') return request.socket.destroy();
    if (trouble === 'answers 502') return response.writeHead(502).end('Bad Gateway');
    const { pathname, search } = new URL(request.url ?? '', 'http://host');
    const file = join(folder, pathname.slice(base.length).replace(/\/$/, '/index.html'));
    const found = pathname.startsWith(base) && statSync(file, { throwIfNoEntry: false });
    if (!found) {
      missing.push(pathname);
      return response.writeHead(404).end();
    }
    if (found.isDirectory())
      return response.writeHead(301, { location: `${pathname}/${search}` }).end();
    return response
      .writeHead(200, { 'content-type': types[extname(file)] ?? 'application/octet-stream' })
      .end(readFileSync(file));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}${base}`,
    missing,
    fail(how: 'hangs' | 'resets' | 'answers 502') {
      trouble = how;
    },
    stop() {
      server.close().closeAllConnections();
    },
  };
}
