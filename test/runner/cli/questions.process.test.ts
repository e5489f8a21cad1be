// A step by hand that asks a question: in a scenario, in an unattended live run, in the guide and with an assistant.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { openTerminal } from '../../support/terminal.ts';
import { inFolder } from '../consent/person.ts';
import { journalPath } from '../incident/guide/guide-page.ts';
import { table } from '../plan/walk/walk-pages.ts';
import { connect, requestOf } from '../servers/mcp/assistant.ts';
import { check, fence, livePage } from './live-page.ts';
import { cliEnvironment, main, node } from './run-cli.ts';

const change = (name: string, text: string) =>
  fence(`bash name=${name} risk=mutating undo="unneeded: a test"`, `echo "${text}" >>effects`);

const body = [
  fence('text name=which-line by=hand', 'Which line is up on the dashboard?'),
  table(
    '`errors` | Continue',
    '`no errors` | Done',
    '`node <NODE word>` | Continue with [Drain](#drain)',
    'anything else | Stop: nothing is known about it',
  ),
  fence('text name=release by=hand', 'Ask the team for their last good release.'),
  fence('text expect', '<VERSION integer>'),
  change('roll-back', 'back to $VERSION'),
  check('verify', 'fine'),
  table('`fine` | Done'),
  '## Drain\n\n',
  change('drain', 'drain $NODE'),
  check('drained', 'fine'),
].join('');

const scenario = (answers: string) =>
  `---\ntitle: One\nscenario:\n  page: ../a.md\n  answers: ${answers}\n---\n\n## Cause\n\n${fence('bash', 'HIT=db-b')}## Outcome\n\n${check('served', 'served')}`;

describe('a scenario', () => {
  const runWith = async (answers: string) => {
    const project = await livePage(body, '', { '_scenarios/one.md': scenario(answers) });
    const { stdout, ...ran } = await project.runbook('run _scenarios/one.md --json');
    return { ...ran, project, report: JSON.parse(stdout).runbooks[0] };
  };

  test.for([
    ['{ which-line: errors, release: 41 }', ['back to 41']],
    ['{ which-line: no errors }', []],
    ['{ which-line: node $HIT }', ['drain db-b']],
  ] as const)('takes the branch of %s, and has not handed over', async ([answers, effects]) => {
    expect(await runWith(answers)).toMatchObject({
      exitCode: 0,
      effects,
      report: { end: 'fixed' },
    });
  });

  test.for([
    [
      '{ which-line: erors }',
      'expected `errors`, `no errors`, `node <NODE word>` or `anything else`',
    ],
    ['{ which-line: errors, release: latest }', 'Unexpected answer `latest` to `release`'],
    ['{ which-line: errors }', '`answers` of the scenario lacks'],
  ] as const)('does not pass with %s', async ([answers, reason]) => {
    const { exitCode, effects, report } = await runWith(answers);
    expect([exitCode === 0, effects]).toEqual([false, []]);
    expect(JSON.stringify(report)).toContain(reason);
  });

  test('still holds after a new wording of its question, but not after a new choice', async () => {
    const { folder, runbook, text } = (await runWith('{ which-line: no errors }')).project;
    const judge = async (from: string, to: string) => {
      writeFileSync(join(folder, 'a.md'), text.replace(from, to));
      return (await runbook('judge _scenarios/one.md')).exitCode;
    };
    expect(await judge('Which line', 'What line')).toBe(0);
    expect(await judge('`no errors`', '`all is well`')).not.toBe(0);
  });

  test('does not count an answer as a change by hand', async () => {
    const fix = fence('text name=fix by=hand risk=mutating undo="unneeded: a test"', 'Replug.');
    const { runbook } = await livePage(fix + check('health', 'fine'), '', {
      '_scenarios/one.md': scenario('{ fix: done }'),
    });
    const { stdout } = await runbook('run _scenarios/one.md --json');
    expect(JSON.parse(stdout).runbooks[0].end).not.toBe('fixed');
    expect(stdout).toContain('must be done by hand');
  });

  test('needs By hand for a question that is a change', async () => {
    const press = fence('text name=press by=hand risk=mutating undo="unneeded: a test"', 'Press.');
    const page = press + table('`green` | Continue', '`red` | Stop: red') + check('health', 'fine');
    const without = scenario('{ press: green }');
    const byHand = `## By hand\n\n${fence('bash', 'echo pressed >>effects')}## Outcome`;
    const { runbook } = await livePage(page, '', {
      '_scenarios/without.md': without,
      '_scenarios/with.md': without.replace('## Outcome', byHand),
    });
    expect((await runbook('run _scenarios/without.md')).stdout).toContain('must be done by hand');
    expect(await runbook('run _scenarios/with.md')).toMatchObject({
      exitCode: 0,
      effects: ['pressed'],
    });
  });

  test('may not answer a question that its pages do not have', async () => {
    const { runbook } = await livePage(body, '', {
      '_scenarios/one.md': scenario('{ which-lin: errors }'),
    });
    const { exitCode, stdout, stderr } = await runbook('check _scenarios/one.md');
    expect(exitCode).not.toBe(0);
    expect(stdout + stderr).toContain('Unexpected `which-lin` in `answers`');
  });

  test('that begins inside an aside runs the rest of it', async () => {
    const aside = `## Aside\n\n<!-- aside -->\n\n${change('one', 'one')}### Later\n\n${change('two', 'two')}`;
    const { runbook } = await livePage(check('first', 'fine') + aside + check('last', 'fine'), '', {
      '_scenarios/one.md': scenario('{}\n  section: later'),
    });
    expect(await runbook('run _scenarios/one.md')).toMatchObject({ exitCode: 0, effects: ['two'] });
  });

  test('covers a second step by hand that only looks', async () => {
    const look = (name: string) => fence(`text name=${name} by=hand risk=read-only`, 'Look.');
    const file = scenario('{}').replace(
      '## Outcome',
      `## By hand\n\n${fence('bash', 'true')}## Outcome`,
    );
    const { runbook } = await livePage(look('one') + look('two') + check('health', 'fine'), '', {
      '_scenarios/one.md': file,
    });
    expect((await runbook('run _scenarios/one.md')).exitCode).toBe(0);
    expect((await runbook('judge _scenarios/one.md')).exitCode).toBe(0);
  });
});

