import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { applyPatch, createPatch } from '../../../runner/present/patch.ts';
import { fitsProgram, mapState } from '../../../runner/walk/saved-state.ts';
import type { WalkState } from '../../../runner/walk/state.ts';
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

test('every value of a state can be withheld, and put back', () => {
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
    return mapState(state, map, map);
  };
  expect([
    visits.some(({ state }) => state.undo),
    visits.some(({ state }) => state.suspended),
  ]).toEqual([true, true]);
  for (const { state } of visits) {
    expect(JSON.stringify(swap(state, 'v-', 'w-'))).not.toContain('v-');
    expect(swap(swap(state, 'v-', 'w-'), 'w-', 'v-')).toEqual({ ...state, changes: [] });
  }
});

test.each([
  ['its text has changed', [caller(), `Note.\n\n${look('new')}${linked}`], true],
  ['its step is gone', [caller(), loop() + look('see')], false],
  ['its loop is gone', [caller(), look('see') + change('fix')], false],
  ['its loop begins elsewhere', [caller(), loop() + change('fix')], false],
  [
    'its step has another loop',
    [caller(), loop() + look('see') + change('fix', 'each=PORT')],
    false,
  ],
  ['its row is gone', [caller('[Other](q.md)'), linked], false],
  ['its page is gone', [caller('[Fix](r.md)'), linked, linked], false],
])('whether a state fits after %s', (_, edited, fits) => {
  const { visits, program } = walkPages([caller(), linked], {
    shell,
    prints: { ask: ['bad x', ''], fix: [recheck, ''] },
  });
  for (const { state } of visits.slice(2, 4)) {
    expect(fitsProgram(walkPages(edited).program, state)).toBe(fits);
    expect(
      fitsProgram(
        program,
        mapState(
          state,
          (__, value) => value,
          () => null,
        ),
      ),
    ).toBe(false);
  }
});

test('a patch turns one JSON value into any other', async () => {
  const { value } = fc.letrec((tie) => ({
    value: fc.oneof(
      { maxDepth: 3 },
      fc.constantFrom(null, 1, 'a'),
      fc.array(tie('value'), { maxLength: 3 }),
      fc.dictionary(fc.constantFrom('a', '0'), tie('value')),
    ),
  }));
  await fc.assert(
    fc.property(value, value, (before, after) => {
      expect(applyPatch(before, JSON.parse(JSON.stringify(createPatch(before, after))))).toEqual(
        after,
      );
    }),
  );
});
