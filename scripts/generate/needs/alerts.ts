// What each alert needs of a server: the metrics of its expression, and the operations that Prometheus asks for.
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { metricsIn, operationsAt } from './names.ts';

type Rule = {
  readonly alert?: string;
  readonly record?: string;
  readonly expr: string;
  readonly labels?: Readonly<Record<string, string>>;
};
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
  const needsOf = (expr: string, above: readonly Rule[]): readonly string[] =>
    selectorsIn(expr).flatMap(({ name, matches }) => {
      const metrics = metricsIn(name);
      // `up` of a probe is about the exporter, not about the node.
      const isProbe = name.startsWith('probe_');
      const asked = metrics.length > 0 || isProbe || name === 'up' ? jobs : [];
      const recorded = rules.filter(
        (rule) => rule.record === name && matches(rule.labels ?? {}) && !above.includes(rule),
      );
      return [
        ...metrics,
        ...asked.flatMap((job) => operationsOfJob(job, isProbe, matches)),
        ...recorded.flatMap((rule) => needsOf(rule.expr, [...above, rule])),
      ];
    });
  const alerts = Map.groupBy(
    rules.filter(({ alert }) => alert !== undefined),
    ({ alert = '' }) => alert,
  );
  return new Map(
    [...alerts].map(([name, own]) => [name, own.flatMap(({ expr }) => needsOf(expr, []))]),
  );
}

type Matches = (labels: Readonly<Record<string, string>>) => boolean;

/** The names in an expression. `matches` is false for labels that contradict the selector. */
function selectorsIn(expr: string): readonly { name: string; matches: Matches }[] {
  return [...expr.matchAll(/([a-zA-Z_][\w:]*)(?:\{((?:"[^"]*"|[^"}])*)\})?/g)].map(
    ([, name = '', inside = '']) => ({
      name,
      matches: (labels) =>
        [...inside.matchAll(/(\w+)\s*=(~?)\s*"([^"]*)"/g)].every(
          ([, label = '', isPattern, wanted]) => {
            const value = labels[label];
            return (
              value === undefined ||
              (isPattern ? new RegExp(`^(?:${wanted})$`).test(value) : value === wanted)
            );
          },
        ),
    }),
  );
}

/** The target of a probe is a URL; that of a scrape is the address of a node. */
function operationsOfJob(job: Job, isProbe: boolean, matches: Matches): readonly string[] {
  const { job_name: name, metrics_path: path = '/metrics', static_configs: groups } = job;
  return groups
    .filter(({ labels }) => matches({ job: labels?.job ?? name }))
    .flatMap(({ targets }) => targets)
    .filter((target) => target.includes(':7432') && target.includes('://') === isProbe)
    .flatMap((target) => operationsAt(isProbe ? new URL(target).pathname : path, ['GET', 'POST']));
}