test('an unattended run stops at a question, unless `--param` has answered it', async () => {
  const { runbook } = await livePage(body);
  const run = (params: string) => runbook(`run a.md --target here${params}`);
  expect(await run('')).toMatchObject({
    exitCode: 4,
    stdout: expect.stringContaining('--param WHICH_LINE=…'),
  });
  expect(await run(' --param WHICH_LINE=errors')).toMatchObject({ exitCode: 4, effects: [] });
  expect(await run(' --param WHICH_LINE=errors --param VERSION=x')).toMatchObject({
    exitCode: 3,
    effects: [],
  });
  expect(await run(' --param WHICH_LINE=errors --param VERSION=7')).toMatchObject({ exitCode: 0 });
  expect((await run(' --param NODE=db-c')).effects).toEqual(['back to 7', 'drain db-c']);
});

test('a parameter of the page does not choose the row that captures it', async () => {
  const declared = '  parameters:\n    NODE: { description: A node., example: db-a }\n';
  const { runbook } = await livePage(body, declared);
  expect(await runbook('run a.md --target here --param NODE=db-c')).toMatchObject({
    exitCode: 4,
    effects: [],
  });
});

describe('the guide', () => {
  const guide = (folder: string, words: string, ...answers: string[]) =>
    inFolder(folder, `guide a.md --target here --yes-read-only ${words}`.trim().split(' '), () =>
      answers.shift(),
    );

  test('offers the choices, refuses a wrong value, and keeps the answers and a note', async () => {
    const { folder, effects, runbook } = await livePage(body);
    const screen = await guide(folder, '', 'a', 'began at 10:17', '1', 'latest', '41', 'y');
    expect(screen).toContain('  2  no errors  →  Done');
    expect(screen).toContain('Unexpected value of `VERSION`, expected an integer');
    expect(effects()).toEqual(['back to 41']);
    const { stdout } = await runbook(`journal ${journalPath(folder)}`);
    expect(stdout).toMatch(/Note at `which-line`: `began at 10:17`.*Row `errors`.*`VERSION=41`/s);
  });

  test('lets an answer be changed, also in a resumed run, and leads on from there', async () => {
    const { folder, effects, runbook } = await livePage(body);
    await guide(folder, '', '1', '41');
    await guide(folder, '--resume', 'b', '2', '42', 'b', '1', '3', 'db-c', 'y');
    expect(effects()).toEqual(['drain db-c']);
    const { stdout } = await runbook(`journal ${journalPath(folder)}`);
    expect(stdout).toMatch(/VERSION=41.*VERSION=42.*NODE=db-c/s);
  });

  test('lets an answer be changed after a check has refused it', async () => {
    const { folder, effects } = await livePage(
      fence('text name=which by=hand', 'Which node?') +
        fence('text expect', '<NODE word>') +
        fence('bash name=plan risk=read-only', '[ "$NODE" = db-a ]') +
        change('drain', 'drain $NODE') +
        check('drained', 'fine'),
    );
    const screen = await guide(folder, '', 'db-x', 'b', 'db-a', 'y');
    expect(effects()).toEqual(['drain db-a']);
    expect(screen).not.toContain('Do not run this yet');
  });

  test('asks before a question that is a change, as before any other', async () => {
    const { folder } = await livePage(
      fence('bash name=look risk=read-only', 'false') +
        fence('text name=press by=hand risk=destructive undo="unneeded: a test"', 'Press.') +
        table('`green` | Continue', '`red` | Stop: red') +
        check('health', 'fine'),
    );
    const screen = await guide(folder, '', 's', 'in a hurry', 'anyway', 'done', '1');
    expect(screen).toMatch(/`look` failed.*when you have done it.*1 {2}green.*fine/s);
  });

  test('only suggests a given value, and a resumed run keeps the answer', async () => {
    const { folder, effects } = await livePage(body);
    const screen = await guide(folder, '--param NODE=db-c', '3', '');
    expect(screen).toMatch(/\(suggested\).*NODE \(press Enter for db-c\)/s);
    expect(effects()).toEqual([]);
    await guide(folder, '--resume', 'y');
    expect(effects()).toEqual(['drain db-c']);
  });
});

test('an assistant cannot answer, and the person does', async () => {
  const { folder, effects } = await livePage(body);
  const { call } = await connect(folder, ['--target', 'here'], { path: 'a.md' });
  const parameters = { WHICH_LINE: 'errors' };
  const { run } = (await call('start_runbook', { page: 'a.md', parameters })).data;
  const asked = await call('run_step', { run, step: 'which-line' });
  expect(asked.text).toContain('Only a person may answer');
  const person = openTerminal([node, main, 'approve', requestOf(asked)], {
    cwd: folder,
    env: cliEnvironment,
  });
  await person.waitFor('1 to 4');
  expect(person.shown()).toMatch(/errors.*\(suggested\)/);
  person.type('3\r');
  await person.waitFor('NODE (press');
  person.type('db-a\r');
  expect(await person.exit).toBe(0);
  const { data } = await call('run_step', { run, step: 'which-line' });
  expect([data['next'], effects()]).toEqual(['drain', []]);
});
