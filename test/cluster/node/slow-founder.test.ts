// Whole nodes in simulated time, of which the one that founds the cluster stalls.
import { expect, test } from 'vitest';
import './simulation/schedule.ts';
import { World } from './simulation/world.ts';

test('the cluster is initialized although another founder is elected', async () => {
  const ignore = () => undefined;
  const world = new World({
    ...{ seed: 1, nodes: 3, mutant: null, isWordy: false, keepsLines: false },
    ...{ onLog: ignore, onStart: ignore, onFatal: ignore },
  });
  for (const node of world.nodes) node.start();
  await world.timeline.run(2_000);
  const founder = world.node('node-1');
  const order = ['POST', '/api/v1/cluster/initialize', {}] as const;
  void founder.request(...order);
  await world.timeline.runUntil(() => founder.opened.size > 0, 1_000);
  founder.pause(2_000);
  await world.timeline.run(8_000);
  expect((await world.ask(founder, ...order))?.status).toBe(200);
});
