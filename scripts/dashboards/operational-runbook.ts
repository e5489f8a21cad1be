// The dashboard of the person on call: what is wrong on the left, what to do on the right.
import { LogsSortOrder } from '@grafana/grafana-foundation-sdk/common';
import type { Dashboard, GridPos, Panel } from '@grafana/grafana-foundation-sdk/dashboard';
import { PanelBuilder as LogsBuilder } from '@grafana/grafana-foundation-sdk/logs';
import { DataqueryBuilder as LokiQueryBuilder } from '@grafana/grafana-foundation-sdk/loki';
import { PanelBuilder as TextBuilder, TextMode } from '@grafana/grafana-foundation-sdk/text';
import { activeAlerts } from './active-alerts.ts';
import { contacts, decisionTree, procedures } from './advice.ts';
import { emptyDashboard } from './frame.ts';
import { loki, stat, states } from './panels.ts';
import { firing, missed, nodes } from './promql.ts';

const left = { x: 0, w: 14 };
const right = { x: 14, w: 10 };

export function operationalRunbook(): Dashboard {
  const panels: readonly (readonly [GridPos, { build(): Panel }])[] = [
    [{ ...left, y: 0, h: 4 }, healthStatus()],
    [{ ...left, y: 4, h: 8 }, activeAlerts()],
    [{ ...left, y: 12, h: 10 }, recentOperations()],
    [{ ...right, y: 0, h: 7 }, text('Common procedures', procedures)],
    [{ ...right, y: 7, h: 8 }, text('Troubleshooting decision tree', decisionTree)],
    [{ ...right, y: 15, h: 7 }, text('Emergency contacts', contacts)],
  ];
  const dashboard = emptyDashboard({
    uid: 'engram-operational-runbook',
    title: 'Engram: operational runbook',
    description: 'For the person on call: what is wrong now, and the page that helps.',
    // The team fills in the contacts.
  }).editable();
  for (const [gridPos, panel] of panels)
    dashboard.withPanel({ build: () => ({ ...panel.build(), gridPos }) });
  return dashboard.build();
}

function healthStatus() {
  const up = `up{${nodes}}`;
  return stat(
    {
      title: 'Health status',
      description:
        'Incident: a critical alert fires, no node serves the probes, or half of the nodes are down. Needs attention: a warning fires or a node is down or missing, and clients are served. Not measured: Prometheus has no nodes, or does not evaluate the alerts.',
      help: '/operations/distributed-troubleshooting/decision-trees/',
    },
    [
      {
        // The first line that applies counts.
        expr: `(vector(3) unless on () last_over_time(ALERTS{alertname="EngramWatchdog"}[1m]))
or (vector(3) unless on () ${up})
or (vector(2) and on () (ALERTS{severity="critical", ${firing}} or 2 * sum(${up}) <= count(${up})))
or (vector(2) and on () engram:cluster_serves:bool{cluster="$cluster"} == 0)
or (vector(1) and on () (ALERTS{severity="warning", ${firing}} or sum(${up}) < count(${up}) or ${missed}))
or vector(0)`,
        legend: 'Health',
      },
    ],
  ).mappings([
    states([
      [0, 'ALL SYSTEMS OPERATIONAL', 'green'],
      [1, 'NEEDS ATTENTION', 'orange'],
      [2, 'INCIDENT IN PROGRESS', 'red'],
      [3, 'NOT MEASURED', 'purple'],
    ]),
  ]);
}

function recentOperations() {
  return new LogsBuilder()
    .title('Recent operations')
    .description('The last 20 changes to the cluster: by operators, and by the cluster itself.')
    .datasource(loki)
    .withTarget(
      new LokiQueryBuilder()
        .datasource(loki)
        .expr(
          '{job="engram", cluster="$cluster"} | json | operation != "" | line_format "{{.node_id}} [{{.operation}}] {{.message}} {{.memory_space}} {{.outcome}}"',
        )
        .maxLines(20),
    )
    .showTime(true)
    .wrapLogMessage(true)
    .sortOrder(LogsSortOrder.Descending);
}

function text(title: string, content: string) {
  return new TextBuilder().title(title).mode(TextMode.Markdown).content(content);
}
