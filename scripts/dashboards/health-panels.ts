// First row of the overview: four answers that hold also when no node is left to give them.

import { BigValueTextMode } from '@grafana/grafana-foundation-sdk/common';
import type { Panel } from '@grafana/grafana-foundation-sdk/dashboard';
import { PanelBuilder as GaugeBuilder } from '@grafana/grafana-foundation-sdk/gauge';
import * as units from '@grafana/grafana-foundation-sdk/units';
import { levels, nowQuery, prometheus, stat, states } from './panels.ts';
import { byNode, missed, nodes } from './promql.ts';

export function healthPanels(): readonly { build(): Panel }[] {
  return [membership(), partition(), imbalance(), compliance()];
}

function membership() {
  const up = `up{${nodes}}`;
  // Prometheus may have no target for a node, or reach one that the others do not.
  const total = `max(count(${up}) or engram_cluster_voters{${nodes}})`;
  const alive = `min(sum(${up}) or topk(1, engram_cluster_partition_reachable{${nodes}}))`;
  // The text is in the labels, the color in the value: the share of nodes that are up.
  const summary = `count_values("total", ${total})
  * on () group_left (alive) count_values("alive", ${alive})
  * scalar(${alive} / ${total})`;
  const down = byNode(`${up} == 0 and on () sum(${up}) > 0`);
  return stat(
    {
      title: 'Cluster membership',
      description:
        'How many nodes of the cluster take part, and the names of the others. Down: Prometheus does not reach it. Missing: the other nodes do not. Red: half of the nodes or more are away, so no side can have a majority.',
      help: '/operations/runbooks/engram-node-down/',
    },
    [
      { expr: summary, legend: '{{alive}} of {{total}} nodes up' },
      // While all are down, the summary says it all.
      { expr: down, legend: '{{node}} is down' },
      {
        expr: `label_replace(${missed}, "node", "$1", "member", "(.+)") unless on (node) ${down}`,
        legend: '{{node}} is missing',
      },
    ],
  )
    .textMode(BigValueTextMode.Name)
    .noValue('No nodes known to Prometheus')
    .thresholds(levels('red', [0.501, 'orange'], [1, 'green']));
}

function partition() {
  return stat(
    {
      title: 'Partition status',
      description:
        'Partitioned: some nodes answer Prometheus but not each other. A crashed node is no partition.',
      help: '/operations/runbooks/engram-cluster-partitioned/',
    },
    [
      {
        expr: `max(engram_cluster_partitioned{${nodes}} or engram_cluster_member_state{${nodes}} == bool 3)
  * (sum(up{${nodes}}) > bool min(engram_cluster_partition_reachable{${nodes}}))
or vector(2)`,
        legend: 'Partition',
      },
    ],
  ).mappings([
    states([
      [0, 'No partition', 'green'],
      [1, 'PARTITIONED', 'red'],
      [2, 'No node answers', 'red'],
    ]),
  ]);
}

function imbalance() {
  return new GaugeBuilder()
    .title('Rebalancing status')
    .description(
      'How unevenly primaries and copies are spread over the nodes. Above 20 %, the cluster moves them by itself.',
    )
    .datasource(prometheus)
    .withTarget(
      nowQuery({
        expr: `max(engram_cluster_imbalance_ratio{${nodes}}) or vector(-1)`,
        legend: 'Imbalance',
      }),
    )
    .unit(units.PercentUnit)
    .decimals(0)
    .min(0)
    .max(0.4)
    .mappings([states([[-1, 'No node answers', 'red']])])
    .thresholds(levels('green', [0.15, 'yellow'], [0.2, 'red']));
}

function compliance() {
  const kept = (slo: string): string =>
    `1 - slo:sli_error:ratio_30d{cluster="$cluster", slo="${slo}"}`;
  return stat(
    {
      title: 'SLO compliance, 30 days',
      description:
        'The target of both is 99.9 %. Yellow: more than half of the error budget is used up. Red: the target is missed.',
      help: '/operations/monitoring/slis-and-slos/',
    },
    [
      { expr: kept('availability'), legend: 'Available' },
      { expr: kept('error-rate'), legend: 'Without error' },
    ],
  )
    .unit(units.PercentUnit)
    .decimals(2)
    .noValue('Not measured yet')
    .thresholds(levels('red', [0.999, 'yellow'], [0.9995, 'green']));
}
