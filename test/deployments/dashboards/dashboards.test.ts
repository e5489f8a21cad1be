// The dashboards as they are shipped: written by their code, with queries that parse and links that lead somewhere.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parser as logql } from '@grafana/lezer-logql';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { metricCatalog } from '../../../cluster/contract.ts';
import { dashboardFiles } from '../../../scripts/dashboards/files.ts';
import {
  type Dashboard,
  dashboards,
  otherQueries,
  panelQueries,
  panelsOf,
  withValues,
} from '../../../scripts/dashboards/shipped.ts';
import { landingPages } from '../../../starlight/data/alert-index.ts';
import { project, publishedRunbooks, shippedRules } from '../../site/support/project.ts';
import { examine } from './promql.ts';

test.each(dashboardFiles())('$path is what `npm run reference` writes', ({ path, text }) => {
  expect(readFileSync(path, 'utf8')).toBe(text);
});

test('the overview has twelve panels, the runbook of the person on call six', () => {
  expect(dashboards.map((dashboard) => panelsOf(dashboard).length)).toEqual([12, 6]);
});

describe.each(dashboards)('$title', (dashboard) => {
  test('numbers its panels, and no panel covers another', () => {
    expect(new Set(dashboard.panels.map(({ id }) => id)).size).toBe(dashboard.panels.length);
    const cells = dashboard.panels.flatMap(({ gridPos: { x, y, w, h } }) =>
      Array.from({ length: w * h }, (_, cell) => `${x + (cell % w)} ${y + Math.floor(cell / w)}`),
    );
    expect(new Set(cells).size).toBe(cells.length);
    expect(Math.max(...dashboard.panels.map(({ gridPos: { x, w } }) => x + w))).toBe(24);
  });

  test('has every panel explained in the manual', () => {
    const manual = readFileSync(
      join(project, 'content/operations/monitoring/dashboards.md'),
      'utf8',
    );
    const rows = manual.split('\n').filter((line) => line.startsWith('| '));
    const unexplained = panelsOf(dashboard)
      .map(({ title }) => title)
      .filter((title) => !rows.some((row) => row.split(' | ')[0]?.includes(title)));
    expect(unexplained).toEqual([]);
  });

  test('links to pages that exist', () => {
    const links = documentationLinks(dashboard);
    expect(links.length).toBeGreaterThan(5);
    expect(links.filter((link) => !pages.has(link))).toEqual([]);
  });
});

describe('PromQL', () => {
  const queries = [...panelQueries('prometheus'), ...otherQueries()];

  test.each(queries)('$name parses, and asks for metrics that exist', ({ expr }) => {
    const { mistakes, metrics } = examine(withValues(expr, 'production'));
    expect(mistakes).toEqual([]);
    expect(metrics).not.toEqual([]);
    expect(metrics.filter((name) => !known.has(name))).toEqual([]);
  });

  test('the names of alerts in the queries are those of rules', () => {
    const named = queries.flatMap(({ expr }) =>
      [...expr.matchAll(/alertname!?="(\w+)"/g)].map(([, name = '']) => name),
    );
    const rules = shippedRules().map(({ name }) => name);
    expect(rules).toEqual(expect.arrayContaining([...new Set(named)]));
  });

  test('a mistake would be noticed', () => {
    expect(examine('sum(up{job="engram"}').mistakes).not.toEqual([]);
    expect(examine('rate(engram_operation_total[1m])').metrics).toEqual(['engram_operation_total']);
  });
});

test.each(panelQueries('loki'))('$name is LogQL', ({ expr }) => {
  expect(mistakesInLogql(withValues(expr, 'production'))).toBe(0);
  expect(mistakesInLogql('{job="engram" | json')).toBeGreaterThan(0);
});

function mistakesInLogql(expr: string): number {
  let mistakes = 0;
  logql.parse(expr).iterate({
    enter: ({ type }) => {
      if (type.isError) mistakes += 1;
    },
  });
  return mistakes;
}

/** Metrics of nodes, those that rules record, and a few of others. */
const known = new Set([
  ...Object.values(metricCatalog).flatMap(({ name, kind }) =>
    kind === 'histogram' ? [`${name}_bucket`, `${name}_count`, `${name}_sum`] : [name],
  ),
  ...recordedMetrics(),
  // Prometheus
  ...['up', 'ALERTS', 'ALERTS_FOR_STATE'],
  // kube-state-metrics
  'kube_pod_info',
  // node_exporter
  ...['node_cpu_seconds_total', 'node_memory_MemAvailable_bytes', 'node_memory_MemTotal_bytes'],
  ...['node_network_receive_bytes_total', 'node_network_transmit_bytes_total'],
]);

function recordedMetrics(): readonly string[] {
  const rules = join(project, 'deployments/prometheus');
  return readdirSync(rules)
    .filter((name) => name.endsWith('-alerts.yml'))
    .flatMap((name) => {
      const { groups } = parse(readFileSync(join(rules, name), 'utf8')) as {
        readonly groups: readonly { readonly rules: readonly { readonly record?: string }[] }[];
      };
      return groups.flatMap((group) => group.rules.flatMap(({ record }) => record ?? []));
    });
}

/** Paths of the site to which a dashboard leads, without anchors. */
function documentationLinks(dashboard: Dashboard): readonly string[] {
  const text = JSON.stringify(dashboard);
  return (
    [...text.matchAll(/\$\{docs\}(\/[^\s"')#$]*)/g)]
      .map(([, path = '']) => path)
      // The runbook of an alert, whose name the table knows.
      .filter((path) => path !== '/operations/runbooks/')
  );
}

const runbooks = publishedRunbooks().map(({ runbook, url }) => ({
  id: url.slice(1, -1),
  alerts: runbook.runbook?.alerts ?? [],
  aliases: runbook.runbook?.aliases ?? [],
}));

const pages = new Set([
  ...['/operations/', '/alerts/'],
  ...readdirSync(join(project, 'content'), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.md'))
    .map((file) => `/${file.replace(/\.md$/, '')}/`),
  ...[...landingPages(runbooks).keys()].map((slug) => `/operations/runbooks/${slug}/`),
]);
