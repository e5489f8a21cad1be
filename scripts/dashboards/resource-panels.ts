// Third row of the overview: the hosts, one line each.
import { FieldColorModeId, type Panel } from '@grafana/grafana-foundation-sdk/dashboard';
import * as units from '@grafana/grafana-foundation-sdk/units';
import { graph, stacked, withLimits, withNodeLink } from './panels.ts';
import { byNode, chosen, here, nodes } from './promql.ts';

const sizing = '/operations/capacity-planning/sizing-and-triggers/';

/** The exporter of a host has the name of its node; in kube-prometheus-stack, the address of the pod's host. */
function onChosenHosts(series: (selector: string) => string): string {
  const ofPods =
    'label_replace(kube_pod_info{pod=~"$node"}, "instance", "$1:9100", "host_ip", "(.+)")';
  return `(${series(`${here}, ${chosen}`)} or (${series(here)} and on (instance) ${ofPods}))`;
}

/**
 * Share of the processors' time in a mode. Divided by all time and not by seconds: where the samples of a host end, rates
 * are too small, and a host that was turned off would seem to have been busy.
 */
function timeShare(mode: string): string {
  const rate = (more: string): string =>
    `sum by (instance) ${onChosenHosts((host) => `rate(node_cpu_seconds_total{${more}${host}}[$__rate_interval])`)}`;
  return `${rate(`mode="${mode}", `)} / ${rate('')}`;
}

export function resourcePanels(): readonly { build(): Panel }[] {
  return [processor(), memory(), disk(), network()];
}

function processor() {
  return share(
    {
      title: 'CPU usage per node',
      description: 'Share of the time in which the host’s CPUs were busy. Limit: 70 %.',
      help: sizing,
    },
    [
      {
        expr: byNode(`1 - ${timeShare('idle')}`),
        legend: '{{node}}',
      },
    ],
    0.7,
  );
}

function memory() {
  return share(
    {
      title: 'Memory usage per node',
      description: 'Memory of the host that programs cannot get any more. Limit: 70 %.',
      help: sizing,
    },
    [
      {
        expr: byNode(
          onChosenHosts(
            (host) =>
              `1 - node_memory_MemAvailable_bytes{${host}} / node_memory_MemTotal_bytes{${host}}`,
          ),
        ),
        legend: '{{node}}',
      },
    ],
    0.7,
  );
}

function disk() {
  return share(
    {
      title: 'Disk space and I/O wait',
      description:
        'Solid: used space of the disk that holds the data; a node stops at its next write when it is full. Dashed: time in which CPUs waited for a disk, at most 30 % is fine.',
      help: '/operations/distributed-troubleshooting/disk-full/',
    },
    [
      {
        expr: byNode(
          `1 - engram_disk_free_bytes{${nodes}, ${chosen}} / engram_disk_size_bytes{${nodes}, ${chosen}}`,
        ),
        legend: '{{node}}',
      },
      {
        expr: byNode(timeShare('iowait')),
        legend: '{{node}} I/O',
      },
    ],
    0.8,
  ).overrideByQuery('B', [{ id: 'custom.lineStyle', value: { fill: 'dash', dash: [6, 6] } }]);
}

function network() {
  const rate = (direction: string): string =>
    `sum${onChosenHosts((host) => `rate(node_network_${direction}_bytes_total{device!~"lo|(veth|docker|br-|cni|cali).*", ${host}}[$__rate_interval])`)}`;
  const color = (fixedColor: string) => [
    { id: 'color', value: { mode: FieldColorModeId.Fixed, fixedColor } },
  ];
  return stacked(
    graph(
      {
        title: 'Network throughput',
        description: 'What the hosts receive and send, added up.',
        help: sizing,
      },
      [
        { expr: rate('receive'), legend: 'received' },
        { expr: rate('transmit'), legend: 'sent' },
      ],
    )
      .unit(units.BytesPerSecondSI)
      .overrideByQuery('A', color('blue'))
      .overrideByQuery('B', color('green')),
  );
}

/** Lines from 0 to 100 %, with a limit and a way to look at one node alone. */
function share(...[about, queries, limit]: [...Parameters<typeof graph>, number]) {
  return withNodeLink(withLimits(graph(about, queries), [[limit, 'red']]), 'node')
    .unit(units.PercentUnit)
    .max(1);
}
