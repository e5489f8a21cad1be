// A scenario breaks a system, gives its page nothing but an alert's labels, and judges the outcome from outside.
import { readFile, writeFile } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { effect, fence, livePage } from './live-page.ts';
import { page } from './run-cli.ts';

const facts = `  alerts: [NodeDown]
  parameters:
    NODE: { description: The node., example: a, label: node }
`;
const body = `${fence('bash name=diagnose risk=read-only', 'cat "$NODE.state"')}| If it reports | Then |
| --- | --- |
| \`stopped\` | [Start it](#start-it) |
| \`off\` | [Switch it on](hosts.md) |
| \`up\` | Continue |
| anything else | Stop and escalate |

### Start it

${fence('bash name=start risk=mutating', 'echo up >"$NODE.state"; { env; declare -F; } >seen')}## Rollback

${effect('undo')}`;
const hosts = page(fence('text name=power by=hand', 'Press the button.'));
const fixture = `---\nfixture: {}\n---\n\n## Setup\n\n${fence('bash', 'echo "db-$RUNBOOK_SEED$SUFFIX"')}${fence('text expect', '<HIT word>')}## Before each scenario\n\n${fence('bash', 'helper() { :; }')}`;

function scenario(state: string, { keys = '', outcome = 'up', more = '' } = {}) {
  const cause = fence('bash risk=mutating', `SECRET_PLAN=1; echo ${state} >"$HIT.state"`);
  const judge =
    fence('bash name=judge', 'helper; cat "$HIT.state"') + fence('text expect', outcome);
  return `---\ntitle: It is ${state}\nscenario:\n  fixture: world\n  alert: NodeDown\n  labels: { node: $HIT }\n${keys}---\n\n## Cause\n\n${cause}${more}## Outcome\n\n${judge}`;
}

async function library(scenarios: Record<string, string>, text = body) {
  const files = Object.entries(scenarios).map(([name, source]) => [
    `_scenarios/${name}.md`,
    source,
  ]);
  const made = await livePage(text, facts, {
    ...Object.fromEntries(files),
    '_fixtures/world.md': fixture,
    'hosts.md': hosts,
  });
  const run = async (words: string) => {
    const ran = await made.runbook(`run ${words} --json`);
    return { ...ran, report: JSON.parse(ran.stdout) };
  };
  return { ...made, run };
}

test('the page runs once for each scenario, in a world of its own, and sees only the label', async () => {
  const { run, runbook, folder } = await library({
    stopped: scenario('stopped'),
    'false-alarm': scenario('up'),
  });
  const { exitCode, effects, report } = await run('.');
  expect([exitCode, effects]).toEqual([0, []]);
  const [first, second] = report.runbooks;
  expect([report.runbooks.length, first.file, second.scenario.file]).toEqual([
    2,
    'a.md',
    '_scenarios/stopped.md',
  ]);
  expect(first.scenario.labels.node).not.toBe(second.scenario.labels.node);
  expect(second.steps.map(({ phase }: never) => phase)).toEqual([
    'fixture-setup',
    'cause',
    'cause',
    'steps',
    'steps',
    'steps',
    'outcome',
  ]);
  const seen = await readFile(`${folder}/seen`, 'utf8');
  expect(seen).toContain(`NODE=${second.scenario.labels.node}`);
  expect(seen).not.toMatch(/HIT|RUNBOOK_SEED|SECRET_PLAN|helper/);
  expect(report.unproved.map(({ step, row }: never) => row ?? step)).toEqual([
    '`off`',
    'anything else',
    'undo',
    'power',
  ]);
  expect((await runbook('run hosts.md')).stderr).toContain('has no scenario of its own');
});

test('the same seed gives the same world, and a failure prints the command that repeats it', async () => {
  const { run, runbook } = await library({
    stopped: scenario('stopped', { outcome: 'better', keys: '  with: { SUFFIX: 01 }\n' }),
    other: scenario('up'),
  });
  const nodeOf = async (words: string) =>
    (await run(words)).report.runbooks.at(-1).scenario.labels.node;
  const drawn = await nodeOf('_scenarios/stopped.md --seed 7');
  expect([await nodeOf('a.md --seed 7'), drawn.slice(-2)]).toEqual([drawn, '01']);
  expect(await nodeOf('a.md')).not.toBe(drawn);
  const { exitCode, stdout } = await runbook('run a.md --seed 7');
  expect([exitCode, stdout]).toEqual([
    1,
    expect.stringContaining('runbook run _scenarios/stopped.md --seed 7'),
  ]);
  expect((await run('a.md --failed')).report.runbooks).toHaveLength(1);
});

const byHand = `## By hand\n\n${fence('bash risk=mutating', 'echo up >"$HIT.state"')}`;
const escalated = '  ends: escalated\n';

test.each([
  [
    'a stand-in does the step by hand',
    scenario('off', { more: byHand }),
    0,
    '1 with a step by hand',
  ],
  ['nobody does the step by hand', scenario('off'), 1, 'the scenario has no stand-in'],
  [
    'the page escalates, as it should',
    scenario('odd', { keys: `${escalated}  names: [odd]\n`, outcome: 'odd' }),
    0,
    '1 by escalating',
  ],
  [
    'the page escalates without a finding',
    scenario('odd', { keys: escalated, outcome: 'odd' }),
    1,
    'escalated without a finding',
  ],
  [
    'the page escalates what it should mend',
    scenario('odd', { outcome: 'odd' }),
    1,
    'The page gave up',
  ],
  [
    'the page mends what it should escalate',
    scenario('stopped', { keys: escalated }),
    1,
    'should have stopped',
  ],
  [
    'the Cause fails',
    scenario('up', { more: fence('bash', 'false') }),
    3,
    'could not cause its trouble',
  ],
])('if %s, the exit code is that of its verdict', async (_, source, exitCode, words) => {
  const { runbook } = await library({ one: source });
  expect(await runbook('run a.md')).toMatchObject({
    exitCode,
    stdout: expect.stringContaining(words),
  });
});

