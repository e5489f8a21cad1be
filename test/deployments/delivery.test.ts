// How long after a failure a page arrives, computed from the shipped intervals. The promise: within a minute.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { defaultTiming as swim } from '../../cluster/swim/timing.ts';

const deployments = join(import.meta.dirname, '../../deployments');

function read<Shape>(file: string): Shape {
  return parse(readFileSync(join(deployments, file), 'utf8')) as Shape;
}

type Rule = {
  readonly alert?: string;
  readonly for?: string;
  readonly labels?: { readonly severity: string; readonly burn_rate?: string };
};
type Groups = {
  readonly groups: readonly { readonly interval: string; readonly rules: readonly Rule[] }[];
};
type Route = { readonly matchers?: readonly string[]; readonly group_wait?: string };

const seconds = (text: string): number => {
  const [, amount, unit] = /^(\d+)(s|m)$/.exec(text) ?? [];
  if (amount === undefined)
    throw new Error(`Unexpected duration \`${text}\`, expected such as 30s`);
  return Number(amount) * (unit === 'm' ? 60 : 1);
};

const { global } = read<{ global: { scrape_interval: string } }>('prometheus/prometheus.yml');
const { route } = read<{ route: { routes: readonly Route[] } }>('alertmanager/alertmanager.yml');
const pages = route.routes.find(({ matchers }) => matchers?.includes('severity="critical"'));

const critical = readdirSync(join(deployments, 'prometheus'))
  .filter((file) => file.endsWith('-alerts.yml'))
  .flatMap((file) =>
    read<Groups>(`prometheus/${file}`).groups.flatMap(({ interval, rules }) =>
      rules
        .filter(({ labels }) => labels?.severity === 'critical')
        .map((rule) => ({
          name: rule.alert ?? '',
          isBurn: rule.labels?.burn_rate !== undefined,
          interval: seconds(interval),
          delay: seconds(rule.for ?? '0s'),
        })),
    ),
  );

test('there are critical alerts', () => {
  expect(critical.length).toBeGreaterThan(3);
});

/** Until every node knows of a crash, in a cluster of five: each probes one other node at a time. */
const noticed =
  (4 * swim.intervalMs +
    swim.probeTimeoutMs +
    swim.indirectTimeoutMs +
    swim.suspicionMaxMs +
    2 * swim.gossipMs) /
  1_000;

/** A burn alert waits for a request to fail, not for the nodes to notice. */
const timedOut =
  Number.parseInt(
    read<{ modules: { engram_store: { timeout: string } } }>('blackbox/blackbox.yml').modules
      .engram_store.timeout,
    10,
  ) / 1_000;

test.each(critical)('$name is delivered within a minute', ({ interval, delay, isBurn }) => {
  const scrape = seconds(global.scrape_interval);
  const pending = Math.ceil(delay / interval) * interval;
  expect(
    (isBurn ? timedOut : noticed) + scrape + interval + pending + seconds(pages?.group_wait ?? ''),
  ).toBeLessThanOrEqual(60);
});
