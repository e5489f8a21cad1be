// What the options of `runbook init` write is valid. `test/examples/` runs it on machines.
import { globSync, readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { readLab } from '../../lab/file/read.ts';
import { sitePackages } from '../../runner/index.ts';
import { scratchFolder } from '../support/scratch.ts';
import { workflowCommands } from './guide-steps.ts';

const root = resolve(import.meta.dirname, '../..');
const runbook = (cwd: string, ...args: string[]) =>
  execa(join(root, 'runner/bin/runbook'), args, { cwd, reject: false, all: true });

test.for([
  [['--site'], 'src/content/docs'],
  [['--site', '--lab'], 'src/content/docs'],
  [['--kubernetes'], 'docs'],
  [['--kubernetes', '--lab'], 'docs'],
  [['--kubernetes', '--site'], 'src/content/docs'],
  [['--lab', "on call/ops' pages"], "on call/ops' pages"],
] as const)(
  '`init %s` passes a strict check, and its workflow proves the undos',
  async ([args, pages]) => {
    const cwd = await scratchFolder();
    await runbook(cwd, 'init', '--ci', 'github', ...args);
    expect((await runbook(cwd, 'check', '--strict', pages)).all).toMatch(/^no diagnostics/);
    const workflow = readFileSync(join(cwd, '.github/workflows/runbooks.yml'), 'utf8');
    const commands = workflowCommands(workflow);
    expect(commands[1]).toContain('runbook check');
    const runs = commands.filter((command) => command.includes('runbook run'));
    expect(runs.length).toBeGreaterThan(0);
    // The option is an error without a scenario.
    const hasScenarios = globSync('**/_scenarios', { cwd }).length > 0;
    for (const command of runs) expect(command.includes('--prove undo')).toBe(hasScenarios);
  },
);

test('each alert gets one draft, whose only diagnostic is the link that its rule still lacks', async () => {
  const rule =
    '{ alert: DiskFull, expr: up, annotations: { summary: "{{ $labels.path }} `is` full" } }';
  const cwd = await scratchFolder({
    'm/rules.yml': `groups: [{ rules: [${rule}, ${rule}] }]`,
    'm/prometheus.yml': 'global: {}',
  });
  await runbook(cwd, 'init', '--lab', '--alerts', 'm/*.yml');
  expect(readFileSync(join(cwd, 'docs/disk-full.md'), 'utf8')).toContain('path=$ALERT_PATH');
  const warning = { code: 'check/alert-link', severity: 'warning' };
  expect(
    JSON.parse((await runbook(cwd, 'check', 'docs', '--json')).stdout).diagnostics,
  ).toMatchObject([warning, warning]);
  expect(JSON.stringify(readLab(join(cwd, 'docs/_fixtures/lab.yml')))).toContain('DiskFull');
});

test('a standard alert gets its tested page, which lists only the alerts that have a rule', async () => {
  const rules = ['NodeSystemdServiceCrashlooping', 'KubeJobFailed', 'QueueLong'];
  const cwd = await scratchFolder({
    'r.yml': JSON.stringify({ groups: [{ rules: rules.map((alert) => ({ alert, expr: 'up' })) }] }),
  });
  await runbook(cwd, 'init', '--alerts', 'r.yml');
  expect(readdirSync(join(cwd, 'docs')).filter((name) => name.endsWith('.md'))).toEqual([
    'job-has-failed.md',
    'queue-long.md',
    'unit-fails.md',
  ]);
  const { diagnostics } = JSON.parse((await runbook(cwd, 'check', 'docs', '--json')).stdout);
  expect(diagnostics).toMatchObject(rules.map(() => ({ code: 'check/alert-link' })));
});

test('an alert that links to a page gets no draft, and nobody gets an example', async () => {
  const link = { runbook_url: 'https://wiki.example/clock' };
  const rules = [
    { alert: 'ClockIsWrong', expr: 'up', annotations: link },
    { alert: 'ClockIsWrong', expr: 'up' },
    { alert: 'RaidIsDegraded', expr: 'up', labels: { wiki: 'https://wiki.example/raid' } },
    { alert: 'QueueLong', expr: 'up' },
  ];
  const cwd = await scratchFolder({ 'r.yml': JSON.stringify({ groups: [{ rules }] }) });
  const { written, next } = JSON.parse(
    (await runbook(cwd, 'init', '--alerts', 'r.yml', '--json')).stdout,
  );
  expect(written).toEqual([
    'docs/queue-long.md',
    'docs/_scenarios/queue-long.md',
    'docs/_fixtures/lab.md',
    'docs/_fixtures/lab.yml',
    'runbook.config.mjs',
  ]);
  expect(JSON.stringify(next)).not.toMatch(/-lab|drill/);
  const { diagnostics } = JSON.parse((await runbook(cwd, 'check', 'docs', '--json')).stdout);
  expect(diagnostics).toMatchObject([{ message: expect.stringContaining('QueueLong') }]);
});

test('the tests for Kubernetes do not run in the current context', async () => {
  const cwd = await scratchFolder();
  await runbook(cwd, 'init', '--kubernetes');
  expect(await runbook(cwd, 'run', 'docs')).toMatchObject({
    exitCode: 3,
    all: expect.stringContaining('RUNBOOK_KUBE_CONTEXT'),
  });
});

test('`--url` becomes `docs`, and a diagnostic does not link to a page that this site lacks', async () => {
  const cwd = await scratchFolder({
    'src/content/docs/odd.md': '---\ntitle: Odd\nrunbook: {}\n---\n',
  });
  await runbook(cwd, 'init', '--lab', '--site', '--url', 'https://sre.example/x');
  expect(readFileSync(join(cwd, 'runbook.config.mjs'), 'utf8')).toContain(
    "docs: 'https://sre.example/x/'",
  );
  const { all } = await runbook(cwd, 'check', 'src/content/docs');
  expect(all).toContain('odd.md');
  expect(all).not.toContain('reference/errors');
});

test('a template among the rules is named, and nothing is written', async () => {
  const cwd = await scratchFolder({ 'r.yml': '{{- if .Values.rules }}\ngroups: []\n{{- end }}' });
  expect(await runbook(cwd, 'init', '--alerts', 'r.yml')).toMatchObject({
    exitCode: 2,
    all: expect.stringContaining('`r.yml`: it is a template'),
  });
  expect(readdirSync(cwd)).toEqual(['r.yml']);
});

test('the site gets the versions that the plugin is tested with', () => {
  const { devDependencies } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  expect(Object.entries(devDependencies).map((entry) => entry.join('@'))).toEqual(
    expect.arrayContaining(sitePackages),
  );
  expect(readFileSync(join(root, 'content/guides/write-a-runbook.md'), 'utf8')).toContain(
    sitePackages.join(' '),
  );
});
