// Generates the reference page of the metrics: every entry of the catalog with type, unit, labels and description.

import { join, resolve } from 'node:path';
import {
  labelledSpacesMax,
  type MetricSpec,
  metricCatalog,
  otherSpaces,
} from '../../cluster/contract.ts';
import type { GeneratedFile } from './generated-file.ts';
import { escapeCell } from './generated-file.ts';

const root = resolve(import.meta.dirname, '../..');

/** A metric belongs to the first section whose prefix matches. */
const sections = [
  ['engram_operation', 'Operations of clients'],
  ['engram_memory_operation', 'Operations of clients'],
  ['engram_in_flight', 'Operations of clients'],
  ['engram_router', 'Operations of clients'],
  ['engram_replication', 'Copies and placement'],
  ['engram_cluster_partition', 'Members and partitions'],
  ['engram_cluster_member', 'Members and partitions'],
  ['engram_cluster_voters', 'Members and partitions'],
  ['engram_cluster', 'Copies and placement'],
  ['engram_gossip', 'Consolidation and gossip'],
  ['engram_consolidation', 'Consolidation and gossip'],
  ['engram_', 'The node'],
  ['process_', 'The node'],
] as const;

/** Units by suffix of the name, according to Prometheus' naming conventions. */
const units = [
  ['_timestamp_seconds', 'Unix seconds'],
  ['_start_time_seconds', 'Unix seconds'],
  ['_seconds', 'seconds'],
  ['_seconds_total', 'seconds'],
  ['_bytes', 'bytes'],
  ['_bytes_total', 'bytes'],
  ['_ratio', '0 to 1'],
] as const;

export function metricsPage(): GeneratedFile {
  const specs: readonly MetricSpec[] = Object.values(metricCatalog);
  const titles = [...new Set(sections.map(([, title]) => title))];
  const text = `---
title: Metrics
description: All metrics of a node, with their types, units, labels and meanings.
keywords: [Prometheus metrics, scrape, exporter, monitoring, Grafana]
---

<!-- Written by \`npm run reference\` from cluster/metrics/catalog.ts. Change it there. -->

\`GET /metrics\` returns the text format of Prometheus, or JSON if the client accepts \`application/json\`.
Counters start at 0 when the node starts, and labels with known values are present from the start. A histogram has the series \`_bucket\` (with the label \`le\`, seconds), \`_sum\` and \`_count\`.
Prometheus adds \`job\` and \`instance\`.

A cluster may have thousands of spaces, and every series costs Prometheus memory. Only the ${labelledSpacesMax} oldest spaces have their own value of the label \`space\`, the same on every node. All others share \`space="${otherSpaces}"\`: it has the sum of their bytes and the largest of their lags, so it never hides a late copy. A node in a cluster of three has at most 4,000 series, however many spaces there are; each further node of the cluster adds up to 1,820.

${titles
  .flatMap((title) => {
    const inside = specs.filter(({ name }) => sectionOf(name) === title);
    return inside.length === 0 ? [] : [`## ${title}\n\n${table(inside)}`];
  })
  .join('\n\n')}
`;
  return { path: join(root, 'content/reference/metrics.md'), text };
}

function sectionOf(name: string): string {
  const found = sections.find(([start]) => name.startsWith(start));
  if (found === undefined)
    throw new Error(`Unexpected metric \`${name}\`, expected a section for it`);
  return found[1];
}

function table(specs: readonly MetricSpec[]): string {
  const rows = specs.map((spec) => {
    const labels = spec.labels.map((label) => labelText(spec, label)).join('; ');
    const buckets =
      spec.kind === 'histogram' ? ` Buckets: ${spec.buckets.map(String).join(', ')}.` : '';
    return `| \`${spec.name}\` | ${spec.kind} | ${unitOf(spec.name)} | ${labels} | ${escapeCell(spec.help)}${buckets} |`;
  });
  return [
    '| metric | type | unit | labels | what it says |',
    '| --- | --- | --- | --- | --- |',
    ...rows,
  ].join('\n');
}

function labelText({ initial }: MetricSpec, label: string): string {
  const values = initial?.[label];
  return values === undefined
    ? `\`${label}\``
    : `\`${label}\`: ${values.map((value) => `\`${value}\``).join(', ')}`;
}

function unitOf(name: string): string {
  return units.find(([ending]) => name.endsWith(ending))?.[1] ?? 'count';
}
