// The one answer to whether a recorded run still holds.
import { expect, test } from 'vitest';
import { digestSteps, parseRunbook, planRun } from '../../../../runner/index.ts';
import { digestChecks, digestCommand } from '../../../../runner/page/digests.ts';
import { describeInputs } from '../../../../runner/results/record/inputs.ts';
import { holds, judgeRecord, listReasons } from '../../../../runner/results/record/judge.ts';
import { fence } from '../../cli/recorded-project.ts';
import { page } from '../../cli/run-cli.ts';
import { sketchRun } from './runs.ts';

const facts = '  parameters: { TAB: { description: The tab., example: a, default: a } }\n';
const body = `## Steps\n\n${fence('bash name=look risk=read-only', 'tool look')}${fence('text expect', 'disk <word>')}`;
const today = { runner: '1', config: 'a', files: 'a', commands: { tool: 'a' }, variables: {} };

function planPage(text = body, options = {}) {
  const { runbook } = parseRunbook({ path: 'page.md', text: page(text, facts) });
  return planRun({ ...runbook, digest: digestSteps(runbook) }, undefined, options);
}

/** Returns the run that the plan would leave if its step printed `stdout`. */
function record(minute, { plan = planPage(), stdout = 'disk full\n', isMasked, ...rest } = {}) {
  const [step] = plan.phases[0].steps;
  const digests = { command: digestCommand(step), checks: digestChecks(step) };
  const visits = [{ file: 'page.md', id: 'look', ...digests, ms: 1, output: { stdout, isMasked } }];
  return sketchRun(minute, {
    pages: { 'page.md': { digest: plan.runbook.digest, steps: [] } },
    inputs: describeInputs(plan, ['page.md'], { ...today, ...rest.surroundings }),
    trace: rest.outcome === 'fail' ? undefined : { values: plan.parameters, visits },
    ...rest,
  });
}

function judge(runs, { plan = planPage(), isForPlan = false, ...changed } = {}) {
  const surroundingsOf = () => ({ ...today, ...changed });
  const [judged] = judgeRecord([plan], runs, { locate: (file) => file, surroundingsOf, isForPlan });
  return { ...judged, holds: holds(judged), kinds: listReasons(judged).map(({ kind }) => kind) };
}

test('a pass holds while nothing changes, and a test without a run does not', () => {
  expect(judge([record(1)])).toMatchObject({ holds: true, kinds: [] });
  expect(judge([])).toMatchObject({ holds: false, kinds: ['never-run'] });
});

test.for([
  ['another runner', { runner: '2' }, 'runner'],
  ['another config', { config: 'b' }, 'config'],
  ['another file', { files: 'b' }, 'files'],
  ['files that cannot be read', { files: undefined }, 'files'],
  ['another file of a command that it has called', { commands: { tool: 'b' } }, 'files'],
  ['another value of a variable', { variables: { FLAVOR: 'sour' } }, 'variable'],
  ['another command', { plan: planPage(body.replace('tool look', 'tool peek')) }, 'page'],
  ['a page without its step', { plan: planPage('## Steps\n') }, 'page'],
])('a pass does not hold with %s', ([, changed, kind]) => {
  expect(judge([record(1)], changed)).toMatchObject({ holds: false, kinds: [kind] });
});

test('the files of a command that the run has not called do not count', () => {
  expect(judge([record(1)], { commands: { tool: 'a', other: 'b' } }).holds).toBe(true);
});

test('a run that does not name its inputs does not hold', () => {
  expect(judge([record(1, { inputs: undefined })]).kinds).toEqual(['unknown']);
});

test('an edited expectation is judged by the output, unless that was masked', () => {
  const plan = planPage(body + fence('text expect absent', 'hunter'));
  expect(judge([record(1)], { plan }).holds).toBe(true);
  expect(judge([record(1, { isMasked: true })], { plan }).holds).toBe(false);
});

test('output that suits an edit in one run does not excuse output that contradicts it in another', () => {
  const other = record(2, { plan: planPage(body, { given: { TAB: 'b' } }), stdout: 'disk slow\n' });
  const { stale } = judge([record(1), other], { plan: planPage(body.replace('<word>', 'slow')) });
  expect(stale).toMatchObject([{ contradiction: expect.anything() }]);
});

test('a failure with other values always counts for the page, and for a call only if it is newer', () => {
  const failure = (minute) =>
    record(minute, { plan: planPage(body, { given: { TAB: 'b' } }), outcome: 'fail' });
  expect(judge([failure(1), record(2)]).holds).toBe(false);
  expect(judge([failure(1), record(2)], { isForPlan: true }).holds).toBe(true);
  expect(judge([record(2), failure(3)], { isForPlan: true }).holds).toBe(false);
});

test('a run stands in for a call only with its variables and proofs, and never with a secret', () => {
  const sour = record(1, { surroundings: { variables: { FLAVOR: 'sour' } } });
  expect([judge([sour]).holds, judge([sour], { isForPlan: true }).holds]).toEqual([true, false]);
  const plan = { ...planPage(), proofs: ['undo'] };
  expect(judge([record(1)], { plan, isForPlan: true }).holds).toBe(false);
  const variables = { API_TOKEN: 'correct-horse-battery' };
  const secret = record(1, { surroundings: { variables } });
  expect(secret.inputs.given).toEqual({ $API_TOKEN: 'secret' });
  expect(judge([secret], { variables, isForPlan: true }).holds).toBe(false);
});
