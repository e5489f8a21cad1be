// The steps that a policy must allow before a remedy begins.
import { expect, test } from 'vitest';
import { listStepsAhead } from '../../../../runner/plan/walk/steps-ahead.ts';
import { change, look, page, tab, table, undo, walkPages } from './walk-pages.ts';

const decide = (bad: string, otherwise: string, more = '') =>
  look('inner', more) + table(`\`bad\` | ${bad}`, `nothing | ${otherwise}`);
const later = `### Later\n\n${change('later')}`;
const leaves = decide('Stop', 'Continue with [q](q.md)');

test.each([
  ['a row continues', decide('Stop', 'Continue'), 'inner later'],
  ['no row continues', leaves, 'inner linked'],
  ['a row jumps', decide('Stop', 'Continue with [it](#later)'), 'inner later'],
  [
    'an earlier row jumps past the table',
    decide('Continue with [it](#later)', 'Continue').replaceAll('inner', 'early') + leaves,
    'early inner later linked',
  ],
  [
    'only a row below the table jumps',
    leaves + decide('Continue with [it](#later)', 'Continue').replaceAll('inner', 'below'),
    'inner linked',
  ],
  ['the table is skipped', decide('Stop', 'Stop', 'skip=no'), 'later'],
  ['its loop may be empty', decide('Stop', 'Stop', 'each=NODE'), 'inner later'],
  ['it is in the chosen tab', tab('a') + leaves + tab('b') + look('b'), 'inner linked'],
  [
    'its loop in a tab may be empty',
    tab('a') + decide('Stop', 'Stop', 'each=NODE') + tab('b') + look('b', 'each=NODE'),
    'inner later',
  ],
  [
    'a row undoes and tries another remedy',
    decide('Undo, then [fix](q.md)', 'Stop'),
    'inner linked undo-first',
  ],
])('what lies ahead of a table if %s', (_, middle, ahead) => {
  const body = `${look('ask')}${table('`bad` | [Fix](#fix)', 'nothing | Continue')}## Fix\n\n${change('first')}${undo('back')}${middle}${later}`;
  const { program, visits } = walkPages(
    [page(body, { ON: 'choices: [a, b], default: a' }), change('linked')],
    { prints: { ask: ['bad', ''] }, shell: { NODES: '' } },
  );
  const steps = listStepsAhead(program, visits[1]?.state as never, { ON: 'a', NODES: '' });
  expect(steps.map(({ step }) => step.id).join(' ')).toBe(ahead);
});
