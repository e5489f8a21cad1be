import { expect, test } from 'vitest';
import { listStepsAhead } from '../../../../runner/plan/walk/steps-ahead.ts';
import { change, fails, look, page, planPages, table, undo, walkPages } from './walk-pages.ts';

const ask = (then: string, name = 'ask') =>
  look(name) + table(`\`bad\` | ${then}`, 'nothing | Continue');
const verify = `## Verification\n\n${look('verify')}`;
const prints = { ask: ['bad', ''], inner: ['bad', ''] };
const linked = `${look('top')}### Part\n\n${look('part')}## Rollback\n\n${change('back')}`;

test.each([
  ['Continue', 'ask, next, verify', ''],
  ['[Verification](#verification)', 'ask, verify', ''],
  ['Continue with [it](#notes)', 'ask, verify', ''],
  ['Continue with [it](#escalate)', 'ask', ''],
  ['Done', 'ask', ''],
  ['[Fix](q.md)', 'ask, top, part, ask, next, verify', ''],
  ['[Fix](q.md#part)', 'ask, part, ask, next, verify', ''],
  ['Continue with [it](q.md)', 'ask, top, part', ''],
  ['Continue with [it](#rollback)', 'ask, revert', ''],
  ['Stop', 'ask', 'escalation at ask: Stop'],
  ['Stop: [collect](q.md#part)', 'ask, part', 'escalation at ask: Stop: collect'],
  ['[Escalate](#escalate)', 'ask', 'escalation at ask: Escalate'],
  ['[Gone](q.md#gone)', 'ask', 'escalation at ask: Gone'],
  ['[Gone](gone.md)', 'ask', 'escalation at ask: Gone'],
])('a row that says %s runs: %s', (then, expected, halt) => {
  const body = `${ask(then)}${look('next')}## Notes\n\n## Other\n\n<!-- aside -->\n\n${look('aside')}${verify}## Rollback\n\n${change('revert')}## Escalate\n`;
  const { ran, halts, passed } = walkPages([body, linked], { prints });
  expect([ran, halts.join(), passed]).toEqual([expected, halt, halt ? ['next', 'verify'] : []]);
});

test.each([
  ['[Fix](#fix)', 'Return', 'ask, inner, ask, next, verify', []],
  ['[Fix](#fix)', '[Verification](#verification)', 'ask, inner, verify', ['p.md next']],
  ['[Fix](#fix)', 'Continue with [it](#rest)', 'ask, inner, rest, ask, next, verify', []],
  ['[Fix](#fix)', 'Continue with [it](q.md#part)', 'ask, inner, part', ['p.md next,verify']],
  ['Stop: [Fix](#fix)', '[Verification](#verification)', 'ask, inner', ['p.md rest']],
])('after %s, a row that says %s runs: %s', (outer, inner, expected, omitted) => {
  const body = `${ask(outer)}${look('next')}## Fix\n\n${ask(inner, 'inner')}### Rest\n\n${change('rest')}${verify}`;
  const { ran, leftOut } = walkPages([body, linked], { prints });
  expect([ran, leftOut.map((line) => line.split(':')[0])]).toEqual([expected, omitted]);
});

test('a jump ends a borrowed section, and never lands on a step of the caller with the same name', () => {
  const other = `### Part\n\n${ask('[Verification](#verification)', 'inner')}${verify}`;
  expect(walkPages([ask('[Fix](q.md#part)') + look('next') + verify, other], { prints }).ran).toBe(
    'ask, inner, ask, next, verify',
  );
});

const remedy = `${look('ask')}${table('`full <DISK word> <integer>` | [Fix](#fix)', '`slow` | [Fix](#fix)', 'nothing | Continue')}## Fix\n\n${change('fix')}${verify}`;
test.each([
  [
    ['full a 1', 'full a 2'],
    2,
    'after 2 tries of “Fix”, `ask` still reports `full <DISK word> <integer>`',
  ],
  [['slow', 'slow', 'full a 1', 'slow'], 5, 'still reports `slow`'],
  [Array.from({ length: 60 }, (_, disk) => `full ${disk} 1`), 50, 'after 50 remedies'],
])('remedies that do not help come to an end (%#)', (findings, tries, reason) => {
  const { ran, halts } = walkPages([remedy], { prints: { ask: findings } });
  expect([ran.match(/fix/g)?.length, halts]).toEqual([tries, [expect.stringContaining(reason)]]);
});

