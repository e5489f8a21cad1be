// The config file: where it is looked for, what it may be called, what is said when it is wrong.
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { scratchFolder } from '../../support/scratch.ts';
import { page, runCli } from './run-cli.ts';

const asks = page('## Steps\n\n```bash\necho "$GREETING"\n```\n\n```text expect\nhi\n```\n');
const greets = "export const config = { env: { GREETING: 'hi' }, template: [], local: true };\n";
const wrong = 'error: Unexpected ';

describe('a config', () => {
  test.each([
    ['runbook.config.ts', greets.replace('config =', 'config: object =')],
    ['runbook.config.mts', greets],
    ['runbook.config.js', greets],
    ['runbook.config.mjs', greets],
  ])('may be called %s', async (name, text) => {
    const folder = await scratchFolder({ 'a.md': asks, [name]: text });
    const { exitCode, stderr } = await runCli(folder, ['run', 'a.md']);
    expect(stderr).toBe('');
    expect(exitCode).toBe(0);
  });

  test('is found in the nearest folder above, up to the root of the repository', async () => {
    const folder = await scratchFolder({
      'runbook.config.mjs': 'throw new Error("outside of the repository");\n',
      'repo/runbook.config.mjs': greets,
      'repo/deep/down/a.md': asks,
      'repo/other/runbook.config.mjs': greets.replace('hi', 'good day'),
      'repo/other/a.md': asks,
    });
    await mkdir(join(folder, 'repo/.git'));
    expect((await runCli(join(folder, 'repo/deep/down'), ['run', 'a.md'])).exitCode).toBe(0);
    expect((await runCli(join(folder, 'repo/other'), ['run', 'a.md'])).exitCode).toBe(1);
  });

  test('above the root of the repository, or outside of one above the working directory, is not run', async () => {
    const folder = await scratchFolder({
      'runbook.config.mjs': 'throw new Error("not mine");\n',
      'repo/notes.md': '# Notes\n',
      'plain/notes.md': '# Notes\n',
    });
    await mkdir(join(folder, 'repo/.git'));
    for (const name of ['repo', 'plain']) {
      expect(await runCli(join(folder, name), ['check', '.'])).toEqual({
        exitCode: 0,
        stdout: 'no diagnostics in 1 file\n',
        stderr: '',
      });
    }
  });

  test('beside another one is refused', async () => {
    const folder = await scratchFolder({
      'a.md': asks,
      'runbook.config.ts': greets,
      'runbook.config.mjs': greets,
    });
    expect(await runCli(folder, ['run', 'a.md'])).toEqual({
      exitCode: 2,
      stdout: '',
      stderr: `error: \`${folder}\` has two config files, \`runbook.config.ts\` and \`runbook.config.mjs\`\nhint: delete one, or choose one with \`--config\`\n`,
    });
  });
});

describe('a wrong config', () => {
  test.each([
    ['3', 'value of `config` in `runbook.config.ts`, expected object, received number'],
    ['{ paths: [] }', 'key `paths` in `runbook.config.ts`, expected `path`'],
    [
      '{ colour: true }',
      'key `colour` in `runbook.config.ts`, expected `path`, `env`, `passEnv`, `clients`, `folder`, `local`, `template`, `requiredKeys`, `reviewIntervalDays`, `secrets`, `alerts`, `rules`, `maxChangeLines`, `docs`, `site`, `drill`, `reuse`, `inputs`, `usage`, `pages`, `record`, `recordOutput`, `whatChanged`, `chat`, `reportProblem`, `defaultTarget` or `targets`',
    ],
    ['{ path: 3 }', 'value of `path` in `runbook.config.ts`, expected array, received number'],
    [
      "{ env: { 'a-b': 'x' } }",
      'name `env.a-b` in `runbook.config.ts`, expected a variable name of letters, digits and `_`',
    ],
    [
      '{ template: [3] }',
      'value of `template.0` in `runbook.config.ts`, expected a title, or an object with a `title`',
    ],
    [
      '{ targets: { prod: { shel: "ssh prod" } } }',
      'key `targets.prod.shel` in `runbook.config.ts`, expected `shell`',
    ],
    [
      '{ targets: { prod: { paramaters: {} } } }',
      'key `targets.prod.paramaters` in `runbook.config.ts`, expected `parameters`',
    ],
    [
      '{ site: { folder: "docs", locale: ["de"] } }',
      'key `site.locale` in `runbook.config.ts`, expected `locales`',
    ],
    [
      '{ drill: { pager: { receiver: "pager", within: "1m", to: "me" } } }',
      'key `drill.pager.to` in `runbook.config.ts`, expected `receiver` or `within`',
    ],
    [
      '{ template: [{ title: "Check", contain: "steps" }] }',
      'key `template.0.contain` in `runbook.config.ts`, expected `contains`',
    ],
    [
      '{ targets: { prod: { policy: "closed" } } }',
      'value of `targets.prod.policy` in `runbook.config.ts`, expected `open`, `production`, or an object with `unclassed`, `mutating` and `destructive`',
    ],
    [
      '{ targets: { prod: { policy: { destructive: "maybe" } } } }',
      'value of `targets.prod.policy.destructive` in `runbook.config.ts`, expected one of "run"|"confirm"|"refuse"',
    ],
    [
      '{ targets: { prod: { policy: { destuctive: "run" } } } }',
      'key `targets.prod.policy.destuctive` in `runbook.config.ts`, expected `destructive`',
    ],
    [
      '{ targets: { local: {} } }',
      'value of `targets` in `runbook.config.ts`, expected a name other than `local`, which always exists',
    ],
  ])('%s is one sentence that names the key', async (text, message) => {
    const folder = await scratchFolder({
      'a.md': asks,
      'runbook.config.ts': `export const config = ${text};\n`,
    });
    expect(await runCli(folder, ['run', '.'])).toEqual({
      exitCode: 2,
      stdout: '',
      stderr: `${wrong}${message}\n`,
    });
  });

  test('tells all that is wrong with it', async () => {
    const folder = await scratchFolder({
      'a.md': asks,
      'runbook.config.ts': 'export const config = { path: 3, envs: {} };\n',
    });
    const { stderr } = await runCli(folder, ['check', '.']);
    expect(stderr).toBe(
      `${wrong}value of \`path\` in \`runbook.config.ts\`, expected array, received number\n${wrong}key \`envs\` in \`runbook.config.ts\`, expected \`env\`\n`,
    );
  });

  test.each([
    [
      'export const configuration = {};\n',
      `error: \`runbook.config.ts\` does not export \`config\`: write \`export const config = {…}\`\n`,
    ],
    [
      'export default {};\n',
      `error: \`runbook.config.ts\` does not export \`config\`: write \`export const config = {…}\`\nhint: the file has a default export: export the object as \`config\` instead\n`,
    ],
    [
      "throw new Error('no luck');\n",
      `error: \`runbook.config.ts\` could not be loaded: no luck\n`,
    ],
  ])('that is %j is a usage error', async (text, stderr) => {
    const folder = await scratchFolder({ 'a.md': asks, 'runbook.config.ts': text });
    expect(await runCli(folder, ['run', '.'])).toEqual({ exitCode: 2, stdout: '', stderr });
  });
});
