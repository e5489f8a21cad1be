// Whole nodes in simulated time, of which one comes back without its data.
import { expect, test } from 'vitest';
import './simulation/schedule.ts';
import type { SimulatedNode } from './simulation/node.ts';
import { World } from './simulation/world.ts';

const ids = Array.from({ length: 10 }, (_, index) => `m-${index}`);

async function found(nodes: number, seed: number) {
  const log: string[] = [];
  const world = new World({
    ...{ seed, nodes, mutant: null, isWordy: false, keepsLines: false },
    onLog: (node, event, fields) =>
      log.push(`${node} ${event} ${fields['memory_space'] ?? ''}`.trim()),
    onStart: () => undefined,
    onFatal: (node, reason) => expect.unreachable(`${node}: ${reason}`),
  });
  for (const node of world.nodes) node.start();
  await world.timeline.run(2_000);
  const first = world.node('node-1');
  expect((await world.ask(first, 'POST', '/api/v1/cluster/initialize', {}))?.status).toBe(200);
  const store = async (node: SimulatedNode, id: string) =>
    (await world.ask(node, 'POST', '/api/v1/memories/remember', { id, content: id }))?.status;
  const readAll = async (node: SimulatedNode) => {
    const statuses = new Set<number | undefined>();
    for (const id of ids)
      statuses.add((await world.ask(node, 'GET', `/api/v1/memories/${id}`))?.status);
    return [...statuses];
  };
  expect(await store(first, 'm-100')).toBe(201);
  await world.timeline.run(2_000);
  return { world, log, store, readAll };
}

test.each([1, 2, 3])(
  'it elects no copy that lacks what it had acknowledged (seed %i)',
  async (seed) => {
    const { world, log, store, readAll } = await found(3, seed);
    const [a, b, c] = [world.node('node-1'), world.node('node-2'), world.node('node-3')];
    const order = { new_replica_node: a.id, promote_to_primary: true };
    await world.ask(a, 'POST', '/api/v1/cluster/spaces/default/promote-replica', order);
    await world.timeline.run(3_000);
    c.kill();
    await world.timeline.run(3_000);
    for (const id of ids) expect(await store(a, id)).toBe(201);

    b.loseDisk();
    log.length = 0;
    b.start();
    const hasHeard = () => log.includes('node-2 group-opened default');
    await world.timeline.runUntil(hasHeard, 5_000);
    expect(hasHeard()).toBe(true);
    a.kill();
    c.start();
    await world.timeline.run(10_000);
    expect(await store(c, 'm-101')).toBe(503);

    a.start();
    await world.timeline.run(10_000);
    expect(await readAll(c)).toEqual([200]);
    a.kill();
    await world.timeline.run(5_000);
    expect(await readAll(b)).toEqual([200]);
  },
);

test('it says that it has no vote, also after a restart, until a majority of the others is there', async () => {
  const { world, log } = await found(3, 1);
  const [b, c] = [world.node('node-2'), world.node('node-3')];
  const health = async () => (await world.ask(b, 'GET', '/health'))?.body;
  const { network } = world;
  // node-2 gets the logs, and the third copy cannot confirm whoever sent them.
  b.loseDisk();
  b.start();
  await world.timeline.runUntil(
    () => log.filter((line) => line.startsWith('node-2 group-opened')).length > 2,
    5_000,
  );
  network.cut(c.host, world.node('node-1').host);
  network.cut(world.node('node-1').host, c.host);
  await world.timeline.run(3_000);
  b.crash();
  b.start();
  await world.timeline.run(3_000);
  expect(await health()).toMatchObject({
    status: 'degraded',
    reasons: [expect.stringContaining('started without its data')],
  });
  expect(log).toContain('node-2 copies-without-data');

  network.heal();
  await world.timeline.run(10_000);
  expect(await health()).toMatchObject({ status: 'healthy' });
});

test('one of two nodes is filled by the other', async () => {
  const { world, store, readAll } = await found(2, 1);
  const [a, b] = [world.node('node-1'), world.node('node-2')];
  for (const id of ids) expect(await store(a, id)).toBe(201);
  b.loseDisk();
  await world.timeline.run(5_000);
  b.start();
  await world.timeline.run(10_000);
  a.loseDisk();
  a.start();
  await world.timeline.run(10_000);
  expect(await readAll(a)).toEqual([200]);
});
