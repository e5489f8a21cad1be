// @module-tag full
// This cluster needs the machine to itself, and its writes alone can fill two slow cores. Overloaded nodes refuse
// requests, and doctor rightly says so.
import { expect, onTestFinished, test, vi } from 'vitest';
import { expectHealthy, openDesk, patience } from '../doctor/desk.ts';
import { needsMachines } from '../support/machines.ts';

test('a rolling upgrade under load has no finding at any moment', {
  ...needsMachines,
  timeout: 360_000,
}, async () => {
  const shape = ['--nodes', '5', '--spaces', '14', '--version', '0.2.0'];
  const desk = await openDesk([...shape, '--profile', 'fast', '--keys', '--monitoring']);
  onTestFinished(() => desk.ops.dispose());
  await desk.does(
    'engram-ops config set CLUSTER_NODES node-1; engram-ops config set PROMETHEUS_URL http://10.0.1.1:9090',
  );
  await expectHealthy(desk);
  let isOver = false;
  const upgrade = desk
    .does(`engram-ops load write --space space-1 --rate 200 --for 3m --history load >/dev/null &
trap "kill $!" EXIT; engram-ops upgrade run --to 0.3.0 --finalize`)
    .finally(() => (isOver = true));
  const lookThroughout = async () => {
    const reports = [];
    while (!isOver) reports.push(await desk.doctor());
    return reports;
  };
  // One call can outlast most of the upgrade, so another starts when the first node has the new release.
  const lookMidway = async () => {
    const isMixed = async () =>
      (await desk.tries('curl -s --max-time 3 node-{1..5}:7432/metrics')).out.includes('"0.3.0"');
    await vi.waitUntil(isMixed, { ...patience, interval: 2_000 });
    return desk.doctor();
  };
  const [midway, others] = await Promise.all([lookMidway(), lookThroughout(), upgrade]);
  expect([midway, ...others].flatMap(({ findings }) => findings)).toEqual([]);
  expect(midway.notices.map(({ code }) => code)).toContain('upgrade-in-progress');
});
