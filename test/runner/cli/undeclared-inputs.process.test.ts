// Without `inputs.files`, a test depends on every file that git does not ignore, apart from pages and the runner's outputs.
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, test } from 'vitest';
import { scratchFolder } from '../../support/scratch.ts';
import { check } from './live-page.ts';
import { cliEnvironment, page, runCli } from './run-cli.ts';

const launcher = join(import.meta.dirname, '../../../runner/bin/runbook');

const files = {
  'runbook.config.mjs': "export const config = { template: [], site: { folder: 'docs' } };",
  '.gitignore': '*.log\nbuilt/\n',
  'logs/.gitignore': '!kept.log\n',
  'scripts/status.sh': 'echo healthy\n',
  'docs/a.md': page(check('look', '"$(sh scripts/status.sh)"', 'healthy')),
};

/** `setUp` is a shell command, and `below` the project's folder in the one where that runs. */
async function createProject(setUp: string, below = '.', more = {}) {
  const entries = Object.entries({ ...files, ...more });
  const top = await scratchFolder(
    Object.fromEntries(entries.map(([name, text]) => [join(below, name), text])),
  );
  await execa('sh', ['-ec', setUp], { cwd: top });
  const folder = join(top, below);
  const judge = async () => (await runCli(folder, ['judge', 'docs'])).exitCode;
  const write = (name: string) => {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), 'new\n');
  };
  return { folder, judge, write };
}

describe.for([
  ['in a repository', 'git init --quiet', '.'],
  ['without git', 'true', '.'],
  ['in a folder that git ignores', 'git init --quiet; echo project > .gitignore', 'project'],
] as const)('%s', ([, setUp, below]) => {
  test('any file counts, unless it is ignored or a page', async () => {
    const { folder, judge, write } = await createProject(setUp, below);
    await runCli(folder, ['run', 'docs']);
    for (const name of ['run.log', 'built/tool', 'docs/index.md', 'node_modules/a/index.js'])
      write(name);
    expect(await judge()).toBe(0);
    for (const name of ['.hidden/script', 'logs/kept.log', 'notes.md']) {
      write(name);
      expect(await judge(), name).toBe(3);
      rmSync(join(folder, name));
    }
    expect(await judge()).toBe(0);
    rmSync(join(folder, 'scripts/status.sh'));
    expect(await judge()).toBe(3);
  });
});

test('what the runner writes or prints into the project is no input', async () => {
  const { folder, judge } = await createProject('git init --quiet');
  const calls = `"$0" run docs --report all.json --reporter junit:all.xml > run.txt 2> errors.txt
    "$0" record --out other.json
    "$0" judge docs > judged.txt`;
  await execa('sh', ['-ec', calls, launcher], { cwd: folder, env: cliEnvironment });
  expect(await judge()).toBe(0);
});

test('a script counts above the folder of the config, and in a repository within', async () => {
  const setUp = 'git init --quiet; git init --quiet vendor; echo "*.log" > vendor/.gitignore';
  const { folder, judge, write } = await createProject(setUp, 'handbook');
  for (const name of ['../tools/status.sh', '../vendor/status.sh']) {
    await runCli(folder, ['run', 'docs']);
    write('../vendor/build.log');
    expect(await judge()).toBe(0);
    write(name);
    expect(await judge(), name).toBe(3);
  }
});

test('a file counts behind a link, and a circle of links ends', async () => {
  const setUp =
    'mkdir outside; cd project; git init --quiet; ln -s ../outside linked; ln -s . ../outside/again';
  const { folder, judge, write } = await createProject(setUp, 'project');
  await runCli(folder, ['run', 'docs']);
  expect(await judge()).toBe(0);
  write('../outside/status.sh');
  expect(await judge()).toBe(3);
});

test('a run that changes a file of the project does not hold, and both commands say why', async () => {
  const text = page(check('look', '"$(date +%N | tee stamp | wc -l)"', '1'));
  const { folder } = await createProject('git init --quiet', '.', { 'docs/a.md': text });
  expect((await runCli(folder, ['run', 'docs'])).stderr).toContain(
    'An input changed during the run',
  );
  expect(await runCli(folder, ['judge', 'docs'])).toMatchObject({
    exitCode: 3,
    stdout: expect.stringContaining('Let git ignore what tests write'),
  });
});

test.for([
  ['many', 'mkdir many; cd many; seq 5000 | xargs touch'],
  ['large', 'truncate -s 1G disk.img'],
] as const)(
  'outside a repository, a page runs beside too %s files, and does not hold',
  async ([, setUp]) => {
    const { folder, judge } = await createProject(setUp);
    expect((await runCli(folder, ['run', 'docs', '--reuse'])).exitCode).toBe(0);
    expect(await judge()).toBe(3);
  },
);
