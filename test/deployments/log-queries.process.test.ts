// @module-tag full
// The shipped LogQL queries, evaluated by Loki's own engine on what a cluster has really logged.
import { globSync, readFileSync } from 'node:fs';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { panelQueries, withValues } from '../../scripts/dashboards/shipped.ts';
import { createOps } from '../ops/support/ops.ts';
import { needsPrograms } from '../support/needs.ts';

const page = readFileSync('content/operations/monitoring/log-queries.md', 'utf8');
const pageQueries = /```logql\n(.*?)\n```/s.exec(page)?.[1]?.split('\n') ?? [];

/** Returns the log lines of a cluster that was initialized, and has then lost a node. */
async function collectLogs(): Promise<string> {
  const ops = await createOps();
  onTestFinished(() => ops.dispose());
  await ops.json(['cluster', 'up', '--nodes', '3', '--profile', 'fast', '--json']);
  expect((await ops.run(['node', 'kill', 'node-3'])).code).toBe(0);
  const readLogs = () =>
    globSync(`${ops.home}/**/log.jsonl`)
      .map((file) => readFileSync(file, 'utf8'))
      .join('');
  await expect.poll(readLogs, { timeout: 30_000 }).toContain('"state":"dead"');
  return readLogs();
}

async function evaluate(query: string, logs: string): Promise<readonly string[]> {
  const options = ['--stdin', '--quiet', 'query', '--output', 'raw', '--limit', '5000'];
  const { stdout } = await execa('logcli', [...options, query], { input: logs });
  return stdout.split('\n').filter((line) => line !== '');
}

test('the LogQL queries of the page and of the dashboard find what they promise', {
  ...needsPrograms('logcli'),
  tags: 'full',
  timeout: 120_000,
}, async () => {
  const logs = await collectLogs();
  const [audit = '', members = '', counts = '', ...untested] = pageQueries;
  expect(untested).toEqual([]);

  expect(await evaluate(audit, logs)).toContainEqual(
    expect.stringMatching(/^\d{4}-\S+ \[POST \S+\/initialize\] done$/),
  );
  expect(await evaluate(members, logs)).toContainEqual(
    expect.stringMatching(/^node-[12]: node-3 \w+ -> dead$/),
  );

  // logcli cannot count lines from standard input, so it evaluates the lines that the query would count.
  const counted = /count_over_time\((.*) \[5m\]\)/.exec(counts)?.[1] ?? '';
  const warnings = logs.split('\n').filter((line) => /"level":"(warn|error)"/.test(line));
  expect(warnings).not.toEqual([]);
  expect((await evaluate(counted, logs)).toSorted()).toEqual(warnings.toSorted());

  const panels = panelQueries('loki');
  expect(panels).toHaveLength(1);
  expect(await evaluate(withValues(panels[0]?.expr ?? '', 'production'), logs)).toContainEqual(
    expect.stringMatching(/^node-\d \[POST \S+\/initialize\] /),
  );
});
