import { expect, test } from 'vitest';
import { Program } from '../../../../runner/plan/walk/program.ts';
import { createWalkState } from '../../../../runner/plan/walk/state.ts';
import { listStepsAhead } from '../../../../runner/plan/walk/steps-ahead.ts';
import {
  change,
  fails,
  look,
  loop,
  page,
  skipped,
  table,
  undo,
  walkPages,
  walkProgram,
} from './walk-pages.ts';

const set = (name: string, more = '') =>
  change(`${name} && OLD=${name}$NODE`, more) + undo('back $OLD $HOME');
const check = (then: string) => look('check') + table(`\`bad\` | ${then}`, 'nothing | Continue');
const diagnose = (fix: string) =>
  `${set('early')}${look('ask')}${table('`slow` | [Fix](#fix)', '`full` | [Fix](#fix)', '`worse` | Undo and stop', '`odd` | Stop', 'nothing | Continue')}## Fix\n\n${fix}`;
const shell = { NODE: '', NODES: 'a b', HOME: '/' };
const backs = (ran: string) => ran.match(/(?<=back )\w+/g)?.join(' ') ?? '';

test('a row undoes the changes in reverse order, each with its own values', () => {
  const { ran, visits, program, state } = walkPages(
    [
      page(set('one', 'each=NODE') + set('two') + check('Undo, then continue') + look('end $OLD'), {
        SIZE: 'default: a',
      }),
    ],
    { shell, prints: { check: ['bad'] } },
  );
  expect([ran.split('check, ')[1], state.changes]).toEqual([
    'back two /, back oneb /, back onea /, end two',
    [],
  ]);
  expect(visits[0]?.undoNames).toEqual(['PWD', 'OLD', 'HOME', 'NODE', 'SIZE']);
  expect(visits[5]).toMatchObject({
    elements: { NODE: 'b' },
    isRouted: true,
    required: ['OLD'],
    undoNames: [],
    undoes: { cause: 'row' },
    procedure: { title: 'Undo one', steps: [{ id: 'undo-one' }] },
  });
  expect(listStepsAhead(program, visits[5]?.state as never, {})).toMatchObject([
    { step: { id: 'undo-one' }, isNested: false },
  ]);
});

test.each([
  [
    'in a loop, this turn',
    loop() + set('one') + check('Undo'),
    { check: ['', 'bad'] },
    'oneb',
    ['escalation at check: Undo'],
  ],
  [
    'in a remedy, that remedy',
    diagnose(set('fix') + check('Undo')),
    { ask: ['slow', ''], check: ['bad'] },
    'fix',
    [],
  ],
  [
    'in a remedy without a change, nothing',
    diagnose(check('Undo')),
    { ask: ['slow', ''], check: ['bad'] },
    '',
    [],
  ],
  [
    'after remedies, the last one',
    diagnose(set('fix')),
    { ask: ['slow', 'full', 'worse'] },
    'fix',
    ['escalation at ask: Undo and stop'],
  ],
  [
    'no change that was skipped',
    set('one') + set('two') + check('Undo and continue'),
    { two: [skipped], check: ['bad'] },
    'one',
    [],
  ],
  [
    'past a change that needs no undo',
    set('one') + change('start', 'undo="unneeded: it ran"') + check('Undo and continue'),
    { check: ['bad'] },
    'one',
    [],
  ],
  [
    'nothing above a change without an undo',
    set('one') + change('wipe') + set('two') + check('Undo and continue'),
    { check: ['bad'] },
    'two',
    ['escalation at check: `wipe` cannot be undone: the page does not say how'],
  ],
  [
    'nothing above an impossible one',
    set('one') +
      change('wipe', 'undo="impossible: it is gone"').replace('mutating', 'destructive') +
      check('Undo and continue'),
    { check: ['bad'] },
    '',
    ['escalation at check: `wipe` cannot be undone: it is gone'],
  ],
  [
    'nothing after an undo that fails',
    set('one') + set('two') + check('Undo and stop'),
    { check: ['bad'], 'undo-two': [fails] },
    'two',
    [],
  ],
])('`Undo` means: %s', (_, body, prints, undone, expected) => {
  const { ran, halts } = walkPages([body], { shell, prints });
  expect([backs(ran), halts]).toEqual([undone, expected]);
});

