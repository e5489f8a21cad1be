// What each alert needs of a server: the metrics of its expression, and the operations that Prometheus asks for.
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { metricsIn, operationsAt } from './names.ts';

type Rule = { readonly alert?: string; readonly record?: string; readonly expr: string };
type Job = {
  readonly job_name: string;
  readonly metrics_path?: string;
  readonly static_configs: readonly {
    readonly labels?: { readonly job?: string };
    readonly targets: readonly string[];
  }[];
};

export function alertNeeds(root: string): ReadonlyMap<string, readonly string[]> {
  const folder = join(root, 'deployments/prometheus');
  const read = (file: string) => parse(readFileSync(join(folder, file), 'utf8'), { merge: true });
  const rules: readonly Rule[] = globSync('*-alerts.yml', { cwd: folder }).flatMap((file) =>
    read(file).groups.flatMap((group: { rules: Rule[] }) => group.rules),
  );
  const jobs: readonly Job[] = read('prometheus.yml').scrape_configs;
  const needsOf = (expr: string, above: readonly Rule[]): readonly string[] => {
    const words: readonly string[] = expr.match(/[\w:]+/g) ?? [];
    const recorded = rules.filter(
      (rule) => words.includes(rule.record ?? '') && !above.includes(rule),
    );
    const metrics = metricsIn(expr);
    const named = [...expr.matchAll(/\bjob=(~?)"([^"]+)"/g)].map(([, , job = '']) => job);
    const asked = [...named, ...(metrics.length > 0 ? ['engram'] : [])];
    return [
      ...metrics,
      ...asked.flatMap((job) => operationsOfJob(jobs, new RegExp(`^(?:${job})$`))),
      ...recorded.flatMap((rule) => needsOf(rule.expr, [...above, rule])),
    ];
  };
  const alerts = Map.groupBy(
    rules.filter(({ alert }) => alert !== undefined),
    ({ alert = '' }) => alert,
  );
  return new Map(
    [...alerts].map(([name, own]) => [name, own.flatMap(({ expr }) => needsOf(expr, []))]),
  );
}

/** A target is a node that is scraped, or the URL of a probe. */
function operationsOfJob(jobs: readonly Job[], name: RegExp): readonly string[] {
  return jobs.flatMap(
    ({ job_name: job, metrics_path: path = '/metrics', static_configs: groups }) =>
      groups
        .filter(({ labels }) => name.test(labels?.job ?? job))
        .flatMap(({ targets }) => targets.filter((target) => target.includes(':7432')))
        .flatMap((target) => operationsAt(target.includes('://') ? new URL(target).pathname : path))
        .filter((operation) => !operation.startsWith('DELETE')),
  );
}
