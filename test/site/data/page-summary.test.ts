// The verdict and the figures of a page, from results that are written here.
import { expect, test } from 'vitest';
import {
  type CarriedRun,
  digestSteps,
  parseRunbook,
  type TestResult,
} from '../../../runner/index.ts';
import { countEnds, countPassed, listCauses } from '../../../starlight/data/causes.ts';
import { summarizePage } from '../../../starlight/data/page-summary.ts';
import { publishResults } from '../../../starlight/data/published-output.ts';
import { judgeSteps } from '../../../starlight/data/step-results.ts';
import { english } from '../../../starlight/labels/translate.ts';
import { drawSiteFigures } from '../../../starlight/text/site-figures.ts';
import {
  describeFigures,
  describeHistory,
  describePageTests,
} from '../../../starlight/text/test-summary.ts';
import { disk } from '../support/guest-project.ts';

const file = 'disk.md';
const page = parseRunbook({ path: file, text: disk }).runbook;
const visit = (more = {}) => ({
  digest: digestSteps(page),
  steps: [{ id: 'free', ms: 5, ...more }],
});
const setting = { wording: english, system: undefined };

const pass: CarriedRun = {
  file,
  outcome: 'pass',
  end: 'fixed',
  startedAt: '2026-11-23T10:00:00.000Z',
  ms: 60_000,
  pages: { [file]: visit() },
};
const fail: CarriedRun = {
  ...pass,
  outcome: 'fail',
  end: 'missed',
  startedAt: '2026-11-20T10:00:00.000Z',
  failure: { file, step: 'free', reason: 'Unexpected line `password=hunter22`' },
  pages: { [file]: visit({ outcome: 'fail' }) },
};

function result(
  runs: readonly CarriedRun[],
  ...stale: readonly TestResult['stale'][number]['kind'][]
): TestResult {
  return {
    file: runs[0]?.file ?? file,
    scenario: { file: 'full.md', title: 'Full', alert: 'DiskFull' },
    runs,
    stale: stale.map((kind) => ({ kind, message: '' })),
    history: runs.map(({ startedAt, outcome }) => ({ startedAt, outcome })),
    pageHistory: [],
    lastByHosts: runs.map(({ hosts, outcome, end }) => ({ hosts, outcome, end })),
  };
}

test.for([
  ['passed', 'all its tests have passed and hold', [result([pass]), result([pass])]],
  ['failed', 'a later pass stands beside a failure', [result([pass, fail])]],
  ['failed', 'its failure is older than an edit', [result([fail], 'files'), result([pass])]],
  ['could not judge', 'a run had no verdict', [result([{ ...fail, outcome: 'error' }])]],
  ['passed', 'only programs have changed', [result([pass], 'files', 'runner', 'unknown-files')]],
  ['passed', 'only settings have changed', [result([pass], 'config', 'variable')]],
  [
    'passed',
    'only another page of its tests has changed',
    [{ ...result([pass]), stale: [{ kind: 'page', file: 'down.md', message: '' }] }],
  ],
  ['outdated', 'its parameters have changed', [result([pass], 'page')]],
  ['outdated', 'a scenario has changed', [result([pass], 'scenario', 'files')]],
  ['outdated', 'a fixture has changed', [result([pass]), result([pass], 'fixture')]],
  ['outdated', 'the inputs of its run are unknown', [result([pass], 'unknown')]],
  [
    'outdated',
    'its steps differ from those that ran',
    [result([{ ...pass, pages: { [file]: { ...visit(), digest: 'other' } } }])],
  ],
  ['partly tested', 'one test has never run', [result([pass]), result([], 'never-run')]],
  ['never run', 'no test has run', [result([], 'never-run')]],
  ['never run', 'it has no test', []],
])('a page has the verdict “%s” if %s', ([verdict, _, results]) => {
  expect(summarizePage(results, page).verdict).toBe(verdict);
});

