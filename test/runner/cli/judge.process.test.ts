// An edited page is judged against the recorded output, and nothing is executed.
import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fence, recordedProject } from './recorded-project.ts';

const [down, findings] = ['docs/down.md', 'docs/findings.md'];
const verify = fence('bash name=verify risk=read-only', 'tool status');

async function judgeEdit(file: string, from: string, to: string) {
  const project = await recordedProject();
  await project.edit(file, from, to);
  await rm(join(project.folder, 'bin/tool'));
  const { exitCode, stdout, stderr } = await project.runbook('judge docs --json');
  expect(stdout, stderr).not.toBe('');
  const lines = (await readFile(join(project.folder, file), 'utf8')).split('\n');
  return { exitCode, lines, ...JSON.parse(stdout) };
}

test.for([
  ['a wider expectation', down, 'all is well', 'all is <word>'],
  ['a new row', down, '| `healthy`', '| `on fire` | Stop: leave the room |\n| `healthy`'],
  ['a new shared row', findings, '| `full`', '| `on fire` | Stop: leave the room |\n| `full`'],
  ['a renamed step', down, 'name=verify', 'name=check'],
  ['a reworded manual step', down, 'Press the power button of', 'Switch on the power of'],
  ['a new capture', findings, '<integer>', '<COUNT integer>'],
])('%s is upheld', async ([, file = '', from = '', to = '']) => {
  const judged = await judgeEdit(file, from, to);
  expect(judged).toMatchObject({ exitCode: 0, outdated: 0, contradictions: [], mustRun: [] });
  expect(judged.upheld).toBeGreaterThan(0);
});

test.for([
  ['expectation', down, 'all is well', 'all is fine'],
  ['limit', findings, '<integer>', '<integer above 3>'],
  ['row', down, '`healthy`', '`helthy`'],
  ['row that the shared table would make up for', down, '`stopped <', '`stoped <'],
  ['shared row', findings, '`full`', '`fill`'],
  ['action', down, 'Continue with [Verification](#verification)', 'Stop: ask somebody'],
  ['manual step', down, 'Press the power button of $NODE', 'Press the reset button of $NODE'],
])('a wrong %s fails at its line', async ([, file = '', from = '', to = '']) => {
  const { exitCode, contradictions, lines } = await judgeEdit(file, from, to);
  expect(contradictions).toMatchObject([{ file }]);
  const { line, endLine } = contradictions[0].span;
  expect(lines.slice(line - 1, endLine).join('\n')).toContain(to);
  expect(exitCode).toBe(1);
});

test.for([
  ['an edited command', down, 'tool status', 'tool status --all', 1],
  [
    'a new step',
    down,
    verify,
    `${fence('bash risk=read-only', 'date')}${fence('text expect', '<any>')}${verify}`,
    1,
  ],
  ['an edited undo', down, 'echo "stopped $NODE"', 'echo stopped "$NODE"', 1],
  [
    'a row that leads to another fix',
    down,
    '[Start it](#start-it)',
    '[Prune](findings.md#prune)',
    2,
  ],
  ['an edited scenario', 'docs/_scenarios/full.md', 'echo full', 'echo very full', 1],
] as const)('%s names the scenarios that must run', async ([, file, from, to, count]) => {
  const { exitCode, contradictions, mustRun } = await judgeEdit(file, from, to);
  expect([exitCode, contradictions, mustRun.length]).toEqual([3, [], count]);
});

test('a row that no recorded output matches is named as not judged', async () => {
  const row = '| `on fire` | Stop: leave the room |';
  const { unjudgedRows, lines } = await judgeEdit(findings, '| `full`', `${row}\n| \`full\``);
  expect(unjudgedRows).toEqual([{ file: findings, line: lines.indexOf(row) + 1 }]);
});

test('a row that was not judged is not summed up as a record that holds', async () => {
  const { edit, runbook } = await recordedProject();
  await edit(findings, '| `full`', '| `on fire` | Stop: leave the room |\n| `full`');
  const { stdout } = await runbook('judge docs');
  expect(stdout).toContain('but 1 row could not be judged');
  expect(stdout).not.toContain('The record holds');
});

test('one recorded run of an edited command ends the doubt about all its scenarios', async () => {
  const { edit, runbook } = await recordedProject();
  await edit(down, 'tool status', 'tool status --all');
  await runbook('run docs --changed HEAD --report .runbook/report.json');
  expect((await runbook('record .runbook/report.json')).stdout).toContain('Recorded 1 run');
  expect(await runbook('judge docs')).toMatchObject({
    exitCode: 0,
    stdout: expect.stringContaining('1 unchanged, 0 judged again and upheld, 3 outdated'),
  });
});

async function removeTraces(folder: string): Promise<void> {
  const path = join(folder, 'runbook-record.json');
  const { runs } = JSON.parse(await readFile(path, 'utf8'));
  const older = runs.map((run: object) => ({ ...run, trace: undefined }));
  await writeFile(path, JSON.stringify({ schema: 1, runs: older }));
}

test('a record of an earlier release holds until a page is edited, and then asks for a run', async () => {
  const { edit, runbook, folder } = await recordedProject();
  await removeTraces(folder);
  expect((await runbook('judge docs')).exitCode).toBe(0);
  await edit(findings, '<integer>', '<number>');
  expect(await runbook('judge docs')).toMatchObject({
    exitCode: 3,
    stdout: expect.stringContaining('docs/_scenarios/full.md'),
  });
});

test('without a record in the config, it says what to set', async () => {
  const { edit, runbook } = await recordedProject();
  await edit('runbook.config.mjs', '"record":"runbook-record.json",', '');
  expect(await runbook('judge docs')).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining('set `record`'),
  });
});

test('a run that hands over after a step by hand is judged by its last words', async () => {
  const { folder, runbook, edit } = await recordedProject();
  const keys = 'ends: [handed-over], names: [jammed], asked: [power]';
  const cause = fence('bash risk=mutating', 'echo off db-c > state');
  const byHand = fence('bash risk=mutating', 'echo jammed > state');
  const outcome = fence('bash risk=read-only', 'cat state') + fence('text expect', 'jammed');
  await writeFile(
    join(folder, 'docs/_scenarios/jammed.md'),
    `---\ntitle: It jams\nscenario: { alert: NodeDown, ${keys} }\n---\n\n## Cause\n\n${cause}## By hand\n\n${byHand}## Outcome\n\n${outcome}`,
  );
  const run = await runbook('run docs/_scenarios/jammed.md --report .runbook/report.json');
  expect(run.exitCode, run.stdout + run.stderr).toBe(0);
  await runbook('record .runbook/report.json');

  await edit(down, 'call the owner', 'call its owner');
  const { exitCode, stdout } = await runbook('judge docs');
  expect(exitCode, stdout).toBe(0);
});