test('after a remedy that fails, nothing is diagnosed again', () => {
  expect(walkPages([remedy], { prints: { ask: ['slow'], fix: [fails] } })).toMatchObject({
    ran: 'ask, fix',
    passed: ['verify'],
    state: { changes: [] },
  });
});

test('without an answer, `Stop` runs no linked step and states no diagnosis', () => {
  const silent = { kind: 'result', outcome: 'pass', row: 0, noAnswer: 'No answer' } as const;
  expect(
    walkPages([ask('Stop: [collect](q.md)'), linked], { prints: { ask: [silent] } }),
  ).toMatchObject({
    ran: 'ask',
    halts: ['escalation at ask: No answer. The page’s row may not apply: Stop: collect'],
  });
});

test.each([
  [{ rollback: true }, 'revert, inner, force, inner'],
  [{ endsWithRollback: true }, 'ask, revert, inner, force, inner'],
])(
  'a rollback by %j has the steps that a row leads to, and follows its own decisions',
  (options, expected) => {
    const body = `${ask('[Rollback](#rollback)')}## Rollback\n\n${change('revert')}${ask('[Force](#force)', 'inner')}### Force\n\n${change('force')}`;
    expect(walkPages([body], { ...options, prints: { inner: prints.inner } }).ran).toBe(expected);
  },
);

test('a route has the parameters that a section needs, and nothing for a page without decisions', () => {
  const other = page(
    `${look('top $A')}### Part\n\n${change('part $B')}${undo('back $C')}## Setup\n\n${look('open $D')}`,
    { A: '', B: '', C: '', D: '', E: '' },
  );
  const { route } = planPages([
    `${ask('[Fix](q.md#part)')}${ask('[All](q.md)', 'all')}${ask('[Own](#own)', 'own')}## Own\n\n${look('mine')}`,
    other,
  ]);
  const needed = Object.entries(route?.courses ?? {}).map(
    ([key, { title, parameters }]) => `${key} ${title} ${parameters.map(({ name }) => name)}`,
  );
  expect(needed).toEqual(['q.md#part Part B,C,D', 'q.md Page A,B,C,D,E', 'p.md#own Own ']);
  expect([Object.keys(route?.pages ?? {}), planPages([look('one')]).route]).toEqual([
    ['q.md'],
    undefined,
  ]);
});

test('the steps ahead of a procedure are all that it may need, and that a policy judges', () => {
  const tabs = ['a', 'b']
    .map((name) => `### ${name}\n\n<!-- tab: ON=${name} -->\n\n${change(`on-${name}`)}`)
    .join('');
  const rows = table(
    '`a` | [More](q.md)',
    '`b` | [More](q.md)',
    '`c` | Stop: [collect](r.md)',
    '`d` | Undo',
    'nothing | Continue',
  );
  const body = `${ask('[Fix](#fix)')}## Fix\n\n${look('first')}${change('stop')}${undo('start')}${look('inner')}${rows}${change('plug', 'by=hand')}${change('never', 'skip=no')}${verify}`;
  const { visits, program } = walkPages(
    [
      body,
      page(`${tabs}## Setup\n\n${look('open')}`, { ON: 'choices: [a, b]' }),
      change('collect'),
    ],
    { prints },
  );
  const ahead = (at: number, values = {}) =>
    listStepsAhead(program, visits[at]?.state as never, values)
      .map(({ step, isNested }) => (isNested ? `(${step.id})` : step.id))
      .join(' ');
  expect([ahead(0), ahead(2), ahead(2, { ON: 'b' })]).toEqual([
    'verify (first) (stop) (inner) (open) (on-a) (on-b) (undo-stop)',
    'inner (open) (on-a) (on-b) (undo-stop)',
    'inner (open) (on-b) (undo-stop)',
  ]);
  expect(visits[2]).toMatchObject({ isRouted: true, procedure: { title: 'Fix' } });
});
