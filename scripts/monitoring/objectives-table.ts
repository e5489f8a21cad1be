/** The tables of the objectives and of their burn rates, in Markdown, for the page about objectives. */
import { type Objective, objectives, type Speed, speeds } from './objectives.ts';

const windows: Readonly<Record<string, string>> = {
  '1d': '24 hours',
  '7d': '7 days',
  '30d': '30 days',
};

export function objectivesTable(): string {
  return `| objective | target | window | budget | alerts |
| --- | --- | --- | --- | --- |
${objectives.map(row).join('\n')}
`;
}

function row({ slo, target, window, budget, budgetInWords, early, burns }: Objective): string {
  const alerts = [...(early === null ? [] : [early]), ...Object.values(burns)].join(', ');
  const percent = Number((budget * 100).toPrecision(2));
  return `| ${slo.replace('-', ' ')} | ${target} | ${windows[window]} | ${percent} %: ${budgetInWords} | ${alerts} |`;
}

export function burnRatesTable(): string {
  return `| alert | burn rate | long and short window | share of a 30-day budget | in a total outage, reached after |
| --- | --- | --- | --- | --- |
${(['fast', 'medium', 'slow'] as const).map(burnRow).join('\n')}
`;
}

const hours = { '1h': 1, '6h': 6, '3d': 72 } as const;

function burnRow(speed: Speed): string {
  const { rate, long, short, severity } = speeds[speed];
  const used = Math.round((rate * hours[long] * 100) / (30 * 24));
  const seconds = Math.round(rate * 0.001 * hours[long] * 3_600);
  return `| ${speed}, ${severity} | ${rate} | ${long} and ${short} | ${used} % | ${seconds} s |`;
}
