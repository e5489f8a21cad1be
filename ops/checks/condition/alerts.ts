// How the condition of each shipped alert is measured.
import { Failure } from '../../cli/failure.ts';
import { type Kind, limits, steadySeconds } from './symptom.ts';

export type Condition = {
  /** What the nodes are asked. The first also names what Prometheus finds. */
  readonly kinds: readonly [Kind, ...Kind[]];
  /** For a rule that looks back: the expression for "still happening". Otherwise the rule's own is used. */
  readonly now?: string;
};

function sumLastMinute(metric: string, by: string, selector = ''): string {
  return `sum by (${by}) (increase(${metric}{job="engram"${selector}}[1m]))`;
}

function selectLate(operations: string, seconds: number): string {
  const count = (le: string | number) =>
    sumLastMinute(
      'engram_memory_operation_duration_seconds_bucket',
      'cluster, operation',
      `, operation=~"${operations}", le="${le}"`,
    );
  const [all, good] = [count('+Inf'), count(seconds)];
  return `(${all} - ${good} >= ${limits.latePerMinute} and ${good} < ${limits.quantile} * ${all})`;
}

const reads: Condition = { kinds: ['reads'], now: selectLate('recall', limits.read) };
const writes: Condition = { kinds: ['writes'], now: selectLate('store|delete', limits.write) };
const availability: Condition = {
  kinds: ['serving', 'refusals', 'majority'],
  now: 'min_over_time(engram:cluster_serves:bool[30s]) < 1',
};
const errors: Condition = {
  kinds: ['errors', 'serving', 'refusals', 'majority'],
  now: `${sumLastMinute('engram_operation_errors_total', 'cluster')} > ${limits.errorShare} * ${sumLastMinute('engram_operations_total', 'cluster')}`,
};
const lag: Condition = {
  kinds: ['lag'],
  now: `max by (cluster, replica) (histogram_quantile(${limits.quantile}, ${sumLastMinute('engram_replication_lag_seconds_bucket', 'cluster, replica, space, le')})) > ${limits.lag}`,
};

/** Labels the results of each expression with what they mean. */
function joinProblems(problems: Readonly<Record<string, string>>): string {
  return Object.entries(problems)
    .map(([name, query]) => `label_replace(${query}, "problem", "${name}", "", "")`)
    .join(' or ');
}

const undelivered = {
  'no-alertmanager':
    'prometheus_notifications_alertmanagers_discovered{job=~"(.+-)?prometheus"} == 0',
  'alertmanager-down': 'absent(up{job=~"(.+-)?alertmanager"} == 1)',
  'sending-fails': 'rate(prometheus_notifications_errors_total{job=~"(.+-)?prometheus"}[1m]) > 0',
  'receiver-fails':
    'sum by (integration) (rate(alertmanager_notification_requests_failed_total{job=~"(.+-)?alertmanager"}[1m])) > 0',
};

export const conditions: Readonly<Record<string, Condition>> = {
  EngramNodeDown: { kinds: ['down'] },
  EngramMajorityLost: { kinds: ['majority'] },
  EngramSpaceWithoutQuorum: { kinds: ['quorum', 'majority'] },
  EngramClusterPartitioned: { kinds: ['cut'] },
  EngramUnderReplicated: { kinds: ['copies', 'lag'] },
  EngramNodeNotServing: { kinds: ['serving', 'refusals', 'majority'] },
  EngramNodeCrashLoop: {
    kinds: ['restarted', 'down'],
    now: `changes(process_start_time_seconds{job="engram"}[${steadySeconds}s]) > 0`,
  },
  EngramAvailabilityFastBurn: availability,
  EngramAvailabilityMediumBurn: availability,
  EngramAvailabilitySlowBurn: availability,
  EngramErrorRateHigh: errors,
  EngramErrorRateMediumBurn: errors,
  EngramErrorRateSlowBurn: errors,
  EngramLatencySLOBreach: { kinds: ['writes', 'reads'], now: `${reads.now} or ${writes.now}` },
  EngramReadLatencySlowBurn: reads,
  EngramWriteLatencySlowBurn: writes,
  EngramReplicationLagHigh: lag,
  EngramReplicationLagSlowBurn: lag,
  EngramConsolidationStale: { kinds: ['consolidation'] },
  EngramConsolidationSlowBurn: {
    kinds: ['consolidation'],
    now: `engram:consolidation_age:seconds > ${limits.consolidation}`,
  },
  EngramGossipNotConverged: { kinds: ['divergence'] },
  EngramConflictsUnresolved: { kinds: ['conflicts'] },
  EngramRebalanceStuck: { kinds: ['rebalance'] },
  EngramDiskFillingUp: { kinds: ['disk'] },
  EngramClockSkew: { kinds: ['clock'] },
  EngramCertificateExpiring: { kinds: ['certificate'] },
  EngramDrainForgotten: { kinds: ['drain'] },
  EngramVersionMismatch: { kinds: ['versions'] },
  EngramSnapshotStale: { kinds: ['snapshot'] },
  EngramSnapshotMissing: { kinds: ['snapshot'] },
  EngramAvailabilityNoData: { kinds: ['monitoring'] },
  EngramExporterDown: { kinds: ['monitoring'] },
  EngramAlertsUndelivered: { kinds: ['monitoring'], now: joinProblems(undelivered) },
  // It always fires: the trouble is that it does not arrive.
  EngramWatchdog: {
    kinds: ['monitoring'],
    now: joinProblems({
      ...undelivered,
      'not-evaluated': 'absent(ALERTS{alertname="EngramWatchdog", alertstate="firing"})',
      'not-arrived': 'absent(alertmanager_alerts{state="active"} > 0)',
    }),
  },
};

/** Returns the name if it is that of a shipped alert, or `service`, which stands for all that clients feel. */
export function requireAlert(name: string): string {
  if (name === 'service' || Object.hasOwn(conditions, name)) return name;
  throw new Failure(
    'usage',
    `Unexpected alert \`${name}\`, expected \`service\` or a shipped alert`,
    {
      hint: `choose from ${Object.keys(conditions).sort().join(', ')}`,
    },
  );
}
