// `runbook vacuity` tries a page that prints everything on each scenario that accepts a hand-over.
import { expect, test } from 'vitest';
import { vacuityDocumentSchema } from '../../../runner/results/report/vacuity-schema.ts';
import { createProject, judge, type Parts } from './scenario-project.ts';

const only = 'vacuity . --only controls';
const exitCodes: Record<string, number> = { vacuous: 1, 'not-examined': 3 };
const fixture = "dump: 'echo db-1 has a disk'";
const either = 'alert: Down, ends: [fixed, handed-over]';
const vague = `${either}, names: [$HIT, disk]`;
const specific = `${either}, names: [$HIT, /dev/sdb]`;
const blind = judge('echo up');

test.for<[string, string | undefined, Parts]>([
  ['names that the dump has', 'vacuous', { keys: vague }],
  ['a name that it lacks', 'can-fail', { keys: specific }],
  ['no names', 'can-fail', { keys: either }],
  [
    'an escalation',
    'vacuous',
    { keys: 'alert: Down, ends: escalated, names: [$HIT]', outcome: blind },
  ],
  [
    'an escalation whose Outcome needs the page',
    'can-fail',
    { keys: 'alert: Down, ends: escalated, names: [$HIT]' },
  ],
  [
    'a blind Mitigation',
    'vacuous',
    { keys: 'alert: Down, ends: [fixed, mitigated]', more: `## Mitigation\n\n${blind}` },
  ],
  ['a dump that prints nothing', 'not-examined', { keys: specific, fixture: "dump: 'true'" }],
  ['a dump that cannot run', 'not-examined', { keys: specific, fixture: 'dump: no-such-dump' }],
  ['a fixture without a dump', undefined, { keys: vague, fixture: '' }],
  ['a scenario that must be fixed', undefined, { keys: 'alert: Down, ends: fixed' }],
])('with %s, the control of the hand-over is %s', async ([, result, parts]) => {
  const { runbook } = await createProject({ fixture, ...parts });
  const { stdout, stderr, exitCode } = await runbook(`${only} --json`);
  expect(exitCode, stdout + stderr).toBe(exitCodes[result ?? ''] ?? 0);
  const { controls, handOverControls } = vacuityDocumentSchema.parse(JSON.parse(stdout));
  expect(handOverControls?.map((one) => one.result)).toEqual(result && [result]);
  expect(controls).toHaveLength(1);
});

test('a scenario that accepts the page that prints everything is told to give specific names', async () => {
  const { runbook } = await createProject({ fixture, keys: vague });
  const { stdout } = await runbook(only);
  expect(stdout).toMatch(/s\.md vacuous Unexpected end `handed-over`.*\n {2}hint: .*`names`/);
  expect(stdout).toContain('hand-over controls: 1 vacuous');
});

test('a good control of a hand-over is reused, and a vacuous one is not', async () => {
  for (const keys of [specific, vague]) {
    const { runbook } = await createProject({ fixture, keys });
    await runbook(`${only} --reuse`);
    const { controls, handOverControls } = JSON.parse(
      (await runbook(`${only} --reuse --json`)).stdout,
    );
    expect(controls[0].reused).toBe(true);
    expect(handOverControls[0].reused === true).toBe(keys === specific);
  }
});
