// Evaluates the conditions of alerts in Prometheus, without their `for` and `keep_firing_for`.
import * as z from 'zod';
import { describeReason, Failure } from '../../cli/failure.ts';
import { askOutside } from '../../client/answers/outside.ts';
import { completeness, explainPartial, formatQueryPath } from '../../client/answers/prometheus.ts';
import type { Connection } from '../../client/connection.ts';
import type { Target } from '../../client/targets.ts';
import { conditions } from './alerts.ts';
import type { Labels } from './metrics.ts';
import { type Symptom, toWord } from './symptom.ts';

export type Evaluated = {
  readonly symptoms: readonly Symptom[];
  /** Why it did not answer, or only in part. */
  readonly failure: string | null;
  /** Alerts for which it has no rule. */
  readonly unknown: readonly string[];
};

const rule = z.object({ name: z.string(), query: z.string(), state: z.string().optional() });
const rulesSchema = completeness.extend({
  data: z.object({ groups: z.array(z.object({ rules: z.array(rule) })) }),
});
const vectorSchema = completeness.extend({
  data: z.object({ result: z.array(z.object({ metric: z.record(z.string(), z.string()) })) }),
});

export function findPrometheus(
  given: string | undefined,
  connection?: Connection,
): string | undefined {
  if (!given) return connection?.testCluster?.monitoring?.prometheus;
  if (/^https?:\/\//.test(given) && URL.canParse(given)) return given.replace(/\/+$/, '');
  throw new Failure(
    'usage',
    `Unexpected Prometheus \`${given}\`, expected such as \`http://prometheus:9090\``,
  );
}

/** What a partial answer lacks may be the very series that shows the trouble, so it is no answer. */
async function askWhole<Body extends z.infer<typeof completeness>>(
  base: string,
  path: string,
  schema: z.ZodType<Body>,
): Promise<Body> {
  const answer = await askOutside('Prometheus', `${base}/api/v1/${path}`, schema);
  const partial = explainPartial(answer);
  if (partial !== undefined) throw new Failure('could-not', partial);
  return answer;
}

async function runQuery(base: string, query: string): Promise<readonly Labels[]> {
  const { data } = await askWhole(base, formatQueryPath(query), vectorSchema);
  return data.result.map(({ metric }) => metric);
}

export async function evaluateAlerts(
  base: string,
  targets: readonly Target[],
  isWanted: (alert: string, isFiring: boolean) => boolean,
): Promise<Evaluated> {
  try {
    const { data } = await askWhole(base, 'rules?type=alert', rulesSchema);
    const rules = data.groups.flatMap((group) => group.rules);
    const scraped = await runQuery(base, 'up{job="engram"}');
    // Several clusters may share it. If none is recognized, all count.
    const own = scraped.filter((one) => findNode(one, targets)).map((one) => one['cluster']);
    const isOwn = ({ cluster }: Labels) => !cluster || own.length === 0 || own.includes(cluster);
    const unknown: string[] = [];
    const found = Object.entries(conditions).map(async ([alert, { kinds, now }]) => {
      const loaded = rules.filter(({ name }) => name === alert);
      const isFiring = loaded.some(({ state }) => state === 'firing');
      if (!isWanted(alert, isFiring)) return [];
      if (loaded.length === 0) unknown.push(alert);
      const queries = [...new Set(loaded.map(({ query }) => now ?? query))];
      const series = (await Promise.all(queries.map((query) => runQuery(base, query)))).flat();
      const [kind] = kinds;
      return series
        .filter((labels) => kind === 'monitoring' || isOwn(labels))
        .map((labels) => {
          const text =
            `Prometheus finds the condition of ${alert} ${describeLabels(labels)}`.trim();
          return { alert, kind, node: findNode(labels, targets) ?? null, text };
        });
    });
    return { symptoms: (await Promise.all(found)).flat(), failure: null, unknown };
  } catch (error) {
    // The address may have a password.
    const reason = describeReason(error).replace(/^`GET [^`]*`/, new URL(base).origin);
    const failure = `Prometheus is configured, but gave no result: ${reason}`;
    return { symptoms: [], failure, unknown: [] };
  }
}

/** The releases that these nodes have run in the last two minutes. */
export async function listRecentVersions(
  base: string,
  targets: readonly Target[],
): Promise<readonly string[]> {
  const series = await runQuery(base, 'max_over_time(engram_build_info{job="engram"}[2m])');
  return series.filter((one) => findNode(one, targets)).flatMap(({ version }) => version ?? []);
}

function findNode({ instance, replica }: Labels, targets: readonly Target[]): string | undefined {
  const host = (replica ?? instance ?? '').replace(/:\d+$/, '');
  return targets.find(
    ({ node, url }) =>
      host === node || host === new URL(url).hostname || host.startsWith(`${node}.`),
  )?.node;
}

function describeLabels(labels: Labels): string {
  return ['instance', 'replica', 'operation', 'missing', 'problem', 'integration', 'job']
    .filter((label) => labels[label] && labels[label] !== 'engram')
    .map((label) => `${label}=${toWord(labels[label] ?? '')}`)
    .join(' ');
}
