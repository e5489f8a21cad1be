// `run --changed` executes every test that no longer holds, and says what it has left out.
import { writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import type { RunReport } from '../../../runner/index.ts';
import { recordedProject } from './recorded-project.ts';

type Project = Awaited<ReturnType<typeof recordedProject>>;

async function runChanged({ runbook }: Project, words = '--changed HEAD') {
  const { exitCode, stdout, stderr } = await runbook(`run docs ${words} --json`);
  expect(stdout, stderr).not.toBe('');
  const report: RunReport = JSON.parse(stdout);
  const ran = report.runbooks.map(({ scenario }) => basename(scenario?.file ?? '', '.md'));
  return { exitCode, report, ran: ran.map((name) => name.replace(/-[ab]$/, '')).toSorted() };
}

test.for([
  ['prose', 'docs/down.md', []],
  ['the prose of a scenario', 'docs/_scenarios/full.md', []],
  ['a file that is no input', 'README.txt', []],
  ['the file of one command', 'src/backup/prune.c', ['full']],
  ['the file of another command', 'src/start.c', ['stopped', 'stopped']],
  ['a file of no command in particular', 'src/shared.c', ['full', 'off', 'stopped', 'stopped']],
] as const)('a change of %s runs only what it must', async ([, file, expected]) => {
  const project = await recordedProject();
  await project.edit(file);
  const { exitCode, ran, report } = await runChanged(project);
  expect([exitCode, ran, report.changed?.unexecuted]).toEqual([0, expected, []]);
  expect(report.outcome).toBe(expected.length === 0 ? 'skip' : 'pass');
});

test('a committed change counts until its tests have passed, and so does a new file', async () => {
  const project = await recordedProject();
  await project.edit('src/start.c');
  await project.commit();
  expect((await runChanged(project)).ran).toEqual(['stopped', 'stopped']);
  expect((await runChanged(project, '--changed HEAD^')).ran).toEqual([]);
  await writeFile(join(project.folder, 'src/backup/ignored.log'), '');
  expect((await runChanged(project)).ran).toEqual(['full']);
});

test('a broken command fails, and again in the next call', async () => {
  const project = await recordedProject();
  await project.edit('bin/tool', 'echo pruned', 'echo removed');
  const { exitCode, report } = await runChanged(project);
  expect(report.changed?.unexecuted).toEqual([
    { file: 'docs/_scenarios/full.md', line: 1, reason: 'unreached' },
  ]);
  expect(exitCode).toBe(1);
  expect(await runChanged(project)).toMatchObject({ exitCode: 1, ran: ['full'] });
});

test('without declared inputs, any file but a page concerns every test', async () => {
  const project = await recordedProject();
  await project.edit('runbook.config.mjs', '"inputs":{"files":["bin","src"],', '"inputs":{');
  await project.commit();
  expect((await project.runbook('run docs')).exitCode).toBe(0);
  await project.edit('docs/down.md');
  expect((await runChanged(project)).ran).toEqual([]);
  await project.edit('README.txt');
  expect((await runChanged(project, '--changed HEAD --reuse')).ran).toHaveLength(4);
});

test('an edited undo is proved', async () => {
  const project = await recordedProject();
  await project.edit('docs/down.md', 'echo "stopped $NODE" > state', 'false');
  const { exitCode, report } = await runChanged(project);
  expect([exitCode, report.runbooks[0]?.reason]).toEqual([
    1,
    expect.stringContaining('undo-start'),
  ]);
});

test('a budget says what it has left out, and the next call takes that', async () => {
  const project = await recordedProject();
  await project.edit('src/start.c');
  const first = await runChanged(project, '--changed HEAD --budget 1ms');
  expect([first.exitCode, first.report.outcome, first.ran]).toEqual([0, 'skip', ['stopped']]);
  const [left] = first.report.changed?.unexecuted ?? [];
  expect(left?.reason).toBe('budget');
  const second = await runChanged(project, '--changed HEAD --budget 1ms');
  expect(second.report.runbooks.map(({ scenario }) => scenario?.file)).toEqual([left?.file]);
});

test.for(['pretty', 'brief', 'github', 'markdown', 'tap', 'junit'])(
  'a sample says that it is one, with the reporter %s',
  async (reporter) => {
    const project = await recordedProject();
    await project.edit('src/shared.c');
    const { stdout } = await project.runbook(
      `run docs --changed HEAD --sample 1ms --reporter ${reporter}`,
    );
    expect(stdout).toContain(
      '1 of 4 affected tests and edits passed in this sample, so this is not',
    );
  },
);

test('a sample takes a second test of the same steps and rows only after all others', async () => {
  const project = await recordedProject();
  await project.edit('src/shared.c');
  const ran: string[] = [];
  for (let calls = 0; calls < 5; calls += 1)
    ran.push(...(await runChanged(project, '--changed HEAD --sample 1ms')).ran);
  expect([ran.slice(0, 3).toSorted(), ran.slice(3)]).toEqual([
    ['full', 'off', 'stopped'],
    ['stopped'],
  ]);
});

test.for([
  ['a command', 'tool start "$NODE"', 'tool start "$NODE" --now'],
  ['prose', '## Steps', 'Some prose.\n\n## Steps'],
])(
  'a sample runs every test of a page with an edit of %s, whatever its time',
  async ([, from, to]) => {
    const project = await recordedProject();
    await project.edit('src/shared.c');
    await project.edit('docs/down.md', from, to);
    const { ran } = await runChanged(project, '--changed HEAD --sample 1ms');
    expect(ran.filter((name) => name === 'stopped')).toHaveLength(2);
    expect(ran.length).toBeGreaterThan(2);
  },
);

test('an edited page comes first in a budget, and other scenarios fill the rest', async () => {
  const project = await recordedProject();
  await project.edit('src/shared.c');
  await project.edit('docs/findings.md', 'tool backup prune', 'tool backup prune --all');
  expect((await runChanged(project, '--changed HEAD --budget 1ms')).ran).toEqual(['full']);
  const { ran, report } = await runChanged(project, '--changed HEAD --budget 1h');
  expect([ran.length, report.outcome]).toEqual([4, 'pass']);
});

test('shards run each test once, even one after the other, and their reports merge', async () => {
  const project = await recordedProject();
  await project.edit('src/shared.c');
  const parts = ['1', '2', '3'].map((index) => `.runbook/part-${index}.json`);
  const sizes: number[] = [];
  for (const [at, part] of parts.entries()) {
    const { ran } = await runChanged(
      project,
      `--changed HEAD --shard ${at + 1}/3 --report ${part}`,
    );
    sizes.push(ran.length);
  }
  expect(sizes).toEqual([2, 1, 1]);
  expect(await project.runbook(`merge ${parts.join(' ')}`)).toMatchObject({
    exitCode: 0,
    stdout: expect.stringContaining('4 of 4 affected tests and edits passed'),
  });
});

test.for([
  ['--changed nowhere', 'cannot find a commit'],
  ['--budget 5m', '`--budget` needs `--changed`'],
  ['--sample 5m', '`--sample` needs `--changed`'],
  ['--changed HEAD --sample 5m --budget 5m', 'both limit the time'],
  ['--changed HEAD --budget soon', 'Expected a time'],
  ['--changed HEAD --step start', 'leave out `--step`'],
])('`%s` is refused', async ([words, message = '']) => {
  const { runbook } = await recordedProject();
  expect(await runbook(`run docs ${words}`)).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining(message),
  });
});
