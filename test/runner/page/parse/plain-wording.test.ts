// What a writer naturally writes is accepted where its meaning is plain, and refused where a run could take it wrongly.
import { expect, test } from 'vitest';
import { allSteps } from '../../../../runner/model/outline.ts';
import { allowsCommands } from '../../../../runner/page/check/taint/origin.ts';
import { codesOf, pageOf, parsePage } from '../check/pages.ts';

const look = ['bash risk=read-only', 'shopctl state'];
const change = ['bash risk=mutating', 'shopctl restart'];
const sample = ['text expect', 'up'];
const listMistakes = (text: string) => codesOf(text, /^parse/);
const readSteps = (text: string) => allSteps(parsePage(text));

function decide(header: string, action: string): string {
  return pageOf([look, `${header}\n| - | - |\n| \`up\` | Continue |\n| \`down\` | ${action} |`]);
}

test.each(['shell', 'Bash', 'SH'])('a block in the language `%s` is a step', (language) => {
  const text = pageOf([[`${language} risk=read-only`, 'uptime']]);
  expect(listMistakes(text)).toEqual([]);
  expect(readSteps(text)).toMatchObject([{ language: 'shell', code: 'uptime' }]);
});

test('a sample belongs to its step across sentences, but not across a heading or another block', () => {
  const text = pageOf([look, 'This is quick.', 'You should see:', sample]);
  expect(listMistakes(text)).toEqual([]);
  expect(readSteps(text)[0]?.expectations).toMatchObject([{ kind: 'exit-code' }, { source: 'up' }]);
  for (const between of ['### Result', ['yaml', 'a: b']])
    expect(listMistakes(pageOf([look, between, 'You should see:', sample]))).toEqual([
      'parse/expectation-without-step',
    ]);
});

test('a block of a client is a step if it has a risk, and an undo without the word `run`', () => {
  const text = pageOf([
    ['mysql risk=mutating', 'STOP REPLICA;'],
    ['mysql undo', 'START REPLICA;'],
  ]);
  expect(listMistakes(text)).toEqual([]);
  expect(readSteps(text)).toMatchObject([{ language: 'mysql', undo: { language: 'mysql' } }]);
});

test.each([
  ['| If you see | Then |', 'Stop'],
  ['| When it returns | What to do |', 'Stop'],
  ['| If it reports | Then |', 'Ask in #shop'],
  ['| If it reports | Then |', 'Call [the owner](https://chat.example/shop)'],
])('below `%s`, the action `%s` hands over', (header, action) => {
  const text = decide(header, action);
  expect(listMistakes(text)).toEqual([]);
  expect(readSteps(text)[0]?.decision?.rows).toMatchObject([
    { action: 'continue' },
    { action: 'stop' },
  ]);
});

test.each(['Ask in #shop, then continue', 'Restart the shop'])(
  'the action `%s` is refused, because a run would not do what it says',
  (action) => {
    expect(listMistakes(decide('| If you see | Then |', action))).toEqual(['parse/decision-row']);
  },
);

test('a table that only explains stays text, although it begins with `If you see`', () => {
  const text = pageOf([look, '| If you see | Then |\n| - | - |\n| a red line | it is slow |']);
  expect(listMistakes(text)).toEqual([]);
  expect(readSteps(text)[0]?.decision).toBeUndefined();
});

test.each([
  ['type: secret', []],
  ['type: secret, pattern: "tok-.+"', []],
  ['type: word', []],
  ['pattern: "db-.+"', ['parse/invalid-value']],
])('a parameter with `%s` and no example has the mistakes %j', (keys, mistakes) => {
  const text = pageOf([look], `  parameters: { VALUE: { description: A value., ${keys} } }`);
  expect(listMistakes(text)).toEqual(mistakes);
});

test.each([
  [{ type: 'secret' }, true],
  [{ type: 'secret', pattern: 'tok-.+' }, true],
  [{ type: 'integer' }, false],
] as const)('without an example, whether %j may hold a command is %s', (form, mayHold) => {
  expect(allowsCommands({ name: 'A', description: 'A.', example: '', ...form })).toBe(mayHold);
});

test.each([
  ['no other change', [look, '## Rollback', change], ['check/only-in-rollback']],
  ['another change', [change, '## Rollback', change], []],
  ['a step that may be one', [['bash', 'shopctl deploy'], '## Rollback', change], []],
  ['another heading', [look, '## Roll back the release', change], []],
])('a change below Rollback on a page with %s', (_, blocks, codes) => {
  expect(codesOf(pageOf(blocks), /rollback/)).toEqual(codes);
});

test.each([
  ['  owner: Shop team', []],
  ['  reviewed: 2026-11-03', []],
  ['', ['check/no-step']],
  ['  owner: Shop team\n  fixture: shop', ['check/no-step']],
])('a page without steps and with %j has the findings %j', (keys, codes) => {
  expect(codesOf(pageOf(['Call the bank.'], keys), /./)).toEqual(codes);
});
