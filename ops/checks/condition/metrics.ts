// Reads the text format of Prometheus. Pure functions.

export type Labels = Readonly<Record<string, string>>;
type Sample = { readonly labels: Labels; readonly value: number };

/** By name. */
export type Metrics = ReadonlyMap<string, readonly Sample[]>;

export function parseMetrics(text: string): Metrics {
  const metrics = new Map<string, Sample[]>();
  for (const [, name = '', inside = '', value] of text.matchAll(/^(\w+)(\{.*\})? (\S+)$/gm)) {
    const pairs = [...inside.matchAll(/(\w+)="((?:[^"\\]|\\.)*)"/g)].map((pair) => pair.slice(1));
    const samples = metrics.get(name) ?? [];
    samples.push({ labels: Object.fromEntries(pairs), value: Number(value) });
    metrics.set(name, samples);
  }
  return metrics;
}

export function sumUp(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0);
}

/** The sum of the series with these labels; 0 without any. */
export function sumMetric(metrics: Metrics, name: string, wanted: Labels = {}): number {
  const pairs = Object.entries(wanted);
  const fits = ({ labels }: Sample) => pairs.every(([label, value]) => labels[label] === value);
  return sumUp((metrics.get(name) ?? []).filter(fits).map(({ value }) => value));
}

export function listLabel(metrics: Metrics, name: string, label: string): readonly string[] {
  return [...new Set((metrics.get(name) ?? []).flatMap(({ labels }) => labels[label] ?? []))];
}

/** The observations of a histogram that are certainly above `seconds`. */
export function countAbove(
  metrics: Metrics,
  name: string,
  seconds: number,
  wanted: Labels,
): number {
  const le = listLabel(metrics, `${name}_bucket`, 'le').find((edge) => Number(edge) >= seconds);
  if (le === undefined) return 0;
  const within = sumMetric(metrics, `${name}_bucket`, { ...wanted, le });
  return sumMetric(metrics, `${name}_count`, wanted) - within;
}

export function hasRestarted(before: Metrics, after: Metrics): boolean {
  const name = 'process_start_time_seconds';
  return sumMetric(before, name) !== sumMetric(after, name);
}
