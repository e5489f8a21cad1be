/** Gives the Prometheus of a test cluster the history that an alert needs. */
import { execFile } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { call } from '../http.ts';
import { waitUntil } from '../wait.ts';
import { type AlertingRule, hasLongDelay, healthyHistory, pendingHistory } from './history.ts';

export type TestPrometheus = {
  readonly url: string;
  /** Folder of its samples. */
  readonly storage: string;
  /** Unix seconds before its first sample. */
  readonly startedAt: number;
  readonly restart: () => Promise<void>;
};

const pendingDeadline = 90_000;
const recordedDeadline = 900_000;

export async function backfill(prometheus: TestPrometheus, name: string): Promise<void> {
  const { url, startedAt } = prometheus;
  let rule = await ruleOf(url, name);
  if (!hasLongDelay(rule)) {
    const samples = healthyHistory(rule, Math.floor(Date.now() / 1_000), startedAt);
    if (samples.length === 0) throw new Error(`There is no history for ${name}`);
    await writeBlock(prometheus, samples);
    return await awaitRecorded(url, rule.name);
  }
  const isPending = async (): Promise<boolean> => {
    rule = await ruleOf(url, name);
    return rule.alerts.length > 0;
  };
  if (!(await waitUntil(isPending, { deadline: pendingDeadline, every: 1_000 })))
    throw new Error(`The condition of ${name} is not true after ${pendingDeadline / 1_000} s`);
  await writeBlock(prometheus, pendingHistory(rule, startedAt - 60));
  await prometheus.restart();
  // After two evaluations, it restores the newest sample, so the real ones must be gone by then.
  const real = new URLSearchParams({
    'match[]': `ALERTS_FOR_STATE{alertname="${rule.name}"}`,
    start: String(startedAt),
  });
  await ask(`${url}/api/v1/admin/tsdb/delete_series?${real}`, 'POST');
}

/** Prometheus looks for new blocks every minute, and records an alert only from the third evaluation of its rule on. */
async function awaitRecorded(url: string, name: string): Promise<void> {
  const query = new URLSearchParams({ query: `ALERTS{alertname="${name}"}` });
  const isRecorded = async (): Promise<boolean> =>
    (await ask(`${url}/api/v1/query?${query}`, 'GET')).includes('"value"');
  if (!(await waitUntil(isRecorded, { deadline: recordedDeadline, every: 2_000 })))
    throw new Error(`The condition of ${name} is not true after ${recordedDeadline / 1_000} s`);
}

async function ruleOf(url: string, name: string): Promise<AlertingRule> {
  const { data } = JSON.parse(await ask(`${url}/api/v1/rules?type=alert`, 'GET')) as {
    data: { groups: readonly { rules: readonly AlertingRule[] }[] };
  };
  const rule = data.groups.flatMap(({ rules }) => rules).find((one) => one.name === name);
  if (rule === undefined) throw new Error(`Prometheus has no alert ${name}`);
  return rule;
}

async function writeBlock({ storage }: TestPrometheus, samples: readonly string[]): Promise<void> {
  const file = join(storage, 'history.txt');
  await writeFile(file, [...samples, '# EOF', ''].join('\n'));
  await promisify(execFile)('promtool', [
    'tsdb',
    'create-blocks-from',
    'openmetrics',
    file,
    storage,
  ]);
}

async function ask(url: string, method: 'GET' | 'POST'): Promise<string> {
  const { status, text } = await call({ url, method, deadline: 5_000, anonymous: true });
  if (status >= 300) throw new Error(`\`${method} ${url}\` answered ${status}`);
  return text;
}
