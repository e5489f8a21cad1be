/** Recording rules and burn-rate alerts of the objectives, as Prometheus reads them. */

import { stringify } from 'yaml';
import { docsUrl } from '../../ops/cli/docs.ts';
import { alertSlug, runbookUrlPath } from '../../runner/index.ts';
import { grafanaUrl } from './links.ts';
import {
  type Objective,
  objectives,
  type Speed,
  servesRecord,
  speeds,
  type Window,
} from './objectives.ts';

export type Rule = {
  readonly record?: string;
  readonly alert?: string;
  readonly expr: string;
  readonly for?: string;
  readonly labels?: Readonly<Record<string, string>>;
  readonly annotations?: Readonly<Record<string, string>>;
};
type Group = { readonly name: string; readonly interval: string; readonly rules: readonly Rule[] };

/** Long windows are much to read, and change little in a minute. A recorded sample counts for five minutes, so one may be missed. */
const intervals = { fast: '10s', medium: '30s', slow: '2m' } as const;

const periods: Readonly<Partial<Record<Window, string>>> = {
  '1h': 'the last hour',
  '6h': 'the last six hours',
  '3d': 'the last three days',
};

const paces = { fast: ' fast', medium: '', slow: ' slowly' } as const;

const head = `# Service level objectives: what is recorded, and which alerts watch their budgets.
# Written by \`npm run reference\` from scripts/monitoring/objectives.ts. Change it there.
# Check: promtool check rules <this file>; test: promtool test rules slo-*.test.yml
#
# \`slo:sli_error:ratio_<window>\` is the share of bad events in that window, 0 to 1, with the labels \`slo\` and \`cluster\`.
# The budgets look back 30 days: start Prometheus with --storage.tsdb.retention.time=40d.
`;

export function burnRules(): string {
  const seen = new Set<string>();
  const groups: Group[] = [];
  for (const speed of ['fast', 'medium', 'slow'] as const) {
    const rules = objectives.flatMap((objective) => rulesOf(objective, speed, seen));
    groups.push({ name: `engram_slo_${speed}`, interval: intervals[speed], rules });
  }
  const budgets = objectives.map((objective) => recording(objective, objective.window));
  groups.push({ name: 'engram_slo_budgets', interval: '5m', rules: budgets });
  return `${head}${stringify({ groups }, { lineWidth: 0 })}`;
}

/** The alert for one speed, and the recordings that it needs and no faster alert has made. */
function rulesOf(objective: Objective, speed: Speed, seen: Set<string>): readonly Rule[] {
  const alert = objective.burns[speed];
  if (alert === undefined) return [];
  const { long, short } = speeds[speed];
  const missing = [short, long].filter((window) => !seen.has(`${objective.slo} ${window}`));
  for (const window of missing) seen.add(`${objective.slo} ${window}`);
  const burning = condition(objective, speed);
  const paging = speed === 'fast' ? objective.paging : undefined;
  return [
    ...(objective.slo === 'availability' && speed === 'fast' ? [serves] : []),
    ...missing.map((window) => recording(objective, window)),
    ...(paging ? [{ record: fastBurnRecord, expr: burning, labels: { slo: objective.slo } }] : []),
    {
      alert,
      ...(paging
        ? { expr: pageCondition(objective.slo, paging.outage), for: paging.for }
        : { expr: burning }),
      labels: { severity: speeds[speed].severity, burn_rate: speed },
      annotations: annotations(objective, speed, alert),
    },
  ];
}

/** Clients use another node when one does not answer, so a single node that serves nobody costs no budget. */
const serves: Rule = {
  record: servesRecord,
  expr: 'min by (cluster) (max by (cluster, probe) (probe_success{job="engram-probe"}))',
};

function recording({ slo, badShare }: Objective, window: Window): Rule {
  return { record: `slo:sli_error:ratio_${window}`, expr: badShare(window), labels: { slo } };
}

function condition({ slo, budget, burns, paging }: Objective, speed: Speed): string {
  const { rate, long, short } = speeds[speed];
  const ratio = (window: Window): string => `slo:sli_error:ratio_${window}{slo="${slo}"}`;
  const limit = `(${rate} * ${Number(budget.toPrecision(4))})`;
  const burning = [`${ratio(long)} > ${limit}`, `${ratio(short)} > ${limit}`];
  if (speed === 'fast' && paging !== undefined) burning.push(paging.goesOn);
  // In the first hours of a Prometheus server, one bad minute is a large share of what it knows.
  if (speed !== 'fast') burning.push(`last_over_time(${ratio(short)}[10m] offset ${short}) >= 0`);
  // The half hour still remembers an outage that is over: without this, it fires when the fast alert ends.
  if (speed === 'medium' && burns.fast !== undefined) burning.push(`${ratio('5m')} > 0`);
  // Series of other metrics have no label `slo`.
  return `${burning.join('\nand on (cluster)\n')}\n`;
}

/** Has a value only while the budget burns fast. */
const fastBurnRecord = 'slo:fast_burn:ratio_1h';

const causes = 'Engram(MajorityLost|SpaceWithoutQuorum|ClusterPartitioned|NodeDown)';

/**
 * An alert that names the cause must come first. So a burn counts after a minute, and an outage only while no such alert
 * is pending. A cause that keeps flapping delays the page by that minute, but cannot prevent it.
 */
function pageCondition(slo: string, outage: string): string {
  const burning = `${fastBurnRecord}{slo="${slo}"}`;
  return `(${burning} and ${burning} offset 1m)
or
(
  slo:sli_error:ratio_${speeds.fast.long}{slo="${slo}"}
  and on (cluster)
  ${outage}
  unless on (cluster)
  ALERTS{alertname=~"${causes}", alertstate="pending"}
)
`;
}

export function annotations(
  objective: Objective,
  speed: Speed,
  alert: string,
  share = '{{ $value | humanizePercentage }}',
  cluster = '{{ with $labels.cluster }}&var-cluster={{ . | urlquery }}{{ end }}',
): Readonly<Record<string, string>> {
  const { long, respond } = speeds[speed];
  const happened = objective.whatHappened(share, periods[long] ?? long);
  return {
    summary: `Engram is burning its ${objective.name} budget${paces[speed]}`,
    description: `${happened} ${outlook(objective, speed)}`,
    response_time: respond,
    dashboard_url: `${grafanaUrl}/d/engram-cluster-overview?from=now-${long}&to=now${cluster}`,
    runbook_url: `${docsUrl}${runbookUrlPath(alertSlug(alert)).replace(/\/$/, '')}`,
  };
}

function outlook({ window, target }: Objective, speed: Speed): string {
  const { rate } = speeds[speed];
  if (rate === 1) return `At this rate the objective will be missed: ${target}.`;
  const days = Number.parseInt(window, 10);
  return `At this rate the ${days}-day budget will be gone in ${Math.round(days / rate)} days.`;
}
