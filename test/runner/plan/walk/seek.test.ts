// A reader answers another step than the next one.
import { expect, test } from 'vitest';
import { advanceWalk } from '../../../../runner/plan/walk/machine.ts';
import { change, look, loop, page, tab, table, undo, walkPages } from './walk-pages.ts';

const seek = (step: string, course = 'p.md') =>
  ({ kind: 'seek', to: { file: course.slice(0, 4), step, course } }) as const;
const ask = (name: string, then = '[Fix](#fix)') =>
  look(name) + table(`\`bad\` | ${then}`, 'nothing | Continue');
const fix = `## Fix\n\n${change('stop')}${change('start')}`;
const end = `## End\n\n${look('end $NODE')}`;
const shell = { NODES: 'a b', DISKS: 'x y' };
const looped = look('begin') + loop() + look('one $NODE') + look('two $NODE') + end;

test.each([
  ['past a loop', { begin: [seek('end')] }, 'end ∅'],
  ['into a loop', { begin: [seek('two')] }, 'two a, one b, two b, end ∅'],
  ['within a turn', { one: ['', seek('two')] }, 'begin, one a, two a, two b, end ∅'],
  ['out of a loop', { two: [seek('end')] }, 'begin, one a, end ∅'],
])('the walk follows a reader %s', (_, prints, ran) => {
  expect(walkPages([looped], { shell, prints })).toMatchObject({ ran, halts: [] });
});

test('an inner loop begins in the current turn of the outer one', () => {
  const body = loop() + look('one') + look('two $NODE$DISK', 'each=DISK');
  expect(walkPages([body], { shell, prints: { one: ['', seek('two')] } }).ran).toBe(
    'one, two ax, two ay, two bx, two by',
  );
});

test.each([
  [{ NODES: '', DISKS: 'x' }, 'fail at two: `NODES` is empty'],
  [{ NODES: 'a', DISKS: '' }, 'fail at two: `DISKS` is empty'],
  [{ DISKS: 'x' }, '`NODES` has no value'],
])('a step in a loop over %j does not run', (lists, halt) => {
  const body = look('begin') + loop() + look('one') + look('two', 'each=DISK');
  expect(walkPages([body], { shell: lists, prints: { begin: [seek('two')] } })).toMatchObject({
    ran: '',
    halts: [expect.stringContaining(halt)],
  });
});

const tabs = page(look('begin') + tab('a') + ask('on-a $ON') + tab('b') + ask('on-b $ON') + fix, {
  ON: 'choices: [a, b], default: a',
});

test('a step in another tab chooses that tab', () => {
  expect(walkPages([tabs], { prints: { begin: [seek('on-b')] } }).ran).toBe('on-b b');
});

test.each(['a', 'b'])('a remedy returns to the diagnosis in the chosen tab, %s', (ON) => {
  const prints = { begin: [seek('start', 'p.md#fix')] };
  expect(walkPages([tabs], { prints, given: { ON } }).ran).toBe(`start, on-${ON} ${ON}`);
});

const toFix = seek('start', 'p.md#fix');
test.each([
  ['the first step that leads to it', { other: [toFix] }, 'start, first, second'],
  ['the current step if that leads to it', { second: [toFix, ''] }, 'other, first, start, second'],
  [
    'its own caller from another remedy',
    { other: ['bad'], wipe: [toFix] },
    'other, start, first, second',
  ],
  [
    'the step that has called it',
    { second: ['bad', ''], stop: [toFix] },
    'other, first, second, start, second',
  ],
])('a remedy returns to %s', (_, prints, ran) => {
  const body = `${ask('other', '[Wipe](#wipe)')}${ask('first')}${ask('second')}${fix}## Wipe\n\n${change('wipe')}`;
  expect(walkPages([body], { prints }).ran).toBe(ran);
});

test('leaving a remedy ends its loop, and the diagnosis remembers what it found', () => {
  const body = `${ask('ask $NODE')}## Fix\n\n${change('stop', 'each=NODE')}`;
  const prints = { ask: ['bad', ''], stop: [seek('ask')] };
  const { ran, visits } = walkPages([body], { shell, prints });
  expect(ran).toBe('ask ∅, ask ∅');
  expect(visits.at(-1)?.state.stack).toMatchObject([{ findings: [{ at: 0 }] }]);
});

test('a step of another page is not taken for its namesake', () => {
  const pages = [ask('ask', '[Fix](q.md)') + look('same p'), look('same q')];
  expect(walkPages(pages, { prints: { ask: [seek('same', 'q.md'), ''] } }).ran).toBe(
    'same q, ask, same p',
  );
});

// No row has these as its remedy.
const last = `## Last\n\n${ask('last $NODE', 'Continue with [q](q.md)')}`;
const away = { here: [seek('there', 'q.md'), ''] };
const diagnosis = ask('here', 'Stop');

test.each([
  ['a diagnosis', diagnosis, 'there, here, last ∅'],
  ['a diagnosis in a tab', tab('a') + diagnosis + tab('b') + look('b'), 'there, here, last ∅'],
  ['a step without a table', look('here'), 'there'],
  ['a change', diagnosis.replace('read-only', 'mutating'), 'there'],
  ['a loop', loop() + diagnosis, 'there'],
])('after a detour from %s, only a diagnosis is repeated', (_, body, ran) => {
  const pages = [page(body + last, { ON: 'choices: [a, b], default: a' }), look('there')];
  expect(walkPages(pages, { shell, prints: away })).toMatchObject({ ran, halts: [] });
});

test('a rollback does not lead back to the page', () => {
  const body = `${ask('here', 'Continue with [it](#rollback)')}## Rollback\n\n${change('back')}`;
  const prints = { here: [seek('back', 'p.md#rollback'), ''] };
  expect(walkPages([body], { prints }).ran).toBe('back');
});

const keys = 'label: node, default: usual';
test.each([
  [keys, { shell: { NODE: 'own' } }, 'own', {}],
  [keys, { labels: { node: 'hit' } }, 'hit', { NODE: 'label' }],
  [keys, {}, 'usual', { NODE: 'default' }],
  ['', {}, '∅', {}],
])(
  'on a detour, a parameter with %j and %j is %s until the return',
  (has, script, value, bound) => {
    const pages = [diagnosis + last, page(look('there $NODE'), { NODE: has })];
    const { ran, visits } = walkPages(pages, { prints: away, ...script });
    expect(ran).toBe(`there ${value}, here, last ${value === 'own' ? value : '∅'}`);
    expect(visits[1]?.state.stack[1]?.bound).toEqual(bound);
  },
);

test('leaving an undo brings the current values back', () => {
  const body = `${change('set NODE=old')}${undo('back $NODE')}${ask('ask NODE=new', 'Undo')}${end}`;
  const prints = { ask: ['bad'], 'undo-set': [seek('end')] };
  expect(walkPages([body], { prints }).ran).toBe('set NODE=old, ask NODE=new, end new');
});

test('a walk that has ended begins again at the chosen step', () => {
  const { program, state } = walkPages([look('one') + look('two')]);
  expect(advanceWalk(program, state, seek('two'), {})).toMatchObject({
    state: { stack: [{ kind: 'main', step: 'two', isLinked: false }] },
  });
});
