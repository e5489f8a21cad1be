// Reports say what the first command of a page has shown.
import { expect, test } from 'vitest';
import { fence } from './live-page.ts';
import { createProject, does, runScenario } from './one-scenario.ts';
import { runCli } from './run-cli.ts';

const fixture = "firstScreen: { allClear: '^All is well', fix: '^Fix: ' }";
const keys = 'firstScreen: { shows: [$HIT, 5432], fixes: [port-taken $HIT] }';
const page = (first: string) =>
  fence('bash risk=read-only', first) + does('echo db-1 5432; echo up >state');

test('a false all-clear of the first command fails the scenario, whatever a later one shows', async () => {
  const { run, screen } = await runScenario(page('echo All is well'), { keys, fixture });
  expect(run).toMatchObject({
    outcome: 'fail',
    reason: expect.stringContaining('gave an all-clear'),
    firstScreen: { showsCause: false, linksWrongFix: false, isFalseAllClear: true },
    scenario: { values: { HIT: 'db-1' } },
  });
  expect(screen).toContain('0 of 1 cause shown, 0 links to a wrong fix, 1 false all-clear');
  expect(screen).toContain('_scenarios/down.md: the first command gives a false all-clear');
});

test('a verdict that is reused still counts', async () => {
  const first = "printf '%s\\n' 'port-taken db-1 5432' 'Fix: free it'";
  const { runPage } = await createProject(page(first), { keys, fixture });
  await runPage('--reuse');
  const { run, screen } = await runPage('--reuse');
  expect(run.reused).toBe(true);
  expect(screen).toContain('1 of 1 cause shown, 0 links to a wrong fix, 0 false all-clears');
});

test.for([
  [{ keys: 'firstScreen: [db-1]' }, 'expected `all-clear`, or the cause'],
  [{ keys: 'firstScreen: { shows: [$NOBODY] }' }, 'Unexpected `$NOBODY`'],
  [{ fixture: "firstScreen: { fix: '(' }" }, 'expected a regular expression'],
] as const)('%o is refused', async ([parts, message]) => {
  const { folder } = await createProject(page('true'), parts);
  const { exitCode, stdout, stderr } = await runCli(folder, ['check', '.', '_scenarios/down.md']);
  expect([exitCode, stdout + stderr]).toEqual([2, expect.stringContaining(message)]);
});
