// The part of the report that shows what one check did and saw.
import { formatDuration } from '../../cli/duration.ts';
import type { Evidence, Result } from '../report.ts';
import { type Chart, drawChart } from './chart.ts';
import { html, type Markup } from './markup.ts';

export function evidenceOf(result: Result): Markup {
  const { method, criteria, commands, started_at: startedAt, seconds, nodes } = result;
  const cell = (observed: string, met: boolean): Markup =>
    result.outcome === 'inconclusive'
      ? html`<td>? ${observed}</td>`
      : html`<td class="${met ? 'met' : 'unmet'}">${met ? '✓' : '✗'} ${observed}</td>`;
  const rows = criteria.map(
    ({ name, expected, observed, met }) =>
      html`<tr><th scope="row">${name}</th><td>${expected}</td>${cell(observed, met)}</tr>`,
  );
  const charts = [...overTime(result), ...ofLatency(result), ...ofResources(result)];
  return html`<p>${method}</p>
<p class="minor">${timeText(startedAt)}, took ${formatDuration(seconds * 1_000)}, on ${nodes.join(', ')}</p>
${rows.length > 0 && html`<table class="criteria"><thead><tr><th>Criterion</th><th>Expected</th><th>Observed</th></tr></thead><tbody>${rows}</tbody></table>`}
<div class="charts">${charts.map(drawChart)}</div>
${commands.map(({ command, exit_code: code, output }) => html`<pre><b>$ ${command}</b>\n${output}${code !== 0 && `\n(exit code ${code})`}</pre>`)}`;
}

export function timeText(time: string): string {
  return `${time.slice(0, 10)} ${time.slice(11, 16)} UTC`;
}

function overTime({ timeline }: Evidence): readonly Chart[] {
  if (timeline === undefined) return [];
  const { windows, faults, p99_limit_ms: limit, window_seconds: length } = timeline;
  const line = (name: string, field: keyof (typeof windows)[number]) => ({
    name,
    points: windows.map((window) => [window.from + length / 2, window[field]] as const),
  });
  const common = { across: 'seconds', faults };
  return [
    {
      ...common,
      title: 'Operations a second',
      lines: [line('acknowledged', 'ok_per_second'), line('errors', 'errors_per_second')],
    },
    {
      ...common,
      title: `p99 in ms, in windows of ${length} s`,
      lines: [line('writes', 'writes_p99_ms'), line('reads', 'reads_p99_ms')],
      limit,
      isLogarithmic: limit === undefined,
    },
  ];
}

function ofLatency({ distribution, ramp }: Evidence): readonly Chart[] {
  if (ramp !== undefined) {
    const chart = (title: string, name: string, field: 'achieved_rate' | 'p99_ms'): Chart => ({
      title,
      across: 'requested operations a second',
      lines: [{ name, points: ramp.steps.map((step) => [step.rate, step[field]]) }],
      isLogarithmic: field === 'p99_ms',
    });
    return [
      chart('Operations a second', 'acknowledged', 'achieved_rate'),
      chart('p99 in ms', 'all operations', 'p99_ms'),
    ];
  }
  if (distribution === undefined) return [];
  const lines = distribution.map(({ operation, points }) => ({
    name: operation,
    points: points.map(({ percentile, ms }) => [String(percentile), ms] as const),
  }));
  return [{ title: 'Latency in ms, by operation', across: 'percentile', lines }];
}

const resourceCharts = [
  ['CPUs in use', 'processors', 1],
  ['Memory in MiB', 'memory_bytes', 2 ** 20],
  ['Open files', 'descriptors', 1],
  ['Write-ahead log in MiB', 'log_bytes', 2 ** 20],
] as const;

function ofResources({ resources }: Evidence): readonly Chart[] {
  if (resources === undefined) return [];
  return resourceCharts.map(([title, field, unit]) => ({
    title,
    across: 'seconds',
    lines: [...Map.groupBy(resources, ({ node }) => node)].map(([name, samples]) => ({
      name,
      points: samples.map(({ at, [field]: value }) => [at, value && value / unit]),
    })),
  }));
}
