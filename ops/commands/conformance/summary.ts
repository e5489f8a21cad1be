// What the findings about a server mean for commands, alerts and pages. Pure.
import { startErrors } from '../../../cluster/contract/functions.ts';
import {
  type EndpointName,
  endpoints,
  type MetricSpec,
  metricCatalog,
} from '../../../cluster/contract.ts';
import type { Asked } from './ask.ts';
import type { ConformanceFinding } from './finding.ts';
import { judgeMetric } from './metrics.ts';
// `npm run reference` derives it from the pages, the alert rules and the code of the commands.
import needs from './needs.json' with { type: 'json' };
import type { TriedErrors } from './start-errors.ts';

export type Row = ConformanceFinding & { readonly name: string };

export type Dependent = {
  readonly name: string;
  readonly state: 'works' | 'broken' | 'unknown';
  /** Operations and metrics that are missing or have the wrong shape. */
  readonly lacks: readonly string[];
  /** Those of which the server did not tell. */
  readonly unknown: readonly string[];
  /** Operations that are there, but whose results were not seen. */
  readonly untried: readonly string[];
};

export type Summary = ReturnType<typeof summarize>;

export function summarize(server: string, asked: Asked, tried: TriedErrors = new Map()) {
  const operations = (Object.keys(endpoints) as EndpointName[]).flatMap((id): Row[] => {
    const finding = asked.operations.get(id);
    return finding ? [{ name: `${endpoints[id].method} ${endpoints[id].path}`, ...finding }] : [];
  });
  const isUnknown = asked.operations.get('getMetrics')?.state === 'unknown';
  const metrics = Object.values<MetricSpec>(metricCatalog).map(
    (spec): Row =>
      asked.metrics === undefined && isUnknown
        ? { name: spec.name, state: 'unknown', detail: '' }
        : { name: spec.name, ...judgeMetric(spec, asked.metrics ?? '') },
  );
  const errors = Object.entries(startErrors).map(
    ([id, { when, pattern }]): Row => ({
      name: when,
      ...(tried.get(id) ?? { state: 'unknown', detail: `not tried; doctor expects ${pattern}` }),
    }),
  );
  // No run can try all errors, so only those that were tried count for the verdict.
  const rows = [
    ...operations,
    ...metrics,
    ...[...tried].map(([name, finding]) => ({ name, ...finding })),
  ];
  const judge = (all: Readonly<Record<string, readonly string[]>>) =>
    Object.entries(all).map(([name, needed]) => dependentOf(name, needed, rows));
  const { state } = dependentOf(
    '',
    rows.map(({ name }) => name),
    rows,
  );
  return {
    server,
    verdict: ({ works: 'conforms', broken: 'differs', unknown: 'unknown' } as const)[state],
    operations,
    metrics,
    errors,
    commands: judge(needs.commands),
    alerts: judge(needs.alerts),
    pages: judge(needs.pages),
  };
}

function dependentOf(name: string, needed: readonly string[], rows: readonly Row[]): Dependent {
  const inState = (...states: readonly Row['state'][]) =>
    needed.filter((one) =>
      states.includes(rows.find((row) => row.name === one)?.state ?? 'unknown'),
    );
  const [lacks, unknown] = [inState('missing', 'wrong-shape'), inState('unknown')];
  const state = lacks.length > 0 ? 'broken' : unknown.length > 0 ? 'unknown' : 'works';
  return { name, state, lacks, unknown, untried: inState('present') };
}
