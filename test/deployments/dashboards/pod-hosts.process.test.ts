// In kube-prometheus-stack, the exporter of a host is named by its address, and a node by its pod.
import { execa } from 'execa';
import { beforeEach, expect, test } from 'vitest';
import { dashboards, panelsOf } from '../../../scripts/dashboards/shipped.ts';
import { requirePrograms } from '../../support/needs.ts';
import { scratchFolder } from '../../support/scratch.ts';

beforeEach(() => requirePrograms('promtool'));

test('choosing a pod shows the memory of its host, and of no other', async () => {
  const panel = dashboards.flatMap(panelsOf).find(({ title }) => title === 'Memory usage per node');
  const series = [
    ['kube_pod_info{pod="engram-1", host_ip="10.0.0.2"}', 1],
    ...[1, 2].flatMap((host) => [
      [`node_memory_MemAvailable_bytes{job="node-exporter", instance="10.0.0.${host}:9100"}`, host],
      [`node_memory_MemTotal_bytes{job="node-exporter", instance="10.0.0.${host}:9100"}`, 4],
    ]),
  ];
  const query = panel?.targets?.[0]?.expr
    .replaceAll('$node', 'engram-1')
    .replaceAll('$cluster', 'production');
  const tests = [
    {
      interval: '1m',
      input_series: series.map(([name, value]) => ({ series: name, values: `${value}` })),
      promql_expr_test: [
        {
          expr: `sum by (node) (${query})`,
          exp_samples: [{ labels: '{node="10.0.0.2"}', value: 0.5 }],
        },
      ],
    },
  ];
  const cwd = await scratchFolder({ 'test.yml': JSON.stringify({ tests }) });
  const { all } = await execa({ cwd, all: true, reject: false })`promtool test rules test.yml`;
  expect(all).toContain('SUCCESS');
});
