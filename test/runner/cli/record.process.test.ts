// Several people keep one committed record.
import { mkdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { parseRecord, readResults } from '../../../runner/index.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { check } from './live-page.ts';
import { page, runCli } from './run-cli.ts';

const writePage = (word) => page(check('look', word, word));

async function createProject() {
  const folder = await scratchFolder({
    'runbook.config.mjs': "export const config = { template: [], record: 'results.json' };",
    'a.md': writePage('a'),
    'b.md': writePage('b'),
  });
  const git = (words) =>
    execa(
      'git',
      ['-c', 'user.name=test', '-c', 'user.email=test@example.com', ...words.split(' ')],
      {
        cwd: folder,
        reject: false,
      },
    );
  const runbook = async (words) => {
    const { exitCode, stdout, stderr } = await runCli(folder, words.split(' '));
    expect(exitCode, stdout + stderr).toBe(0);
  };
  const path = join(folder, 'results.json');
  /** Each colleague has a clone, and so an own record with only these runs. */
  const commit = async (pages) => {
    rmSync(join(folder, '.runbook'), { recursive: true, force: true });
    for (const [file, word] of Object.entries(pages))
      writeFileSync(join(folder, file), writePage(word));
    await runbook(`run ${Object.keys(pages).join(' ')}`);
    await runbook('record');
    await git('add --all');
    await git('commit --message Change');
  };
  await git('init --initial-branch main');
  await commit({ 'a.md': 'a', 'b.md': 'b' });
  return {
    ...{ folder, path, runbook },
    listPages: () =>
      parseRecord(path, readFileSync(path, 'utf8'))
        .map(({ file }) => file)
        .toSorted(),
    async merge(theirs, ours) {
      await git('checkout -b topic');
      await commit(theirs);
      await git('checkout main');
      await commit(ours);
      rmSync(join(folder, '.runbook'), { recursive: true });
      return git('merge --no-edit topic');
    },
  };
}

test('the records of edited and of new pages merge without a conflict', async () => {
  const { merge, runbook, listPages } = await createProject();
  const merged = await merge({ 'a.md': 'x', 'c.md': 'c' }, { 'b.md': 'y', 'd.md': 'd' });
  expect(merged.exitCode, merged.stdout).toBe(0);
  expect(listPages()).toEqual(['a.md', 'b.md', 'c.md', 'd.md']);
  await runbook('judge .');
});

test('`record` ends a conflict, and keeps the runs of both sides', async () => {
  const { merge, runbook, listPages, path } = await createProject();
  expect((await merge({ 'a.md': 'a', 'c.md': 'c' }, { 'a.md': 'a' })).exitCode).toBe(1);
  await runbook('record');
  expect(JSON.parse(readFileSync(path, 'utf8')).schema).toBe(2);
  expect(listPages()).toEqual(['a.md', 'b.md', 'c.md']);
});

test('a deleted page leaves the record, although nothing has run', async () => {
  const { folder, runbook, listPages } = await createProject();
  rmSync(join(folder, 'b.md'));
  await runbook('run . --changed HEAD --report .runbook/report.json');
  await runbook('record .runbook/report.json');
  expect(listPages()).toEqual(['a.md']);
});

test('writers at the same time lose nothing, and the lock of a killed one ends', async () => {
  const { folder, runbook, listPages, path } = await createProject();
  const names = ['c', 'd', 'e', 'f'];
  for (const name of names) {
    writeFileSync(join(folder, `${name}.md`), writePage(name));
    await runbook(`run ${name}.md --report ${name}.json`);
  }
  await Promise.all(names.slice(1).map((name) => runbook(`record ${name}.json`)));
  mkdirSync(`${path}.lock`);
  utimesSync(`${path}.lock`, 0, 0);
  await runbook('record c.json');
  expect(listPages()).toHaveLength(6);
});

test('an older report does not hide a newer failure', async () => {
  const { folder, runbook } = await createProject();
  writeFileSync(join(folder, 'a.md'), page(check('look', '"$(cat state)"', 'good')));
  writeFileSync(join(folder, 'state'), 'good');
  await runbook('run a.md --report old.json');
  writeFileSync(join(folder, 'state'), 'bad');
  await runCli(folder, ['run', 'a.md']);
  await runbook('record');
  await runbook('record old.json');
  rmSync(join(folder, '.runbook'), { recursive: true });
  expect(await runCli(folder, ['judge', '.'])).toMatchObject({
    exitCode: 3,
    stdout: expect.stringContaining('Its last run did not pass'),
  });
});

test('a test keeps its results through several clones, with their commits', async () => {
  const { folder, runbook, merge } = await createProject();
  writeFileSync(join(folder, 'a.md'), page(check('look', '"$(cat .runbook/state)"', 'good')));
  for (const state of ['bad', 'good', 'good']) {
    rmSync(join(folder, '.runbook'), { recursive: true });
    mkdirSync(join(folder, '.runbook'));
    writeFileSync(join(folder, '.runbook/state'), state);
    await runCli(folder, ['run', 'a.md']);
    await runbook('record');
    await runbook('record');
  }
  expect((await merge({ 'b.md': 'x' }, { 'c.md': 'y' })).exitCode).toBe(0);
  const tests = await readResults('.', { cwd: folder, env: process.env });
  const commit = expect.stringMatching(/^[0-9a-f]{8}$/);
  expect(tests.find(({ file }) => file === 'a.md')?.history).toEqual([
    { startedAt: expect.any(String), commit, outcome: 'pass' },
    { startedAt: expect.any(String), commit, outcome: 'pass', isFlaky: true },
    { startedAt: expect.any(String), commit, outcome: 'fail' },
    { startedAt: expect.any(String), outcome: 'pass' },
  ]);
});
