/** The made-up history that lets an alert with a long delay or window fire within minutes, by its shipped rule. Pure. */
import type { Labels } from './alerts.ts';

/** As the API of Prometheus reports it. */
export type AlertingRule = {
  readonly name: string;
  readonly query: string;
  /** Its `for`, in seconds. */
  readonly duration: number;
  readonly alerts: readonly { readonly labels: Labels }[];
};

const hour = 3_600;

/** At its start, Prometheus restores the pending time only of rules with at least this delay. */
export function hasLongDelay({ duration }: AlertingRule): boolean {
  return duration >= 600;
}

/** Samples which say that the pending alerts had waited for their whole delay at `at`, in Unix seconds. */
export function pendingHistory({ alerts, duration }: AlertingRule, at: number): readonly string[] {
  return alerts.map(({ labels }) => `ALERTS_FOR_STATE${selector(labels)} ${at - duration} ${at}`);
}

/** Samples of a healthy cluster, for a rule that is silent while Prometheus is new. Empty for other rules. */
export function healthyHistory({ name, query }: AlertingRule, now: number): readonly string[] {
  const cluster = 'production';
  const slo = /ratio_6h\{slo="([\w-]+)"\}\[10m\] offset 6h/.exec(query)?.[1];
  if (slo !== undefined)
    return halfAnHour(`slo:sli_error:ratio_6h${selector({ cluster, slo })} 0`, now - 6 * hour);
  if (name !== 'EngramSnapshotMissing') return [];
  const spaces = `engram_cluster_spaces_per_node${selector({ cluster, job: 'engram' })} 1`;
  return halfAnHour(spaces, now - 26 * hour);
}

function halfAnHour(sample: string, from: number): readonly string[] {
  return Array.from({ length: 30 }, (_, minute) => `${sample} ${from + minute * 60}`);
}

function selector(labels: Labels): string {
  const pairs = Object.entries(labels).map(([name, value]) => `${name}=${JSON.stringify(value)}`);
  return `{${pairs.join(',')}}`;
}
