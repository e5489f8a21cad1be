/** Rule tests of every burn-rate alert, for `promtool test rules`: above its rate it fires, below it is silent. */
import { stringify } from 'yaml';
import { annotations } from './burn-rules.ts';
import { type Objective, objectives, type Speed, speeds } from './objectives.ts';

const head = `# Unit tests of slo-alerts.yml: promtool test rules <this file>.
# Written by \`npm run reference\` from scripts/monitoring/objectives.ts. Change it there.
`;

export function burnTests(): string {
  const tests = objectives.flatMap((objective) =>
    Object.entries(objective.burns).flatMap(([speed, alert]) =>
      // `Object.entries` loses the type of the keys.
      testsOf(objective, speed as Speed, alert),
    ),
  );
  const file = { rule_files: ['slo-alerts.yml'], evaluation_interval: '2m', tests };
  return `${head}${stringify(file, { lineWidth: 0 })}`;
}

/** Each after as much history as its alert asks for. */
const times = {
  fast: { interval: '15s', eval_time: '30m' },
  medium: { interval: '1m', eval_time: '50m' },
  slow: { interval: '10m', eval_time: '6h20m' },
} as const;

function testsOf(objective: Objective, speed: Speed, alert: string): readonly object[] {
  const { rate, severity } = speeds[speed];
  const { interval, eval_time } = times[speed];
  const share = objective.budget * rate;
  const above = rounded(share * 1.25);
  const below = rounded(share * 0.8);
  const fired = {
    exp_labels: { severity, slo: objective.slo, burn_rate: speed },
    exp_annotations: annotations(objective, speed, alert, percentage(above), ''),
  };
  return [
    {
      name: `${alert} fires when more than ${rate} budgets burn`,
      interval,
      input_series: objective.samples(above),
      alert_rule_test: [{ eval_time, alertname: alert, exp_alerts: [fired] }],
    },
    {
      name: `${alert} is silent when less than ${rate} budgets burn`,
      interval,
      input_series: objective.samples(below),
      alert_rule_test: [{ eval_time, alertname: alert, exp_alerts: [] }],
    },
  ];
}

function rounded(share: number): number {
  return Number(share.toPrecision(3));
}

/** As `humanizePercentage` of Prometheus writes it. */
function percentage(share: number): string {
  return `${Number((share * 100).toPrecision(4))}%`;
}
