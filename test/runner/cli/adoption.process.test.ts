// @module-tag full
// Pages and settings of a repository that begins with the runner: few blocks that run, checks that are off.
import { existsSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { scratchFolder } from '../../support/scratch.ts';
import { noTemplate, page, runCli } from './run-cli.ts';

const block = (info: string, code: string): string => `\`\`\`${info}\n${code}\n\`\`\`\n\n`;

test('of a page with `run: marked` only the marked blocks run', async () => {
  const body = [
    '## Steps\n\n',
    block('bash', 'touch not-this'),
    block('shell', 'touch nor-this'),
    block('bash run name=look', 'ls'),
    block('text expect', 'a.md\nrunbook.config.ts'),
    block('console run', '$ echo hi\nhi'),
  ].join('');
  const folder = await scratchFolder({
    'a.md': page(body, '  run: marked\n'),
    'runbook.config.ts': noTemplate,
  });
  const { exitCode, stdout, stderr } = await runCli(folder, ['run', 'a.md', '--json']);
  expect([exitCode, stderr]).toEqual([0, '']);
  expect(JSON.parse(stdout).totals).toMatchObject({ steps: 2, passed: 2 });
});

describe('`rules` in the config', () => {
  const steps = `## Steps\n\n${block('bash', 'echo 42')}`;
  const config = (rules: string): string =>
    `export const config = { template: [], local: true, rules: ${rules} };\n`;

  test.each([
    ["{ 'check/only-exit-code': 'off' }", 0, /^no diagnostics in 1 file\n$/],
    ["{ 'check/only-exit-code': 'error' }", 2, /^1 error in 1 file\n$/m],
    ["{ 'check/nothing': 'off' }", 2, /expected a check code/],
  ])('%s', async (rules, code, output) => {
    const folder = await scratchFolder({ 'a.md': page(steps), 'runbook.config.ts': config(rules) });
    const run = await runCli(folder, ['check', 'a.md']);
    expect(`${run.stdout}${run.stderr}`).toMatch(output);
    expect(run.exitCode).toBe(code);
  });
});

test('`check --sarif` is what code scanning reads', async () => {
  const folder = await scratchFolder({
    'docs/a page.md': page(`## Steps\n\n${block('bash timout=5s', 'date')}`),
    'runbook.config.ts':
      "export const config = { template: [], local: true, docs: 'https://docs.example/x' };\n",
  });
  const { exitCode, stdout } = await runCli(folder, ['check', 'docs', '--sarif']);
  expect(exitCode).toBe(2);
  const { version, runs } = JSON.parse(stdout);
  expect(version).toBe('2.1.0');
  const [{ tool, results }] = runs;
  const result = results.find(
    ({ ruleId }: { ruleId: string }) => ruleId === 'parse/unknown-attribute',
  );
  expect(tool.driver.rules[result.ruleIndex]).toMatchObject({
    id: 'parse/unknown-attribute',
    helpUri: 'https://docs.example/x/reference/errors/parse/unknown-attribute/',
  });
  expect(result).toMatchObject({
    level: 'error',
    locations: [
      {
        physicalLocation: {
          artifactLocation: { uri: 'docs/a%20page.md' },
          region: { startLine: 12, startColumn: 9 },
        },
      },
    ],
  });
});

test.each([
  ['caller', /\/scratch$/],
  ['page', /\/scratch\/docs$/],
  ['new', /\/work$/],
])('`folder: %s` is where the steps begin', async (folder, expected) => {
  const cwd = join(await scratchFolder({}), 'scratch');
  await mkdir(join(cwd, 'docs'), { recursive: true });
  const notes = join(cwd, 'notes');
  const config = { template: [], local: true, folder, env: { NOTES: notes } };
  const steps = block('bash name=where', 'pwd > "$NOTES"\ntouch mark');
  const teardown = block('bash', 'rm mark');
  const body = `## Steps\n\n${steps}## Teardown\n\n${teardown}`;
  await writeFile(join(cwd, 'docs/a.md'), page(body));
  await writeFile(
    join(cwd, 'runbook.config.ts'),
    `export const config = ${JSON.stringify(config)};\n`,
  );
  expect((await runCli(cwd, ['run', 'docs/a.md'])).exitCode).toBe(0);
  const began = (await readFile(notes, 'utf8')).trim();
  expect(began).toMatch(expected);
  expect(existsSync(began)).toBe(folder !== 'new');
});
