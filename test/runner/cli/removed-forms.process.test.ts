// The steps of a Drill section, of drill-only text and of a branch break a system, so a page with one never runs.
import { expect, test } from 'vitest';
import { allSteps, parseRunbook } from '../../../runner/index.ts';
import { check, effect, fence, livePage } from './live-page.ts';
import { page } from './run-cli.ts';

const steps = `## Steps\n\n${effect('upgrade')}${check('verify', 'done')}`;
const forms = [
  ['a Drill section', `## Drill\n\n${effect('break')}`],
  ['drill-only text', `<!-- drill -->\n\n${effect('break')}<!-- /drill -->\n`],
  ['a branch', effect('break', 'risk=mutating branch=lost')],
] as const;

test.for(forms)('a page with %s has no steps', ([, form]) => {
  const { runbook } = parseRunbook({ path: 'a.md', text: page(steps + form) });
  expect(allSteps(runbook)).toEqual([]);
});

test.for(forms)('a page with %s never runs', async ([, form]) => {
  const { runbook } = await livePage(steps + form);
  for (const command of ['run', 'update', 'vacuity']) {
    const { exitCode, effects, stdout, stderr } = await runbook(`${command} a.md --target here`);
    expect([exitCode, effects], command).toEqual([2, []]);
    expect(stdout + stderr, command).toContain('parse/removed-form');
  }
});

test('a page does not run if a row leads to a page with a Drill section', async () => {
  const table =
    '| If you see | Then |\n| --- | --- |\n| `bad` | [Fix](b.md) |\n| nothing | Done |\n';
  const body = `${steps}${fence('bash name=ask risk=read-only', 'echo bad')}${table}`;
  const { runbook } = await livePage(body, '', { 'b.md': page(steps + forms[0][1]) });
  expect(await runbook('run a.md --target here')).toMatchObject({ exitCode: 2, effects: [] });
});

test('an example of such a form, and a reason that names one, are no errors', () => {
  const example = '````md\n<!-- drill -->\n\n## Drill\n````\n\n';
  const text = page(steps + example + effect('tag', 'skip="needs branch=main"'));
  expect(parseRunbook({ path: 'a.md', text }).diagnostics).toEqual([]);
});
