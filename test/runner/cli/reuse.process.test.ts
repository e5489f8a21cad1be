// `runbook run --reuse`: what is executed again, and what the reports say of the rest.
import { chmod, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { RunbookReport } from '../../../runner/index.ts';
import { reporterNames } from '../../../runner/results/files/reporter-option.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { noTemplate, page, readIfThere, runCli } from './run-cli.ts';

const config = `export const config = {
  template: [], local: true, reuse: true, path: ['bin'], env: { MODE: 'quick' }, secrets: ['TOKEN'],
  inputs: { files: ['bin', 'settings/*.toml'], env: ['FLAVOUR', 'TOKEN'] },
  rules: { 'check/read-only-change': 'off' },
  targets: { staging: { policy: 'open' } },
};\n`;

const facts = `  fixture: word
  parameters:
    SIZE: { description: The size., example: '1', default: '1' }
`;

const steps = `Some prose.

## Steps

\`\`\`bash name=count risk=read-only
echo "main $SIZE" >> runs; test ! -e broken && echo fine
\`\`\`

\`\`\`text expect
fine
\`\`\`
`;

const files = {
  'runbook.config.mjs': config,
  'bin/tool': 'one',
  'settings/a.toml': 'one',
  'docs/page.md': page(steps, facts),
  'docs/_fixtures/word.md':
    '---\ntitle: Word\nfixture: {}\n---\n\nA fixture.\n\n## Setup\n\n```bash\necho word\n```\n\n```text expect\n<WORD>\n```\n',
};

async function repository(others = {}) {
  const folder = await scratchFolder({ ...files, ...others });
  const executions = () => (readIfThere(join(folder, 'runs')) ?? '').split('\n').length - 1;
  return {
    folder,
    store: join(folder, '.runbook/record'),
    async run(args: readonly string[] = [], env = {}) {
      const before = executions();
      const result = await runCli(folder, ['run', 'docs', ...args], env);
      return { ...result, executed: executions() - before };
    },
    write: (name: string, text: string) => writeFile(join(folder, name), text),
    async edit(name: string, from: string, to: string) {
      const text = await readFile(join(folder, name), 'utf8');
      expect(text).toContain(from);
      await writeFile(join(folder, name), text.replace(from, to));
    },
  };
}

type Repository = Awaited<ReturnType<typeof repository>>;

async function passedOnce(others = {}) {
  const repo = await repository(others);
  expect(await repo.run()).toMatchObject({ exitCode: 0, executed: 1 });
  return repo;
}

test('nothing is reused unless the config or the option asks for it', async () => {
  const repo = await passedOnce({ 'runbook.config.mjs': noTemplate, '.gitignore': 'runs' });
  expect((await repo.run()).executed).toBe(1);
  expect((await repo.run(['--reuse'])).executed).toBe(0);
});

describe('a run is executed again after a change of', () => {
  const config = 'runbook.config.mjs';
  test.each<[string, (repo: Repository) => unknown, string[]?, object?]>([
    ['a command', (repo) => repo.edit('docs/page.md', 'echo fine', 'echo  fine')],
    ['an expectation', (repo) => repo.edit('docs/page.md', 'expect\nfine', 'expect\n<word>')],
    ['an attribute', (repo) => repo.edit('docs/page.md', 'name=count', 'name=count timeout=9s')],
    [
      'the time limit',
      (repo) => repo.edit('docs/page.md', '  fixture', '  timeout: 9m\n  fixture'),
    ],
    ['a default', (repo) => repo.edit('docs/page.md', "default: '1'", "default: '2'")],
    ['the fixture', (repo) => repo.edit('docs/_fixtures/word.md', 'echo word', 'echo other')],
    ['a parameter', () => undefined, ['--param', 'SIZE=2']],
    ['a declared variable', () => undefined, [], { FLAVOUR: '' }],
    ['a file in a declared folder', (repo) => repo.write('bin/tool', 'two')],
    ['its permission to be executed', (repo) => chmod(join(repo.folder, 'bin/tool'), 0o755)],
    ['the files of a declared folder', (repo) => repo.write('bin/.new', '')],
    ['a file that a pattern matches', (repo) => repo.write('settings/a.toml', 'two')],
    ['the files that a pattern matches', (repo) => repo.write('settings/b.toml', '')],
    ['`env` of the config', (repo) => repo.edit(config, 'quick', 'slow')],
    ['`path` of the config', (repo) => repo.edit(config, "path: ['bin']", 'path: []')],
  ])('%s', async (_, change, args = [], env = {}) => {
    const repo = await passedOnce();
    await change(repo);
    expect(await repo.run(args, env)).toMatchObject({ exitCode: 0, executed: 1 });
    expect(await repo.run(args, env)).toMatchObject({ exitCode: 0, executed: 0 });
  });
});

test('after an edit of prose nothing runs, and the report describes the page as it is now', async () => {
  const repo = await repository();
  const first = JSON.parse((await repo.run(['--json'])).stdout).runbooks[0];
  await repo.edit('docs/page.md', 'Some prose.\n\n## Steps', 'Other\nprose.\n\n## What to do');
  await repo.edit('docs/page.md', 'Rotate the keys', 'Replace the keys');
  await repo.edit('docs/page.md', 'The size.', 'How large it is.');
  await repo.edit('docs/_fixtures/word.md', 'A fixture.', 'The\nfixture.');
  await repo.write('settings/notes.txt', 'not declared');
  await repo.write('bin/tool', 'one');
  const reused = await repo.run(['--json'], { UNDECLARED: '1' });
  const fresh = await repo.run(['--json', '--fresh']);
  expect([reused.executed, fresh.executed]).toEqual([0, 1]);
  const [kept, now] = [reused, fresh].map(({ stdout }) => JSON.parse(stdout).runbooks[0]);
  expect(kept).toMatchObject({ reused: true, startedAt: first.startedAt, facts: { WORD: 'word' } });
  expect(kept).toMatchObject({ title: 'Replace the keys', sha256: now.sha256 });
  const places = ({ steps }: RunbookReport) =>
    steps.map(({ id, title, line }) => ({ id, title, line }));
  expect(places(kept)).toEqual(places(now));
  expect(places(kept)).not.toEqual(places(first));
});

test('an edit of one page executes only that page', async () => {
  const repo = await repository({ 'docs/other.md': page(steps, facts) });
  expect((await repo.run()).executed).toBe(2);
  await repo.edit('docs/page.md', 'echo fine', 'echo  fine');
  const { stdout } = await repo.run(['--json', '--jobs', 'auto']);
  expect(
    JSON.parse(stdout).runbooks.map(({ file, reused }: RunbookReport) => [file, reused]),
  ).toEqual([
    ['docs/other.md', true],
    ['docs/page.md', undefined],
  ]);
});

test('every report says that a verdict is reused, and from when', async () => {
  const repo = await passedOnce();
  const [name = ''] = await readdir(repo.store);
  const entry = JSON.parse(await readFile(join(repo.store, name), 'utf8'));
  entry.runs[0].reusable.report.startedAt = '2026-01-05T10:00:00.000Z';
  await writeFile(join(repo.store, name), JSON.stringify(entry));
  const reporters = reporterNames.flatMap((each) => ['--reporter', `${each}:out/${each}`]);
  expect((await repo.run(reporters)).executed).toBe(0);
  await repo.run(['--shard', '1/1', '--report', 'part.json']);
  const merged = await runCli(repo.folder, ['merge', 'part.json']);
  const texts = reporterNames.map((each) => readIfThere(join(repo.folder, 'out', each)));
  for (const text of [...texts, merged.stdout]) expect(text).toMatch(/reused.*2026-01-05.10:00/s);
});

describe('never reused is', () => {
  test('a failure, which also ends the reuse of an earlier pass', async () => {
    const repo = await passedOnce();
    await repo.write('broken', '');
    expect(await repo.run(['--fresh'])).toMatchObject({ exitCode: 1, executed: 1 });
    expect(await repo.run()).toMatchObject({ exitCode: 1, executed: 1 });
  });

  test('a flaky pass', async () => {
    const repo = await repository({ broken: '' });
    await repo.edit('docs/page.md', 'test ! -e broken', '! rm broken 2>/dev/null');
    expect(await repo.run(['--retry', '1'])).toMatchObject({ exitCode: 0, executed: 2 });
    expect((await repo.run()).executed).toBe(1);
  });

  test('a run on a target', async () => {
    const repo = await passedOnce();
    const onTarget = () => repo.run(['--target', 'staging', '--reuse']);
    expect((await onTarget()).executed).toBe(1);
    const { executed, stderr } = await onTarget();
    expect(executed).toBe(1);
    expect(stderr).toContain('no verdict is reused');
  });

  test('a run with a secret among its inputs', async () => {
    const repo = await repository();
    const withSecret = () => repo.run([], { TOKEN: 'correct-horse-battery' });
    expect([(await withSecret()).executed, (await withSecret()).executed]).toEqual([1, 1]);
  });

  test('a run during which an input changed', async () => {
    const repo = await repository();
    await repo.edit('docs/page.md', '>> runs;', '>> runs; echo two > bin/tool;');
    expect((await repo.run()).stderr).toContain('changed during the run');
    await repo.write('bin/tool', 'one');
    expect((await repo.run()).executed).toBe(1);
  });
});

test.each<[string, (text: string) => string]>([
  ['empty', () => ''],
  ['cut off', (text) => text.slice(0, 200)],
  ['of another shape', () => '[1]'],
  ['of another system', (text) => text.replace('"system":"', '"system":"0')],
  ['of other steps', (text) => text.replaceAll('"id":"count"', '"id":"other"')],
  ['a failure', (text) => text.replace('"outcome":"pass"', '"outcome":"fail"')],
])('an entry that is %s is a miss, and is replaced', { tags: 'full' }, async (_, damage) => {
  const repo = await passedOnce();
  const [name = ''] = await readdir(repo.store);
  await writeFile(join(repo.store, name), damage(await readFile(join(repo.store, name), 'utf8')));
  expect(await repo.run()).toMatchObject({ exitCode: 0, executed: 1 });
  expect((await repo.run()).executed).toBe(0);
});

test('a store that cannot be written costs a note, and no verdict', async () => {
  const repo = await passedOnce();
  await rm(repo.store, { recursive: true });
  await writeFile(repo.store, 'a file');
  const { exitCode, executed, stderr } = await repo.run();
  expect({ exitCode, executed }).toEqual({ exitCode: 0, executed: 1 });
  expect(stderr).toContain('`.runbook/record` could not be written');
});

test('an input that matches no file is refused, because it would never change', async () => {
  const repo = await repository({ 'runbook.config.mjs': config.replace('*.toml', '*.TOML') });
  const { exitCode, executed, stderr } = await repo.run();
  expect({ exitCode, executed }).toEqual({ exitCode: 2, executed: 0 });
  expect(stderr).toContain('No file matches `settings/*.TOML` of `inputs.files`');
});
