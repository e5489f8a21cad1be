import { expect, test } from 'vitest';
import { mapState } from '../../../../runner/plan/walk/map-values.ts';
import type { WalkState } from '../../../../runner/plan/walk/state.ts';
import { change, look, loop, page, skipped, table, undo, walkPages } from './walk-pages.ts';

const recheck = { kind: 'recheck' } as const;
const caller = (then = '[Fix](q.md)', step = look) =>
  page(
    step('ask $NODE') +
      table(`\`bad <WHY word>\` | ${then}`, 'nothing | Continue') +
      look('end $NODE'),
    { NODE: 'default: own' },
  );
const linked = loop() + look('see') + change('fix $NODE $WHY');
const shell = { NODES: 'a b' };

test.each([
  ['the same finding continues where it was', 'bad x', 'fix b x, ask own, '],
  ['a skipped diagnosis does too', skipped, 'fix b x, ask own, '],
  [
    'the user can go back into it',
    { kind: 'result', outcome: 'pass', row: 1, request: 'reenter' },
    'fix b x, ask own, ',
  ],
  ['another finding begins at the top', 'bad y', 'see, fix a y, see, fix b y, ask own, '],
  ['no finding drops it', '', ''],
] as const)('after an interrupted remedy, %s', (_, second, rest) => {
  const { ran } = walkPages([caller(), linked], {
    shell,
    prints: { ask: ['bad x', second, ''], fix: ['', recheck, ''] },
  });
  expect(ran).toBe(
    `ask own, see, fix a x, see, ${second === skipped ? '' : 'ask own, '}${rest}end own`,
  );
});

test.each([
  ['before its first change', look, [recheck, ''], 2],
  ['not after it', look, ['', recheck, ''], 1],
  ['never by a change', change, [recheck, ''], 1],
  [
    'nor by a step without a class',
    (code: string) => look(code).replace('risk=read-only', ''),
    [recheck, ''],
    1,
  ],
] as const)('a page that a run continues with is checked again %s', (_, step, fix, asked) => {
  const { ran } = walkPages([caller('Continue with [it](q.md)', step), linked], {
    shell,
    prints: { ask: ['bad x'], fix },
  });
  expect([ran.match(/ask/g)?.length, ran.match(/fix \w/g)]).toEqual([asked, ['fix a', 'fix b']]);
});

test('a Setup that was interrupted runs again for another finding', () => {
  const other = `${change('fix')}## Setup\n\n${look('open')}${look('ready')}`;
  const run = (step: string) =>
    walkPages([caller(), other], {
      prints: { ask: ['bad x', 'bad y', ''], [step]: [recheck, ''] },
    }).ran.match(/open/g)?.length;
  expect([run('ready'), run('fix')]).toEqual([2, 1]);
});

test('every value that a state may give back to a variable can be replaced', () => {
  const other = page(`${linked}${undo('back')}## Setup\n\n${look('open DIR=v-dir')}`, {
    ZONE: 'label: zone',
  });
  const script = {
    shell: { NODES: 'v-a v-b' },
    given: { NODE: 'v-own' },
    labels: { zone: 'v-zone' },
    offersUndo: true,
  };
  const { visits } = walkPages([caller(), other], {
    ...script,
    prints: { ask: ['bad v-why'], fix: ['', recheck, ''] },
  });
  const swap = (state: WalkState, from: string, to: string) => {
    const map = (_: string, value: string) => value.replaceAll(from, to);
    return mapState(state, map);
  };
  expect([
    visits.some(({ state }) => state.undo),
    visits.some(({ state }) => state.suspended),
  ]).toEqual([true, true]);
  for (const { state } of visits) {
    const { changes, ...swapped } = swap(state, 'v-', 'w-');
    const text = JSON.stringify(swapped, (key, value) => (key === 'items' ? [] : value));
    expect(text).not.toContain('v-');
    expect(swap(swap(state, 'v-', 'w-'), 'w-', 'v-')).toEqual(state);
  }
});
