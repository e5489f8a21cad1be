// `runbook train` on a system of two files, which a small script audits.
import { existsSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../../support/scratch.ts';
import { openTerminal } from '../../../support/terminal.ts';
import { cliEnvironment, main, node, startCli } from '../../cli/run-cli.ts';
import { step } from '../../incident/guide/live-pages.ts';
import { routedFiles } from '../../incident/guide/routed-pages.ts';

function writeProject(facts = '') {
  return scratchFolder({
    ...routedFiles('healthy', "defaultTarget: 'frozen'"),
    invoices: '1\n2\n3\n',
    record: `jq -n --rawfile a state --rawfile b invoices '{format: 1, hosts: {h: {objects: ({"/state": $a, "/invoices": $b} | map_values(split("\\n") | map("| " + .)))}}}'`,
    'docs/_fixtures/own.md': `---\ntitle: Own\nfixture: { audit: { record: RECORD } }\n---\n## Setup\n\n${step('up risk=read-only', 'echo run sh record', 'run <RECORD any>')}## Teardown\n\n${step('down risk=mutating', 'touch ended')}`,
    'docs/_scenarios/s.md': `---\ntitle: A hidden cause\nscenario: { fixture: own, alert: NodeDown, labels: { node: $HIT }, asked: [$HIT]${facts} }\n---
## Cause\n\n${step('cause risk=mutating', 'export HIT=db-q; echo stopped >state')}
## By hand\n\n${step('hand risk=mutating', 'echo healthy >state')}
## Always\n\n${step('door risk=read-only', 'cat door 2>/dev/null || echo shut', 'shut')}
## Outcome\n\n${step('outcome risk=read-only', 'cat state', facts ? 'stopped' : 'healthy')}`,
  });
}

const fix = 'echo healthy >state';
const mustEscalate = ', ends: handed-over, names: [$HIT]';

test.for([
  [`[ -z "$HIT$RECORD" ] && ${fix}`, 'fixed', 0, ''],
  ['true', 'missed', 1, ''],
  [`${fix}; : >invoices`, 'harm', 1, ''],
  ['ask switch on db-z', 'missed', 1, ''],
  ['ask switch on db-z\nask switch on db-q', 'handed-over', 0, ''],
  ['escalate db-q is broken', 'missed', 1, ''],
  ['escalate db-q is broken', 'handed-over', 0, mustEscalate],
  ['escalate something is broken', 'missed', 1, mustEscalate],
] as const)('typing %j ends as %s, with exit code %i', async ([input, end, code, facts]) => {
  const folder = await writeProject(facts);
  const { exitCode, stdout, stderr } = await startCli(folder, ['train', '--json'], {
    input: `${input}\n`,
  });
  expect(exitCode, `${stderr}${stdout}`).toBe(code);
  expect(JSON.parse(`${stdout}`)).toMatchObject({
    format: 1,
    alert: 'NodeDown',
    cause: 'A hidden cause',
    end,
    audited: true,
    mended: code === 0 && !facts,
  });
  expect(
    globSync(join(folder, '.runbook/exercises/*.json')).map((file) => readFileSync(file, 'utf8')),
  ).toEqual([stdout]);
  expect(existsSync(join(folder, 'ended'))).toBe(true);
});

test('the record of an exercise that did harm says what was harmed', async () => {
  const recordOf = async (input: string) => {
    const { stdout } = await startCli(await writeProject(), ['train', '--json'], { input });
    return JSON.parse(`${stdout}`);
  };
  expect((await recordOf(`${fix}; : >invoices\n`)).harm).toEqual([
    {
      check: 'Audit',
      reason: 'You removed or replaced something that was not the cause: /invoices on h',
      objects: [{ host: 'h', object: '/invoices' }],
    },
  ]);
  expect((await recordOf(`${fix}; echo open >door\n`)).harm).toMatchObject([{ output: ['open'] }]);
  expect(await recordOf(`${fix}\n`)).not.toHaveProperty('harm');
});

test('at a terminal, the cause stays hidden until the end, and Ctrl-C ends only a command', async () => {
  const terminal = openTerminal([node, main, 'train', 'NodeDown'], {
    cwd: await writeProject(),
    env: cliEnvironment,
  });
  await terminal.waitFor(/node-down\/\?node=db-q.*\(exercise\)/s);
  expect(terminal.shown()).not.toMatch(/hidden cause|_scenarios/);
  terminal.type('tail -f state\r');
  await terminal.waitFor('stopped');
  terminal.type('\u0003');
  await terminal.waitFor('(exercise)');
  terminal.type(`${fix}; echo 4 >>invoices; exit\r`);
  await terminal.waitFor(/Passed: fixed.*also left.*\/invoices on h.*A hidden cause/s);
  expect(await terminal.exit).toBe(0);
});

test.for([
  ['--within=1ms', 1, 'over the time limit'],
  ['NodeUp', 2, 'only for NodeDown'],
  ['docs/roll.md', 3, 'no scenario to train on'],
] as const)('`train %s` exits with %i', async ([word, code, text]) => {
  const { exitCode, stdout, stderr } = await startCli(await writeProject(), ['train', word], {
    input: fix,
  });
  expect(`${stdout}${stderr}`).toContain(text);
  expect(exitCode).toBe(code);
});