const request = { kind: 'result', outcome: 'fail', request: 'undo' } as const;
test.each([
  [
    'the same finding',
    { ask: ['slow'] },
    'fix',
    ['fail at ask: “Fix” did not help, and was undone'],
  ],
  ['a Stop', { ask: ['slow', 'odd'] }, 'fix', ['escalation at ask: Stop']],
  ['a Stop before any remedy', { ask: ['odd'] }, '', ['escalation at ask: Stop']],
  ['another finding', { ask: ['slow', 'full', ''] }, '', []],
  ['a declined offer', { ask: ['slow', 'slow', ''], 'undo-fix': [skipped] }, '', []],
  [
    'a request',
    { ask: ['slow', request] },
    'fix',
    ['escalation at ask: Changes were undone on request'],
  ],
  [
    'a withdrawn request',
    { ask: ['slow'], wait: [request], 'undo-fix': [skipped] },
    '',
    ['escalation at wait: The undo was requested, and then not done'],
  ],
])('in a led run, %s undoes what it should', (_, prints, undone, expected) => {
  const { ran, halts } = walkPages(
    [diagnose(set('fix') + change('start', 'undo="unneeded: it ran"') + look('wait'))],
    { shell, prints, offersUndo: true },
  );
  expect([backs(ran), halts]).toEqual([undone, expected]);
});

test('nothing is undone unasked in an unattended run, or offered where it cannot be done', () => {
  const script = { shell, prints: { ask: ['slow', 'slow', ''] } };
  expect(backs(walkPages([diagnose(set('fix'))], script).ran)).toBe('');
  expect(
    walkPages([diagnose(set('fix') + change('wipe'))], { ...script, offersUndo: true }),
  ).toMatchObject({ halts: [], state: { changes: { length: 5 } } });
});

test('the changes of an earlier run are undone after Setup, past those without an undo', () => {
  const { program, state } = walkPages([set('one', 'each=NODE') + change('wipe') + set('two')], {
    shell,
  });
  const { steps } = program.source;
  const undoing = new Program({ ...program.source, steps: steps.slice(2), undoneSteps: steps });
  const { ran, halts, visits } = walkProgram(
    undoing,
    createWalkState('two', { earlier: state.changes }),
  );
  expect([ran, halts]).toEqual(['two && OLD=two∅, back two /, back oneb /, back onea /', []]);
  expect([visits[0]?.state.clock, listStepsAhead(undoing, visits[1]?.state as never, {})]).toEqual([
    4,
    [],
  ]);
});

test('a remedy without a change offers no undo of the changes before it', () => {
  const { ran } = walkPages([diagnose(look('wait'))], {
    shell,
    prints: { ask: ['slow'] },
    offersUndo: true,
  });
  expect(backs(ran)).toBe('');
});

test('a change whose undo was skipped can still be undone', () => {
  const { state } = walkPages([set('one') + check('Undo')], {
    shell,
    prints: { check: ['bad'], 'undo-one': [skipped] },
  });
  expect(state.changes).toMatchObject([{ step: 'one' }]);
});

test('a row can undo, and then try a remedy', () => {
  const body = `${set('one')}${check('Undo, then [fix](#fix)')}## Fix\n\n${change('fix')}`;
  expect(walkPages([body], { shell, prints: { check: ['bad', ''] } }).ran).toMatch(
    /back one \/, fix, check$/,
  );
});

const withFallback = [
  `${look('ask')}${table('`full` | [Free](#free)', '`slow` | [Fix](#fix)', 'still the same | Undo and continue with [q](q.md)', 'nothing | Continue')}## Free\n\n${set('free')}## Fix\n\n${set('fix')}`,
  look('general'),
];

test.for([
  [false, 'fix fix'],
  [true, 'fix'],
] as const)(
  'a remedy in vain is undone, and the one that helped stays (guided: %s)',
  ([offersUndo, undone]) => {
    const { ran, halts } = walkPages(withFallback, {
      shell,
      offersUndo,
      prints: { ask: ['full', 'slow'] },
    });
    expect([backs(ran), ran.split(', ').at(-1), halts]).toEqual([undone, 'general', []]);
  },
);

test('a remedy that helps at its second try does not lead to `still the same`', () => {
  const { ran } = walkPages(withFallback, { shell, prints: { ask: ['slow', 'slow', ''] } });
  expect(ran).toBe('ask, fix && OLD=fix, ask, fix && OLD=fix, ask');
});

test('the policy for a remedy does not depend on the page that follows its undo', () => {
  const { program, visits } = walkPages(
    [diagnose(set('fix') + check('Undo and continue with [q](q.md)')), change('general')],
    { shell, prints: { ask: ['slow', ''] } },
  );
  const state = visits.find(({ step }) => step.id === 'fix')?.state;
  expect(listStepsAhead(program, state as never, {}).map(({ step }) => step.id)).toEqual([
    'check',
    'undo-fix',
  ]);
});
