import { readFile } from 'node:fs/promises';
import { get } from 'node:https';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { execa } from 'execa';
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest';
import { waitUntil } from '../../../scripts/processes/wait-until.ts';
import { requirePrograms } from '../../support/needs.ts';
import { type LiveCluster, type LiveNode, makeCluster } from '../node/live-cluster.ts';
import { createSpaces } from '../node/moving.ts';
import { seriesOf } from './series.ts';

beforeEach(() => requirePrograms('promtool', 'openssl'));

let cluster: LiveCluster;
beforeAll(async () => {
  const soon = 'rebalance.settle_delay = "100ms"\nrebalance.stuck_after = "1s"';
  cluster = await makeCluster(4, { more: async () => `${soon}\n[test]\nfaults = true` });
  const founders = cluster.nodes.slice(0, 3);
  await Promise.all(founders.map((node) => node.start()));
  await cluster.initialize(founders);
  await createSpaces(cluster.node(0), 3);
});
afterAll(() => cluster.destroy());

async function metricsOf(node: LiveNode): Promise<ReadonlyMap<string, number>> {
  return seriesOf(await node.get('getMetrics', '/metrics'));
}

async function setFaults(node: LiveNode, faults: object): Promise<void> {
  expect((await node.ask('POST', '/__test__/faults', faults)).status).toBe(200);
}

test('a node tells of its process, its disk and its clock', async () => {
  const series = await metricsOf(cluster.node(0));
  const now = Date.now() / 1_000;
  const value = (name: string): number => series.get(name) ?? Number.NaN;
  expect(value('process_start_time_seconds')).toBeGreaterThan(now - 600);
  expect(value('process_start_time_seconds')).toBeLessThan(now);
  expect(value('process_cpu_seconds_total')).toBeGreaterThan(0);
  expect(value('process_cpu_seconds_total')).toBeLessThan(600);
  expect(value('process_resident_memory_bytes')).toBeGreaterThan(10_000_000);
  expect(value('process_open_fds')).toBeGreaterThan(3);
  expect(value('process_max_fds')).toBeGreaterThan(value('process_open_fds'));
  expect(value('engram_disk_free_bytes')).toBeGreaterThan(0);
  expect(value('engram_disk_size_bytes')).toBeGreaterThan(value('engram_disk_free_bytes'));
  expect(value('engram_wal_sync_duration_seconds_count')).toBeGreaterThan(0);
  expect(value('engram_wal_sync_duration_seconds_sum')).toBeGreaterThan(0);
  expect(Math.abs(value('engram_clock_timestamp_seconds') - now)).toBeLessThan(10);
  expect(value('engram_cluster_rebalance_stuck')).toBe(0);
  expect(series.has('engram_certificate_expiry_timestamp_seconds')).toBe(false);
});

test('metrics that were renamed have the same value under both names', async () => {
  const series = await metricsOf(cluster.node(0));
  for (const [name, older, value] of [
    ['engram_cluster_voters', 'engram_cluster_partition_total', 3],
    ['engram_cluster_divergent_copies', 'engram_cluster_divergence_count', 0],
  ] as const)
    expect([name, series.get(name), series.get(older)]).toEqual([name, value, value]);
});

test('promtool objects to nothing but the older names', async () => {
  const input = await cluster.node(0).get('getMetrics', '/metrics');
  const { all } = await execa({ input, all: true, reject: false })('promtool', [
    'check',
    'metrics',
  ]);
  const names = all.split('\n').flatMap((line) => line.split(' ')[0] || []);
  expect(names.toSorted()).toEqual([
    'engram_cluster_divergence_count',
    'engram_cluster_partition_total',
  ]);
});

test('a wrong clock and a full disk show', async () => {
  const node = cluster.node(1);
  onTestFinished(() => setFaults(node, {}));
  await setFaults(node, {
    clock_offset_ms: -3_600_000,
    disk: [{ kind: 'full', bytes_left: 1_000_000 }],
  });
  const series = await metricsOf(node);
  const behind = Date.now() / 1_000 - (series.get('engram_clock_timestamp_seconds') ?? 0);
  expect(Math.abs(behind - 3_600)).toBeLessThan(10);
  expect(series.get('engram_disk_free_bytes')).toBeLessThanOrEqual(1_000_000);
  const nodes = await node.get('getNodes', '/api/v1/cluster/nodes');
  expect(nodes.find(({ id }) => id === node.id)?.disk_used_pct).toBeGreaterThan(99);
});

test('a rebalance whose copies do not arrive shows as stuck', async () => {
  const blocked = { links: [{ peer: '*', way: 'out', lanes: ['bulk'], drop: 1 }] };
  const founders = cluster.nodes.slice(0, 3);
  await Promise.all(founders.map((node) => setFaults(node, blocked)));
  await cluster.node(3).start();
  const isStuck = async (): Promise<boolean> =>
    (await metricsOf(cluster.node(0))).get('engram_cluster_rebalance_stuck') === 1;
  await waitUntil(isStuck, 60_000, 'a rebalance to be stuck');
});

test('a node with TLS tells when its certificate expires', async () => {
  let certificate = '';
  const secure = await makeCluster(1, {
    scheme: 'https',
    more: async ({ folder, host }) => {
      certificate = join(folder, 'node.pem');
      const key = join(folder, 'node.key');
      const kind = ['req', '-x509', '-newkey', 'rsa:2048', '-nodes', '-days', '30'];
      const names = ['-subj', `/CN=${host}`, '-addext', `subjectAltName=IP:${host}`];
      await execa('openssl', [...kind, ...names, '-keyout', key, '-out', certificate]);
      return `[server.tls]\ncert_file = "${certificate}"\nkey_file = "${key}"\nca_file = "${certificate}"`;
    },
  });
  onTestFinished(() => secure.destroy());
  await secure.start();
  const ca = await readFile(certificate);
  const answer = await new Promise<string>((resolve, reject) => {
    const request = get(`${secure.node(0).url}/metrics`, { ca }, (response) => {
      text(response).then(resolve, reject);
    });
    request.on('error', reject);
  });
  const expiry = seriesOf(answer).get('engram_certificate_expiry_timestamp_seconds') ?? 0;
  const days = (expiry - Date.now() / 1_000) / 86_400;
  expect(days).toBeGreaterThan(29.9);
  expect(days).toBeLessThanOrEqual(30);
});