test('a run from another page counts, unless it has failed at a step of that page', () => {
  const pages = { [file]: visit(), 'down.md': { digest: '', steps: [] } };
  const judge = (failure: CarriedRun['failure']) =>
    summarizePage([result([pass]), result([{ ...fail, file: 'down.md', pages, failure }])], page)
      .verdict;
  expect([
    judge({ file: 'down.md', step: 'look' }),
    judge({ file, step: 'free' }),
    judge({ file: 'full.md', step: 'outcome' }),
  ]).toEqual(['passed', 'failed', 'failed']);
});

test('a failure of release 0.3.0 names its step too', () => {
  const { failures } = summarizePage([result([{ ...fail, failure: undefined }])], page);
  expect(failures).toMatchObject([{ file, step: 'free' }]);
});

test('a step has its worst result, but not that of a step of the fixture with the same id', () => {
  const judge = (...runs: CarriedRun[]) =>
    judgeSteps(summarizePage([result(runs)], page).steps, file).get('free');
  expect(judge(pass, fail)).toMatchObject({ word: 'failed', reason: fail.failure?.reason });
  expect(
    judge({ ...fail, pages: pass.pages, failure: { file: 'lab.md', step: 'free', reason: 'No' } }),
  ).toEqual({ word: 'passed', durationMs: 5 });
});

test('the row, the page and the site count each test once, and on each kind of hosts', () => {
  const onMachines = {
    ...pass,
    hosts: 'machine',
    startedAt: '2026-11-24T10:00:00.000Z',
    commit: '9357040e',
    inputs: { project: { runner: '0.4.0' }, commands: {}, given: {} },
  };
  const summary = summarizePage([result([onMachines, pass], 'files'), result([pass])], page);
  expect(describeFigures(summary, english)).toBe('2 of 2 tests passed, in 2 min');
  expect(describePageTests(summary, setting)).toBe(
    'This page passed its tests between 23 Nov 2026 and 24 Nov 2026, against a test system on Debian machines. ' +
      'The last run was at commit 9357040e, with release 0.4.0 of the runner. Programs have changed since. ' +
      'In the last runs, 2 of 2 tests passed, in 2 min. Of these, 2 are causes of its alert: 2 fixed.',
  );
  const figures = drawSiteFigures([summary, summarizePage([result([pass])], page)], setting);
  expect(figures.split('</li>').map((item) => item.replaceAll(/<.*?>/g, ''))).toEqual([
    '2 of 2 runbooks passed their last tests They ran against a test system. ' +
      'For 1 of them, programs or other inputs have changed since.',
    '3 scenarios ran 3 fixed.',
    '1 scenario ran on Debian machines 1 fixed.',
    '',
  ]);
});

test('a page that passes again says when it last failed, and which of its tests is flaky', () => {
  const history = [{ ...pass, isFlaky: true }, fail];
  const describe = (test) => describeHistory(summarizePage([test], page), english);
  expect(describe({ ...result([pass]), history })).toEqual([
    'It last failed on 20 Nov 2026.',
    'Flaky: “Full”.',
  ]);
  expect(describe({ ...result([pass]), pageHistory: [fail] })).toEqual([
    'It last failed on 20 Nov 2026.',
  ]);
  expect([describe(result([pass])), describe(result([fail]))]).toEqual([[], []]);
});

test('a run that could not be judged is never published as fixed, and harm is named', () => {
  const runs: readonly CarriedRun[] = [
    { ...fail, outcome: 'error', end: undefined },
    { ...fail, end: 'harm' },
    { ...pass, end: 'mitigated' },
  ];
  const causes = listCauses(runs.map((run) => result([run])));
  expect([countPassed(causes), countEnds(causes)]).toEqual([
    '1 of 3',
    '1 kept the clients served, 1 did harm, 1 not judged',
  ]);
});

test('output is published only if the config asks for it, and then masked', () => {
  const example = { output: 'password=hunter22\n40 free', values: { API_TOKEN: 'hunter22' } };
  const results = [result([fail, { ...pass, pages: { [file]: visit({ example }) } }])];
  const [hidden, shown] = [false, true].map((has) => JSON.stringify(publishResults(results, has)));
  expect(hidden).not.toMatch(/hunter22|40 free|Unexpected/);
  expect(shown).not.toContain('hunter22');
  expect(shown).toMatch(/Unexpected line.*40 free/);
});
