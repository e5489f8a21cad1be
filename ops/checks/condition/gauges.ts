// The conditions that a node's gauges show, and that clients do not feel yet. Pure functions.
import type { Look, Reading } from './look.ts';
import { listLabel, sumMetric } from './metrics.ts';
import { type Kind, limits, type Symptom, steadySeconds } from './symptom.ts';

type Gauge = readonly [
  kind: Kind,
  metric: string,
  isWrong: (value: number, reading: Reading) => boolean,
  text: string,
];

const clock = 'engram_clock_timestamp_seconds';
const isSet = (value: number): boolean => value > 0;

/** A text without NODE is about the cluster. */
const gauges: readonly Gauge[] = [
  [
    'restarted',
    'process_start_time_seconds',
    (start, { metrics }) => sumMetric(metrics, clock) - start < steadySeconds,
    `NODE has not stayed up for ${steadySeconds} s yet`,
  ],
  [
    'disk',
    'engram_disk_free_bytes',
    (free, { metrics }) => free < limits.freeShare * sumMetric(metrics, 'engram_disk_size_bytes'),
    `the disk of NODE has less than ${100 * limits.freeShare}% free`,
  ],
  [
    'clock',
    clock,
    (time, { between: [asked, answered] }) =>
      Math.max(asked - time, time - answered) > limits.clock,
    `the clock of NODE is more than ${limits.clock} s from that of this host`,
  ],
  [
    'certificate',
    'engram_certificate_expiry_timestamp_seconds',
    (end, { between: [now] }) => end - now < limits.certificateDays * 86_400,
    `the certificate of NODE expires within ${limits.certificateDays} days`,
  ],
  ['drain', 'engram_node_draining', isSet, 'NODE is drained'],
  [
    'consolidation',
    'engram_consolidation_freshness_seconds',
    (age) => age > limits.consolidation,
    `NODE has not consolidated for ${limits.consolidation} s`,
  ],
  ['conflicts', 'engram_cluster_conflicts_unresolved', isSet, 'patterns have conflicting versions'],
  ['divergence', 'engram_cluster_divergence_count', isSet, 'copies differ'],
  ['rebalance', 'engram_cluster_rebalance_stuck', isSet, 'a rebalance is stuck'],
];

export function findGauges({ readings }: Look): readonly Symptom[] {
  const found = gauges.flatMap(([kind, name, isWrong, text]) =>
    readings
      .filter((one) => one.metrics.has(name) && isWrong(sumMetric(one.metrics, name), one))
      .map(({ node }) => ({
        kind,
        node: text.includes('NODE') ? node : null,
        text: text.replace('NODE', node),
      })),
  );
  const versions = readings.flatMap((one) =>
    listLabel(one.metrics, 'engram_build_info', 'version'),
  );
  if (new Set(versions).size > 1)
    found.push({ kind: 'versions', node: null, text: 'the nodes run different versions' });
  const hasSnapshot = ({ metrics, between: [now] }: Reading) =>
    now - sumMetric(metrics, 'engram_snapshot_last_success_timestamp_seconds') <=
    limits.snapshotHours * 3_600;
  const hasSpaces = ({ metrics }: Reading) =>
    sumMetric(metrics, 'engram_cluster_spaces_per_node') > 0;
  const text = `no node has a snapshot of the last ${limits.snapshotHours} hours`;
  if (readings.some(hasSpaces) && !readings.some(hasSnapshot))
    found.push({ kind: 'snapshot', node: null, text });
  return found;
}

/** Without TLS there is no certificate to report. */
export function listMissingGauges({ readings }: Look, kinds: readonly Kind[]): readonly string[] {
  return gauges
    .filter(([kind]) => kinds.includes(kind) && kind !== 'certificate')
    .flatMap(([, name]) =>
      readings.flatMap(({ node, metrics }) => (metrics.has(name) ? [] : `${node} lacks ${name}`)),
    );
}
