import { expect, onTestFinished, test } from 'vitest';
import { createOps } from './support/ops.ts';

test('`api` sends the request to each named node, and lets none answer for another', async () => {
  const ops = await createOps();
  onTestFinished(() => ops.dispose());
  await ops.json(['cluster', 'up', '--nodes', '3', '--profile', 'fast', '--json']);
  const ask = async (nodes: string, path = '/health') => {
    const { code, out } = await ops.run([
      'api',
      'GET',
      path,
      '--node',
      nodes,
      '--cluster',
      'engram',
    ]);
    const lines = out.split('\n').filter((line) => line !== '');
    return { code, answered: lines.map((line) => JSON.parse(line).node_id ?? 'error') };
  };
  expect(await ask('node-3,node-1')).toEqual({ code: 0, answered: ['node-3', 'node-1'] });
  expect(await ask('node-3,node-1', '/nothing')).toEqual({ code: 1, answered: ['error'] });
  expect(await ask('node-1,')).toEqual({ code: 2, answered: [] });
  await ops.run(['node', 'stop', 'node-2']);
  expect(await ask('node-1,node-2,node-3')).toEqual({ code: 3, answered: ['node-1'] });
});
