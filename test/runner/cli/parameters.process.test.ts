import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { scratchFolder } from '../../support/scratch.ts';
import { noTemplate, page, readIfThere, runCli } from './run-cli.ts';

const step = (name: string, code = `echo ${name}`): string =>
  `\`\`\`bash name=${name}\n${code}\n\`\`\`\n\n\`\`\`text expect\n...\n\`\`\`\n\n`;
const tagged = (tags: string, body = step('look')): string => page(body, `  tags: [${tags}]\n`);
const config = { 'runbook.config.mjs': noTemplate };

describe('parameters', () => {
  const needs = page(
    `${step('say', 'printf "%s\\n" "$NODE"').replace('...', '<$NODE>')}`,
    '  parameters:\n    NODE:\n      description: The node to drain.\n      example: node-1\n      label: instance\n',
  );
  const files = { 'a.md': needs, 'b.md': tagged('x'), ...config };
  const alert = (...labels: readonly object[]): string =>
    JSON.stringify({
      version: '4',
      alerts: labels.map((each) => ({ status: 'firing', labels: each })),
    });

  test.each([
    [['--param', 'NODE=$(touch gone); "x" -y=z'], {}],
    [['--alert', 'alert.json'], { 'alert.json': '{"instance": "node-2"}' }],
    [['--alert', 'alert.json'], { 'alert.json': '{"labels": {"instance": "node-2"}}' }],
    // As PowerShell saves it.
    [['--alert', 'alert.json'], { 'alert.json': '\ufeff{"instance": "node-2"}' }],
    // Alertmanager's API, and Prometheus's.
    [
      ['--alert', 'alert.json'],
      { 'alert.json': '[{"labels": {"instance": "node-2"}, "status": {"state": "active"}}]' },
    ],
    [
      ['--alert', 'alert.json'],
      {
        'alert.json':
          '{"status": "success", "data": {"alerts": [{"labels": {"instance": "node-2"}, "state": "firing"}]}}',
      },
    ],
    [
      ['--alert', 'alert.json'],
      { 'alert.json': alert({ instance: 'a', x: '1' }, { instance: 'a' }) },
    ],
    [
      ['--alert', 'alert.json'],
      {
        'alert.json': JSON.stringify({
          alerts: [
            { status: 'resolved', labels: { instance: 'gone' } },
            { status: 'firing', labels: { instance: 'here' } },
          ],
        }),
      },
    ],
  ])('are given by %j with %j', async (args, more) => {
    const folder = await scratchFolder({ ...files, ...more });
    const { exitCode, stdout, stderr } = await runCli(folder, ['run', '.', ...args]);
    expect(stderr).toBe('');
    expect(exitCode, stdout).toBe(0);
    expect(readIfThere(join(folder, 'gone'))).toBeUndefined();
  });

  test('the hint for an unknown one also names what answers a question', async () => {
    const question =
      '```text name=last-good by=hand\nAsk for the build.\n```\n\n```text expect\n<BUILD integer>\n```\n\n';
    const folder = await scratchFolder({ ...config, 'a.md': page(question + step('look')) });
    const { exitCode, stderr } = await runCli(folder, ['run', 'a.md', '--param', 'BIULD=4']);
    expect(stderr).toContain('hint: known parameters: `LAST_GOOD`, `BUILD`');
    expect(exitCode).toBe(2);
  });

  test.each([
    [
      [],
      '`a.md` needs a value for `NODE`\nhint: set it with `--param NODE=node-1`, or `--alert FILE` with the label `instance`; `NODE`: The node to drain.',
    ],
    [
      ['--param', 'NODE=1', '--param', 'NOED=2'],
      'Unexpected `--param NOED=…`, expected a parameter of `a.md`\nhint: known parameters: `NODE`',
    ],
    [
      ['--param', 'NODE'],
      "option '--param <name=value>' argument 'NODE' is invalid. Expected `NAME=VALUE`, or the name of a variable that is set in the environment.\nhint: `runbook run --help` shows the arguments and options",
    ],
    [
      ['--param', 'NODE=1', '--param', 'NODE=2'],
      "option '--param <name=value>' argument 'NODE=2' is invalid. Expected one value for `NODE`, got two.\nhint: `runbook run --help` shows the arguments and options",
    ],
    [['--alert', 'none.json'], '`none.json` of `--alert` could not be read (ENOENT)'],
    [
      ['--alert', 'two.json'],
      'The alerts have 2 values of the label `instance`, and `NODE` takes one: `a`, `b`\nhint: choose with `--param NODE=VALUE`',
    ],
    [
      ['--alert', 'number.json'],
      'Unexpected content of `number.json`, expected a string as the value of label `instance`\nhint: `--alert` accepts an Alertmanager webhook payload, a response of the Alertmanager API, or an object of labels',
    ],
    [
      ['--alert', 'quiet.json'],
      'Unexpected content of `quiet.json`, expected at least one firing alert\nhint: `--alert` accepts an Alertmanager webhook payload, a response of the Alertmanager API, or an object of labels',
    ],
  ])('%j is refused before anything runs', async (args, message) => {
    const folder = await scratchFolder({
      ...files,
      'two.json': alert({ instance: 'a' }, { instance: 'b' }),
      'number.json': '{"instance": 3}',
      'quiet.json': '{"alerts": []}',
    });
    expect(await runCli(folder, ['run', 'a.md', ...args])).toEqual({
      exitCode: 2,
      stdout: '',
      stderr: `error: ${message}\n`,
    });
  });

  test('keep only the page that lacks one from running', async () => {
    const folder = await scratchFolder(files);
    const { exitCode, stdout } = await runCli(folder, ['run', '.', '--reporter', 'github']);
    expect(exitCode).toBe(2);
    expect(stdout).toContain('look');
    expect(stdout).toMatch(
      /^::error file=a\.md,.*`a\.md` needs a value for `NODE`: set it with `--param NODE=/m,
    );
  });

  test('come from the environment where only the name is given', async () => {
    const folder = await scratchFolder(files);
    const run = await runCli(folder, ['run', '.', '--param', 'NODE'], { NODE: 'node-2' });
    expect([run.exitCode, run.stderr]).toEqual([0, '']);
  });

  test('of pages that do not run are nobody’s business', async () => {
    const folder = await scratchFolder(files);
    expect((await runCli(folder, ['run', '.', '--tag', 'x'])).exitCode).toBe(0);
  });
});
