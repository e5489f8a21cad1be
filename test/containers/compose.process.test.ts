// @module-tag full
// deployments/compose.yaml with Podman and docker-compose, but for the services that have no image here.
import { expect, onTestFinished, test } from 'vitest';
import { whyNoContainers } from '../../lab/index.ts';
import { buildImages } from '../../scripts/containers/images.ts';
import { needs } from '../support/needs.ts';

const lacking = ['grafana', 'loki', 'log-shipper'];
const patience = { timeout: 240_000, interval: 2_000 };
/** Podman leaves health checks to systemd, which the sandbox lacks. */
const serve = `podman system service --time 0 unix:///run/docker.sock &
while sleep 2; do podman ps --quiet --filter health=starting | xargs -rn 1 podman healthcheck run; done`;

test('one command gives a cluster that survives a restart, and whose alerts open a running site', {
  ...needs('containers', (await whyNoContainers()) === undefined),
  tags: 'full',
  timeout: 45 * 60_000,
}, async () => {
  const { run, stop } = await buildImages('compose', () => undefined);
  const compose = (...words: string[]) =>
    run(['docker-compose', '--file', '/source/deployments/compose.yaml', ...words]);
  const get = (url: string) => run(['curl', '-fsSL', '--max-time', '20', url]);
  const health = () =>
    compose('exec', '-T', '-e', 'CLUSTER_NODES=node-1', 'node-1', 'engram-ops', 'health');
  // The store outlasts the sandbox.
  const clear = () =>
    run([
      'sh',
      '-c',
      'podman ps --all --quiet | xargs -rn 1 podman rm --force --ignore --depend --time 0 && podman volume prune --force',
    ]);
  onTestFinished(async () => {
    await clear().finally(stop);
  });
  await clear();
  await run(['sh', '-c', 'setsid --fork sh -c "$0" >/var/log/podman.log 2>&1', serve]);
  await expect.poll(() => compose('ps', '--quiet'), patience).toBe('');

  const services = (await compose('config', '--services')).trim().split('\n');
  await compose(
    'up',
    '--detach',
    '--no-build',
    ...services.filter((name) => !lacking.includes(name)),
  );
  await expect.poll(health, patience).toContain('All checks passed');

  await run(['podman', 'restart', '--time', '0', 'engram-node-2-1']);
  await expect.poll(health, patience).toContain('All checks passed');
  expect(await compose('logs', 'node-2')).toContain('"level":"info"');

  await compose('pause', 'node-3');
  const link = async () =>
    JSON.parse(await get('http://127.0.0.1:9093/api/v2/alerts')).find(
      ({ labels }: { labels: { alertname: string; node: string } }) =>
        labels.alertname === 'EngramNodeDown' && labels.node === 'node-3',
    )?.annotations.runbook_url;
  await expect.poll(link, patience).toMatch(/^http:\/\/localhost:4321\/.*node=node-3/);
  const page = '/operations/cluster-management/unplanned-node-failure/';
  expect(await get(await link())).toContain(page);
  expect(await get(`http://localhost:4321${page}`)).toContain('Handle an unplanned node failure');
  await run(['podman', 'unpause', 'engram-node-3-1']);
  await expect.poll(health, patience).toContain('All checks passed');
});
