// The key of a verdict changes with whatever can change the run, and with nothing else.
import { expect, test } from 'vitest';
import type { RunbookReport } from '../../../runner/model/report.ts';
import { parseRunbook } from '../../../runner/parse/parse-runbook.ts';
import { type PlanOptions, planRun } from '../../../runner/plan/plan-run.ts';
import { planScenario } from '../../../runner/plan/plan-scenario.ts';
import { routeKey, type Surroundings, verdictKey } from '../../../runner/reuse/key.ts';
import { check, fence } from '../cli/live-page.ts';
import { page } from '../cli/run-cli.ts';

const loop = '<!-- each=HOST -->\n\n';
const files = {
  page: page(
    `## One\n\n${loop}${check('first', 'a')}Between.\n\n${check('second', 'b')}## Ask\n\n${fence('bash name=ask', 'echo up')}| If it reports | Then |\n| --- | --- |\n| \`up\` | Continue |\n\n## Teardown\n\n${check('tidy', 'tidied')}`,
    '  tags: [weekly]\n  parameters:\n    HOSTS: { description: The hosts., example: sample, default: h1, label: node }\n',
  ),
  fixture: `---\nfixture: { exports: [URL] }\n---\n\n## Setup\n\n${check('up', 'started')}${check('ready', 'ok')}`,
  scenario: `---\ntitle: Trouble\nscenario: { alert: Down, rollback: false }\n---\n\n## Outcome\n\n${check('judge', 'judged')}`,
};
const none: Surroundings = { fixed: [], variables: [] };
const read = (path: keyof typeof files, edit = (text: string) => text) =>
  parseRunbook({ path, text: edit(files[path]) }).runbook;
const plan = (options: PlanOptions = {}) => planRun(read('page'), undefined, options);

function makeKey(edit?: (text: string) => string): string | undefined {
  const tests = { scenario: read('scenario', edit), fixture: read('fixture', edit) };
  return verdictKey(planScenario(read('page', edit), tests), none);
}

test.for([
  ['tidied', 'cleaned', true],
  ['started', 'begun', true],
  ['judged', 'seen', true],
  ['[URL]', '[PORT]', true],
  ['label: node', 'label: host', true],
  ['rollback: false', 'rollback: true', true],
  ['Between.\n\n', `## Two\n\n${loop}`, true],
  ['## One', '## Uno', false],
  ['The hosts.', 'All hosts.', false],
  ['sample', 'other', false],
  ['weekly', 'daily', false],
] as const)('replacing %j with %j changes the key: %s', ([from, to, changes]) => {
  expect(Object.values(files).join()).toContain(from);
  expect(makeKey((text) => text.replaceAll(from, to)) !== makeKey()).toBe(changes);
});

test('tags count if one step reads them', () => {
  const tagged = (tag: string) =>
    makeKey((text) => text.replace('started', '$RUNBOOK_TAGS').replace('weekly', tag));
  expect(tagged('weekly')).not.toBe(tagged('daily'));
});

test('values count, whatever their names and their order are', () => {
  const key = (parameters: Record<string, string>) => verdictKey({ ...plan(), parameters }, none);
  expect(key({ A: '1', B: '2', C: '3' })).toBe(key({ C: '3', A: '1', B: '2' }));
  expect(key({ title: '1' })).not.toBe(key({ title: '2' }));
});

test('the surroundings count', () => {
  const all: Surroundings[] = [none, { ...none, fixed: [1] }, { ...none, variables: [['A', '1']] }];
  expect(new Set(all.map((each) => verdictKey(plan(), each))).size).toBe(3);
});

test('a live run has no key', () => {
  expect(verdictKey(plan({ isLive: true }), none)).toBeUndefined();
  expect(
    verdictKey({ ...plan(), target: { name: 'a', prefix: [], env: {} } }, none),
  ).toBeUndefined();
});

test('no key is made from a secret that has a value', () => {
  const key = (secret: string, value?: string) =>
    verdictKey(plan({ secrets: [secret] }), { ...none, variables: [['TOKEN', value]] });
  expect([key('HOSTS'), key('TOKEN', 'hunter2')]).toEqual([undefined, undefined]);
  expect(key('TOKEN')).toMatch(/^[\da-f]{64}$/);
});

test('a report has a route only by its rows, and another one if the plan has lost them', () => {
  const report = (id: string, row?: object) =>
    ({ steps: [{ file: 'page', id, row }] }) as unknown as RunbookReport;
  const { route: _, ...straight } = plan();
  const followed = routeKey(plan(), report('ask', { index: 0 }));
  expect(routeKey(plan(), report('first'))).toBeUndefined();
  expect(routeKey(plan(), report('gone', { index: 0 }))).not.toBe(followed);
  expect(routeKey(straight, report('ask', { index: 0 }))).not.toBe(followed);
});