test('nothing is broken in a world that the fixture failed to prepare, but Teardown runs', async () => {
  const source = scenario('up', { more: effect('break') });
  const { run, folder } = await library({ one: `${source}## Teardown\n\n${effect('clean')}` });
  await writeFile(`${folder}/_fixtures/world.md`, fixture + fence('bash', 'false'));
  expect(await run('a.md')).toMatchObject({ exitCode: 3, effects: ['clean'] });
});

test('Rollback runs only in a scenario that asks for it', async () => {
  const { run } = await library({ one: scenario('up', { keys: '  rollback: true\n' }) });
  expect(await run('a.md')).toMatchObject({ exitCode: 0, effects: ['undo'] });
});

test.for(['Continue with [the hosts](other.md)', 'Done'])(
  'the Rollback that a scenario asks for also follows the row `%s`',
  async (action) => {
    const text = body.replace('| `up` | Continue |', `| \`up\` | ${action} |`);
    const { run, folder } = await library(
      { one: scenario('up', { keys: '  rollback: true\n' }) },
      text,
    );
    await writeFile(`${folder}/other.md`, page(effect('there')));
    const effects = action === 'Done' ? ['undo'] : ['there', 'undo'];
    expect(await run('a.md')).toMatchObject({ exitCode: 0, effects });
  },
);

const always = (code: string, attributes = '') =>
  `## Always\n\n${fence(`bash name=intact risk=mutating ${attributes}`, code)}${fence('text expect', 'checked')}`;

test('a retry does not make up for harm', async () => {
  const more = always("[ -e tried ] || { touch tried; echo 'lost writes: 3'; }; echo checked");
  const { run } = await library({ one: scenario('up', { more }) });
  const { exitCode, report } = await run('a.md --retry 1');
  expect(report.runbooks).toMatchObject([
    { end: 'harm', reason: expect.stringContaining('not retried') },
  ]);
  expect(exitCode).toBe(1);
});

test('a check that could not look is named, and the run does not claim that there was no harm', async () => {
  const more = always("echo 'The writes were not checked'; (exit 3)", 'unchecked=3');
  const { runbook } = await library({ one: scenario('up', { more }) });
  const { exitCode, stdout } = await runbook('run a.md');
  expect(stdout).toContain('not checked  _scenarios/one.md intact: The writes were not checked');
  expect(stdout).toContain('1 fixed; 1 not fully checked for harm');
  expect(exitCode).toBe(0);
});

test('any other exit code of such a check is a failure', async () => {
  const { run } = await library({
    one: scenario('up', { more: always('(exit 124)', 'unchecked=3') }),
  });
  expect(await run('a.md')).toMatchObject({ exitCode: 1, report: { runbooks: [{ end: 'harm' }] } });
});

test('`unchecked` is refused on a step of a page', async () => {
  const text = body.replace('name=diagnose', 'name=diagnose unchecked=3');
  const { runbook } = await library({ one: scenario('up') }, text);
  const { exitCode, stderr } = await runbook('run a.md');
  expect(stderr).toContain('Unexpected `unchecked`');
  expect(exitCode).toBe(2);
});

test('a scenario with a mistake is reported, and keeps no other from running', async () => {
  const { run } = await library({
    good: scenario('up'),
    lost: scenario('up').replace('NodeDown', 'Gone'),
  });
  const { exitCode, report } = await run('.');
  expect([exitCode, report.runbooks.map(({ outcome }: never) => outcome)]).toEqual([
    2,
    ['error', 'pass'],
  ]);
});

test('no scenario runs on a target', async () => {
  const { runbook } = await library({ one: scenario('stopped') }, effect('only'));
  expect(await runbook('run a.md --target here --param NODE=a')).toMatchObject({
    exitCode: 0,
    effects: ['only'],
  });
  expect(await runbook('run _scenarios/one.md --target here')).toMatchObject({
    exitCode: 2,
    effects: ['only'],
  });
});

test('a verdict is reused until the scenario or a step that it can reach changes', async () => {
  const { run, folder } = await library({ one: scenario('off', { more: byHand }) });
  const isReused = async () => (await run('a.md --reuse')).report.runbooks[0].reused === true;
  expect([await isReused(), await isReused()]).toEqual([false, true]);
  await writeFile(`${folder}/hosts.md`, `${hosts}\nMore prose.\n`);
  expect(await isReused()).toBe(true);
  await writeFile(`${folder}/hosts.md`, hosts.replace('Press', 'Hold'));
  expect(await isReused()).toBe(false);
});

test('the fixture’s steps after each cause know the alert, and a test’s function is no leak as an argument', async () => {
  const after = `## After each cause\n\n${fence('bash risk=mutating', 'cat "$HIT.state" - <<< "$RUNBOOK_ALERT" >after')}`;
  const made = await library(
    { stopped: scenario('stopped') },
    body.replace('echo up >', 'echo helper; echo up >'),
  );
  await writeFile(`${made.folder}/_fixtures/world.md`, `${fixture}${after}`);
  expect((await made.run('.')).exitCode).toBe(0);
  expect(await readFile(`${made.folder}/after`, 'utf8')).toBe('stopped\nNodeDown\n');
});
