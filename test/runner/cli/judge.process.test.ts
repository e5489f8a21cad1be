// An edited page is judged against the recorded output, and nothing is executed.
import { existsSync } from 'node:fs';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../support/scratch.ts';
import { fence, recordedProject } from './recorded-project.ts';
import { runCli } from './run-cli.ts';

const [down, findings] = ['docs/down.md', 'docs/findings.md'];
const verify = fence('bash name=verify risk=read-only', 'tool status');

async function judgeEdit(file: string, from: string, to: string) {
  const project = await recordedProject();
  await project.edit(file, from, to);
  const calls = join(project.folder, 'calls.log');
  await rm(calls);
  const { exitCode, stdout, stderr } = await project.runbook('judge docs --json');
  expect(stdout, stderr).not.toBe('');
  expect(existsSync(calls)).toBe(false);
  const lines = (await readFile(join(project.folder, file), 'utf8')).split('\n');
  return { exitCode, lines, ...JSON.parse(stdout) };
}

test.for([
  ['a wider expectation', down, 'all is well', 'all is <word>'],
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
  ['an edited command', down, 'tool status', 'tool status --all', 4],
  [
    'a new step',
    down,
    verify,
    `${fence('bash risk=read-only', 'date')}${fence('text expect', '<any>')}${verify}`,
    4,
  ],
  ['an edited undo', down, 'echo "stopped $NODE"', 'echo stopped "$NODE"', 2],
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

const onFire = '| `on fire` | Stop: leave the room |';

test.for([
  ['a new row', down, '| `healthy`', `${onFire}\n| \`healthy\``],
  ['a new shared row', findings, '| `full`', `${onFire}\n| \`full\``],
])(
  '%s that no recorded output matches cannot be judged',
  async ([, file = '', from = '', to = '']) => {
    const { exitCode, unjudgedRows, lines } = await judgeEdit(file, from, to);
    expect(unjudgedRows).toEqual([{ file, line: lines.indexOf(onFire) + 1 }]);
    expect(exitCode).toBe(3);
  },
);

test('`--changed` then runs a test of that table, and says that the row was not taken', async () => {
  const { edit, runbook } = await recordedProject();
  await edit(down, '| `healthy`', `${onFire}\n| \`healthy\``);
  expect((await runbook('judge docs')).stdout).toContain('1 edit could not be judged');
  const { stdout } = await runbook('run docs --changed HEAD');
  expect(stdout).toMatch(/not a complete pass.*had no passing run: docs\/down.md:\d+/s);
});

test('the run of one scenario says nothing about the others that execute an edited command', async () => {
  const { edit, runbook } = await recordedProject();
  await edit(down, 'tool status', 'tool status --all');
  await runbook('run docs/_scenarios/full.md');
  expect(await runbook('judge docs')).toMatchObject({
    exitCode: 3,
    stdout: expect.stringContaining('1 unchanged, 0 judged again and upheld, 3 outdated'),
  });
});

test('a declared file that is missing keeps every run from holding', async () => {
  const { folder, runbook } = await recordedProject();
  await rm(join(folder, 'bin/tool'));
  expect(await runbook('judge docs')).toMatchObject({
    exitCode: 3,
    stderr: expect.stringContaining('No file matches `bin`'),
  });
});

test("without a record in the config, the default file and the checkout's own runs count", async () => {
  const { folder, edit, runbook } = await recordedProject();
  await edit('runbook.config.mjs', '"record":"runbook-record.json",', '');
  expect((await runbook('judge docs')).exitCode).toBe(0);
  await rm(join(folder, 'runbook-record.json'));
  expect((await runbook('judge docs')).exitCode).toBe(3);
  await runbook('run docs');
  expect((await runbook('judge docs')).exitCode).toBe(0);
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

test.for([
  ['a secret', 'type: secret', 'made-up-token'],
  ['a value with the project’s folder', "pattern: '/.*'", '$PWD/state'],
])(
  'a run holds although the record has masked %s, which its parameter would refuse',
  async ([, keys, value]) => {
    const steps = `${fence('bash name=look risk=read-only', 'test -n "$VALUE" && cat state')}| If it reports | Then |
| --- | --- |
| \`asleep\` | [Wake it](#wake-it) |
| \`awake\` | Done |

### Wake it

${fence('bash name=wake risk=mutating', 'test -n "$VALUE" && echo awake > state')}`;
    const cause = fence('bash risk=mutating', `VALUE=${value}\necho asleep > state`);
    const outcome = fence('bash risk=read-only', 'cat state') + fence('text expect', 'awake');
    const folder = await scratchFolder({
      'runbook.config.mjs': 'export const config = { local: true };',
      '.gitignore': 'state',
      '_scenarios/asleep.md': `---\ntitle: Asleep\nscenario: { alert: Asleep, parameters: { VALUE: $VALUE } }\n---\n\n## Cause\n\n${cause}## Outcome\n\n${outcome}`,
      'page.md': `---\ntitle: Wake\nrunbook:\n  alerts: [Asleep]\n  parameters: { VALUE: { description: It., example: /example, ${keys} } }\n---\n\n## Steps\n\n${steps}`,
    });
    for (const command of ['run', 'judge']) {
      const { exitCode, stdout, stderr } = await runCli(folder, [command, 'page.md']);
      expect(exitCode, stdout + stderr).toBe(0);
    }
  },
);

test('a run with `--param` does not stand for one with the default', async () => {
  const steps = fence('bash risk=read-only', 'echo "$SIZE"') + fence('text expect', '<integer>');
  const folder = await scratchFolder({
    'page.md': `---\ntitle: Size\nrunbook:\n  parameters: { SIZE: { description: It., default: '1' } }\n---\n\n${steps}`,
  });
  await runCli(folder, ['run', 'page.md', '--param', 'SIZE=2']);
  const { exitCode, stdout } = await runCli(folder, ['judge', 'page.md']);
  expect([exitCode, stdout]).toEqual([3, expect.stringContaining('the default of `SIZE`')]);
  await runCli(folder, ['run', 'page.md']);
  expect(await runCli(folder, ['judge', 'page.md'])).toMatchObject({ exitCode: 0 });
});
