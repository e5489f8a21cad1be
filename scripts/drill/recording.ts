/** Reads what Prometheus recorded during a drill: when clients were served, and what the dashboards showed. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { DrillTimes } from '../../runner/index.ts';
import { panelQueries, type Query, withValues } from '../dashboards/shipped.ts';
import { startPrometheus } from '../dashboards/watched-clusters.ts';
import type { Recording } from './judge.ts';
import { keepViews } from './views.ts';

const serves = 'min(max by (probe) (probe_success{job="engram-probe"}))';

/** `folder` contains the samples in `data`. */
export async function readRecording(
  folder: string,
  alert: string,
  times: DrillTimes,
): Promise<Recording> {
  await writeFile(join(folder, 'prometheus.yml'), 'scrape_configs: []\n');
  const { ask, stop } = await startPrometheus(folder);
  const range = (query: string, end: number) =>
    ask('query_range', { query, start: times.faultAt / 1_000, end: end / 1_000, step: 1 });
  try {
    await keepViews(ask, alert, times);
    const blank: string[] = [];
    for (const [state, at] of [
      ['broken', times.arrivedAt],
      ['healthy', times.endAt],
    ] as const) {
      for (const panel of panelQueries('prometheus')) {
        const query = withValues(panel.expr, 'production');
        const series = await (panel.isInstant
          ? ask('query', { query, time: at / 1_000 })
          : range(query, at));
        const hasAlert = state === 'broken' && alert !== 'EngramWatchdog';
        const hasValue = series
          .filter(({ labels }) => (labels['alertname'] ?? alert) === alert)
          .some(({ values }) => values.some(([, value]) => !Number.isNaN(value)));
        if (!hasValue && !mayBeBlank(panel, hasAlert, at - times.faultAt))
          blank.push(`${panel.name} (${state})`);
      }
    }
    const [probes] = await range(serves, times.endAt);
    const served = (probes?.values ?? []).map(([at, value]) => ({
      at: at * 1_000,
      isServed: value === 1,
    }));
    return { served, blank };
  } finally {
    await stop();
  }
}

function mayBeBlank({ name, expr }: Query, hasAlert: boolean, ageMs: number): boolean {
  return (
    // Test hosts have no node exporter.
    /\bnode_(?:cpu|memory|network)_/.test(expr) ||
    // They only name nodes that are down or missing.
    /^Cluster membership, [BC]$/.test(name) ||
    // A healthy cluster has none, and neither has one whose Prometheus is down.
    (name === 'Active alerts, A' && !hasAlert) ||
    // Budgets are recorded every five minutes, from two scrapes or more.
    (name.startsWith('SLO compliance') && ageMs < 330_000)
  );
}
