// A command that asks about every space must not overload the node that it asks.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { expect, onTestFinished, test } from 'vitest';
import { readContents } from '../../ops/commands/diagnostics/contents.ts';
import { examples } from '../../scripts/generate/http-api/examples/all.ts';

const findExample = (name) => examples.find(({ endpoint }) => endpoint === name).response;

test('the contents of 500 spaces are read over fewer connections than a node lets wait', async () => {
  const convergence = findExample('getConvergence');
  const per_space = Array.from({ length: 500 }, (_, at) => ({
    ...convergence.per_space[0],
    space: `space-${at}`,
  }));
  const server = createServer(({ url }, response) => {
    const isList = url.startsWith('/api/v1/memories');
    const body = isList ? findExample('listMemories') : { ...convergence, per_space };
    response.end(JSON.stringify(body));
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close().closeAllConnections());
  const open = new Set();
  let mostOpen = 0;
  server.on('connection', (socket) => {
    mostOpen = Math.max(mostOpen, open.add(socket).size);
    socket.on('close', () => open.delete(socket));
  });
  await once(server, 'listening');

  const { spaces } = await readContents(`http://127.0.0.1:${server.address().port}`, new Date());

  expect(Object.keys(spaces)).toEqual(per_space.map(({ space }) => space));
  expect(mostOpen).toBeLessThan(64);
});
