// The shipped rule files: accepted by Prometheus' own tool, tested with it, and each rule linked to its runbook.

import { readdirSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeEach, describe, expect, test } from 'vitest';
import { docsUrl } from '../../ops/cli/docs.ts';
import { alertSlug, runbookUrlPath } from '../../runner/index.ts';
import { canFillSummary } from '../../starlight/text/annotation.ts';
import { requirePrograms } from '../support/needs.ts';
import { scratchFolder } from '../support/scratch.ts';
import { project, publishedRunbooks, shippedRules } from './support/project.ts';

const folder = join(project, 'deployments/prometheus');
const files = readdirSync(folder);
const ruleFiles = files.filter((file) => file.endsWith('-alerts.yml'));
const testFiles = files.filter((file) => file.endsWith('.test.yml'));
const promtool = execa({ cwd: folder, reject: false, all: true });

beforeEach(() => requirePrograms('promtool'));

describe('promtool', () => {
  test.each(ruleFiles)('accepts %s', async (file) => {
    const { exitCode, all } = await promtool('promtool', [
      'check',
      'rules',
      '--lint=all',
      '--lint-fatal',
      file,
    ]);
    expect(exitCode, all).toBe(0);
  });

  const passes = async (file: string) => {
    const { exitCode, all } = await promtool('promtool', ['test', 'rules', file]);
    expect(exitCode, all).toBe(0);
  };
  // These evaluate hours or days of samples for every objective.
  const isLong = (file: string) => /(?:burn|slo-outage|slo-alerts)\.test\.yml$/.test(file);
  test.each(testFiles.filter((file) => !isLong(file)))('passes %s', passes);
  test.each(testFiles.filter(isLong))('passes %s', { tags: 'full' }, passes);

  // Each is a mistake that was made somewhere; a unit test that holds all the same would say nothing.
  test.each([
    ['waits twice as long for a node', 'distributed-alerts', 'for: 1m', 'for: 2m'],
    ['takes any job for nodes', 'distributed-alerts', 'up{job="engram"} == 0', 'up == 0'],
    ['takes half for a majority', 'distributed-alerts', '> 0)) <= 0', '> 0)) < 0'],
    [
      'hears every node of a split',
      'distributed-alerts',
      'max by (cluster) (engram_cluster_partitioned',
      '(engram_cluster_partitioned',
    ],
    [
      'takes a crash for a split',
      'distributed-alerts',
      '  and\n          sum by (cluster) (up',
      '  or\n          sum by (cluster) (up',
    ],
    [
      'believes a minority',
      'distributed-alerts',
      'min by (cluster) (engram_cluster_spaces',
      'max by (cluster) (engram_cluster_spaces',
    ],
    ['wants ten seconds of lag', 'distributed-alerts', ') > 1\n', ') > 10\n'],
    [
      'pages for what is over',
      'slo-alerts',
      'and on (cluster)\n          slo:sli_error:ratio_5m{slo="availability"} > (',
      'or\n          slo:sli_error:ratio_5m{slo="availability"} > (',
    ],
    ['burns at a hundred', 'slo-alerts', '(14.4 * 0.001)', '(100 * 0.001)'],
    [
      'pages for one node of many',
      'slo-alerts',
      '(max by (cluster, probe)',
      '(min by (cluster, probe)',
    ],
    [
      'divides errors label by label',
      'slo-alerts',
      '(sum by (cluster) (rate(engram_operation_errors_total',
      '((rate(engram_operation_errors_total',
    ],
    ['gives stores 100 ms', 'service-alerts', '"store|delete"} > 0.05', '"store|delete"} > 0.1'],
    ['counts one late operation', 'service-alerts', 'increase1m >= 5', 'increase1m >= 1'],
    [
      'waits an hour for consolidation',
      'service-alerts',
      'age:seconds) > 450',
      'age:seconds) > 3600',
    ],
    [
      'takes reads for writes',
      'monitoring-alerts',
      'probe="engram_store"',
      'probe="engram_recall"',
    ],
    [
      'forgets a disk that fills up slowly',
      'host-alerts',
      'size_bytes{job="engram"} < 0.2',
      'size_bytes{job="engram"} < 0.02',
    ],
    ['takes an upgrade for a crash loop', 'host-alerts', '[15m]) >= 3', '[15m]) >= 1'],
    ['lets two nights pass', 'backup-alerts', '26 * 3600', '50 * 3600'],
    ['takes no snapshot for one of 1970', 'backup-alerts', '[26h]) > 0)', '[26h]))'],
    [
      'believes the oldest snapshot',
      'backup-alerts',
      'max by (cluster) (max_over',
      'min by (cluster) (max_over',
    ],
    ['forgets nodes that are gone', 'backup-alerts', '[26h]', '[1m]'],
    [
      'wants snapshots of a cluster that is gone',
      'backup-alerts',
      ' and\n          max by (cluster) (engram_cluster_spaces_per_node{job="engram"}) > 0',
      '',
    ],
    ['gives the first snapshot no day', 'backup-alerts', ' offset 26h', ''],
  ])('fails the unit tests of a rule that %s', { tags: 'full' }, async (_, name, before, after) => {
    const rules = await readFile(join(folder, `${name}.yml`), 'utf8');
    const mutant = rules.replaceAll(before, after);
    expect(mutant).not.toBe(rules);
    const tests = `${name}.test.yml`;
    const scratch = await scratchFolder({
      [`${name}.yml`]: mutant,
      [tests]: await readFile(join(folder, tests), 'utf8'),
    });
    const run = execa({ cwd: scratch, reject: false, all: true });
    const { exitCode, all } = await run('promtool', ['test', 'rules', tests]);
    expect(exitCode, all).toBe(1);
    expect(all).toContain('FAILED');
  });
});

describe('alerts and runbooks', () => {
  const rules = shippedRules();
  const named = publishedRunbooks().flatMap(({ runbook }) => runbook.runbook?.alerts ?? []);

  test('there is at least one alert', () => {
    expect(rules.length).toBeGreaterThan(0);
  });

  test.each(rules)('$name links to the address that its name gives', ({ name, runbookUrl }) => {
    expect(`${runbookUrl?.replace(/\?.*/, '')}/`).toBe(
      `${docsUrl}${runbookUrlPath(alertSlug(name))}`,
    );
  });

  test.each(rules)(
    '$name has a severity, a summary and a description',
    ({ severity, summary, description }) => {
      expect(['critical', 'warning', 'info']).toContain(severity);
      expect(summary).toMatch(/\w/);
      expect(description).toMatch(/\w/);
    },
  );

  test.each(rules)('the link of $name has all that the top of its page says', (rule) => {
    const page = publishedRunbooks().find(({ runbook }) =>
      runbook.runbook?.alerts.includes(rule.name),
    );
    expect(canFillSummary(rule, page?.runbook.runbook?.parameters ?? [])).toBe(true);
  });

  test('every alert has a runbook, and every runbook names alerts that exist', () => {
    expect(named.sort()).toEqual(rules.map(({ name }) => name).sort());
  });
});
