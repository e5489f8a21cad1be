// `runbook vacuity` runs each scenario without its page.
import { readFile, writeFile } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { vacuityDocumentSchema } from '../../../runner/results/report/vacuity-schema.ts';
import { check, effect, fence, livePage } from './live-page.ts';
import { createProject, judge, type Parts, step } from './scenario-project.ts';

const only = 'vacuity . --only controls --json';
const blind = judge('echo up');
const remedy = `${fence('bash risk=read-only', 'cat state')}| If it reports | Then |\n| --- | --- |\n| \`down\` | [Fix](#fix) |\n| \`up\` | Continue |\n\n### Fix\n\n${effect('fix')}`;
const exitCodes: Record<string, number> = { vacuous: 1, 'not-examined': 3 };

test.for<[string, string, Parts]>([
  ['an Outcome that sees the cause', 'can-fail', {}],
  ['an Outcome that polls in vain', 'can-fail', { outcome: judge('cat state', 'within=2s') }],
  ['a blind Outcome', 'vacuous', { outcome: blind }],
  ['a cause that heals', 'vacuous', { outcome: judge('cat state; echo up >state', 'within=30s') }],
  ['planned work without a Cause', 'vacuous', { keys: 'page: ../a.md', cause: '' }],
  ['a blind Outcome of a remedy', 'vacuous', { page: remedy, outcome: blind }],
  [
    'a blind Outcome of an unclassed step',
    'vacuous',
    { page: fence('bash', './fix'), outcome: blind },
  ],
  ['a Cause that fails', 'not-examined', { cause: step('echo down >state; false') }],
  ['a fixture that fails', 'not-examined', { setup: step('false') }],
  ['a Teardown that fails', 'not-examined', { teardown: step('false') }],
  ['an Outcome without its program', 'not-examined', { outcome: judge('no-such-judge') }],
  [
    'the same in a condition',
    'not-examined',
    { outcome: judge('if no-such-judge; then echo up; fi') },
  ],
  ['an Outcome that hangs', 'not-examined', { outcome: judge('sleep 60', 'timeout=300ms') }],
  ['a poll that never answers', 'not-examined', { outcome: judge('sleep 60', 'within=1s') }],
  ['an alert without a Cause', 'false-alarm', { cause: '' }],
  ['an escalation', 'escalated', { keys: 'alert: Down, ends: escalated' }],
  ['a page that only reads', 'read-only', { page: check('look', 'ok') }],
  ['a scenario with a reason', 'stated', { keys: 'alert: Down, unchanged: It is over.' }],
])('the control of %s is %s', async ([, result, parts]) => {
  const { stdout, stderr, exitCode } = await (await createProject(parts)).runbook(only);
  expect(exitCode, stdout + stderr).toBe(exitCodes[result] ?? 0);
  const { controls } = vacuityDocumentSchema.parse(JSON.parse(stdout));
  expect(controls?.map((one) => one.exemption ?? one.result)).toEqual([result]);
});

test('a control has a fixture of its own, and runs nothing of the page', async () => {
  const page = `${effect('fix')}## Teardown\n\n${effect('tidy')}`;
  const { runbook } = await createProject({ page, outcome: blind });
  const { stdout, exitCode, effects } = await runbook('vacuity .');
  expect(effects).toEqual(['setup', 'fix', 'tidy', 'teardown', 'setup', 'teardown']);
  expect(stdout).toContain('s.md:14 vacuous Unexpected Outcome that passes without the page');
  expect(exitCode).toBe(1);
  expect((await runbook('vacuity . --only assertions')).exitCode).toBe(0);
});

test('a good control outlasts an edit of the page, and no other', async () => {
  const { runbook, folder } = await createProject({ files: { '_fixtures/lib/x.sh': 'echo' } });
  const isReused = async (words = '') =>
    JSON.parse((await runbook(`${only} --reuse${words}`)).stdout).controls[0].reused === true;
  expect(await isReused()).toBe(false);
  for (const file of ['a.md', '_scenarios/s.md', '_fixtures/world.md', '_fixtures/lib/x.sh']) {
    const path = `${folder}/${file}`;
    await writeFile(path, (await readFile(path, 'utf8')).replace('echo', ':; echo'));
    expect(await isReused(), file).toBe(file === 'a.md');
  }
  expect(await isReused(' --fresh')).toBe(false);
});

test('a good control outlasts a failure of the page, but no other input, seed or variable', async () => {
  const config = `export const config = { template: [], local: true, rules: { 'check/unverified-change': 'off' }, inputs: { files: ['program.txt'], env: ['FLAVOR'] } };`;
  const { runbook, folder } = await createProject({
    page: step('false'),
    setup: step('echo "$RUNBOOK_SEED" >seed'),
    files: { 'program.txt': '1', 'runbook.config.mjs': config },
  });
  const isReused = async (words = '', env = {}) =>
    JSON.parse((await runbook(`${only} --reuse${words}`, env)).stdout).controls[0].reused === true;
  expect(await isReused()).toBe(false);
  await writeFile(`${folder}/program.txt`, '2');
  expect(await isReused()).toBe(false);
  expect((await runbook('run .')).exitCode).toBe(1);
  expect(await isReused()).toBe(true);
  expect(await isReused(' --seed 2')).toBe(false);
  expect(await isReused('', { FLAVOR: 'spicy' })).toBe(false);
});

test('the fixture and the scenario know that a run is a control', async () => {
  const tell = (who: string) => `echo "${who}:$RUNBOOK_CONTROL" >>effects`;
  const { runbook } = await createProject({
    setup: step(tell('fixture')),
    cause: step(`echo down >state; ${tell('scenario')}`),
    teardown: step('true'),
  });
  const { effects } = await runbook('vacuity .');
  expect(effects).toEqual(['fixture:', 'scenario:', 'fixture:yes', 'scenario:yes']);
});

test('controls without any scenario are not a pass', async () => {
  const { exitCode, stderr } = await (await livePage(check('look', 'ok'))).runbook(only);
  expect([exitCode, stderr]).toEqual([3, expect.stringContaining('no control to run')]);
});
