import { expect, test } from 'vitest';
import { change, look, loop, page, table, walkPages } from './walk-pages.ts';

const ask = (name: string, link = 'q.md') =>
  look(name) + table(`\`bad <NODE word>\`, \`bad\` | [Fix](${link})`, 'nothing | Continue');
const prints = { ask: ['bad', ''], again: ['bad', ''] };
const capture = (step: string, name: string) =>
  `${look(step)}\`\`\`text expect\n<${name} word>\n\`\`\`\n\n`;
const fix = (keys: string) => page(change('fix $NODE'), { NODE: keys });

test('a linked page replaces no value of its caller, and leaves its other results', () => {
  const caller = page(
    look('mine && WORK=1') + ask('ask') + change('wipe $NODE $WORK $FOUND $SIZE'),
    {
      NODE: 'default: a',
    },
  );
  const linked = page(capture('node', 'NODE') + look('own && WORK=2 && FOUND=$NODE'), {
    SIZE: 'default: big',
  });
  expect(walkPages([caller, linked], { prints: { ...prints, node: ['c'] } }).ran).toMatch(
    /, wipe a 1 c ∅$/,
  );
});

test('a result is replaced by the next call, unless the caller has set it since', () => {
  const run = (between: string) =>
    walkPages([ask('ask') + between + ask('again'), capture('find', 'FOUND')], {
      prints: { ...prints, find: ['x', 'y'] },
    }).shell['FOUND'];
  expect([run(''), run(look('set && FOUND=mine'))]).toEqual(['y', 'mine']);
});

test('a default neither reaches the next page, nor replaces a variable of the environment', () => {
  const pages = [
    ask('ask') + ask('again', 'r.md') + look('end $NODE'),
    fix('default: q'),
    fix('default: r'),
  ];
  expect(walkPages(pages, { prints, shell: { NODE: 'env' } }).ran).toBe(
    'ask, fix q, ask, again, fix r, again, end env',
  );
});

const labelled = fix('default: usual, label: node');
test.each([
  ['the label', ask('ask'), { labels: { node: 'hit' } }, 'hit'],
  ['the default without the label', ask('ask'), { labels: { other: 'hit' } }, 'usual'],
  [
    'a capture',
    ask('ask'),
    { labels: { node: 'hit' }, prints: { ask: ['bad found', ''] } },
    'found',
  ],
  ['an assignment', look('set && NODE=set') + ask('ask'), {}, 'set'],
  ['the element', loop() + ask('ask'), { shell: { NODES: 'x' } }, 'x'],
  [
    'what the caller gave',
    ask('ask'),
    { disputedLabels: ['node'], given: { NODE: 'given' } },
    'given',
  ],
  [
    'a default that the label confirms',
    page(ask('ask'), { NODE: 'default: hit' }),
    { labels: { node: 'hit' } },
    'hit',
  ],
])('a parameter of a linked page takes %s', (_, caller, script, value) => {
  expect(walkPages([caller, labelled], { prints, ...script }).ran).toContain(`fix ${value},`);
});

test('a page hands on what it has from its default or the alert', () => {
  const run = (keys: string, labels: Record<string, string>) =>
    walkPages([ask('ask'), page(ask('again', 'r.md'), { NODE: keys }), labelled], {
      prints,
      labels,
    });
  expect(run('default: middle', {}).ran).toContain('fix middle');
  expect(run('label: host', { host: 'h', node: 'n' }).ran).toContain('fix h');
  expect(run('default: middle', { node: 'n' }).halts[0]).toContain(
    '`NODE` has its default, `middle`',
  );
});

const withDefault = page(ask('ask'), { NODE: 'default: a' });
test.each([
  [
    withDefault,
    labelled,
    { labels: { node: 'b' } },
    'which is `b`; choose with `--param NODE=VALUE`',
  ],
  [withDefault, labelled, { disputedLabels: ['node'] }, 'The alerts differ in the label `node`'],
  [ask('ask'), labelled, { disputedLabels: ['node'] }, 'The alerts differ in the label `node`'],
  [ask('ask'), fix('label: node'), {}, '`q.md` needs a value for `NODE`'],
  [
    ask('ask'),
    fix('label: node, choices: [a, b]'),
    { labels: { node: 'c' } },
    '(a parameter of `q.md`)',
  ],
])('a linked page is not begun on a guess (%#)', (caller, linked, script, reason) => {
  const { ran, halts } = walkPages([caller, linked], { prints, ...script });
  expect([ran, halts[0]?.slice(0, 11), halts]).toEqual([
    'ask',
    'fail at ask',
    [expect.stringContaining(reason)],
  ]);
});

test.each([
  [
    'open && DIR=$NODE',
    'close $DIR $HOME',
    'open && DIR=a, fix a, fix a, open && DIR=b, fix b',
    [
      { NODE: 'a', DIR: 'a' },
      { NODE: 'b', DIR: 'b' },
    ],
  ],
  [
    'open && DIR=one',
    'close $DIR',
    'open && DIR=one, fix one, fix one, fix one',
    [{ NODE: 'b', DIR: 'one' }],
  ],
  [
    'open && DIR=one',
    'close $NODE',
    'open && DIR=one, fix one, fix one, fix one',
    [
      { NODE: 'a', DIR: 'one' },
      { NODE: 'b', DIR: 'one' },
    ],
  ],
])(
  'Setup `%s` and Teardown `%s` run once for each value that they use',
  (setup, teardown, expected, uses) => {
    const linked = page(
      `${change('fix $DIR')}## Setup\n\n${look(setup)}## Teardown\n\n${look(teardown)}`,
      { NODE: '' },
    );
    const { ran, state, shell } = walkPages([loop() + ask('ask'), linked], {
      shell: { NODES: 'a b', DIR: 'mine', HOME: '/' },
      prints: { ask: ['bad', 'bad', '', 'bad', ''] },
    });
    expect([
      ran.replaceAll(/^ask, |, ask/g, ''),
      state.pageUses.map(({ values }) => values),
      shell['DIR'],
    ]).toEqual([expected, uses, 'mine']);
  },
);

test('Setup runs again for another element also if the page does not declare it', () => {
  const { ran } = walkPages(
    [loop() + ask('ask'), `${change('fix $DIR')}## Setup\n\n${look('open && DIR=$NODE')}`],
    { shell: { NODES: 'a b' }, prints: { ask: ['bad', '', 'bad', ''] } },
  );
  expect(ran.match(/fix \w/g)).toEqual(['fix a', 'fix b']);
});

test('each linked page has its own Setup, which its remedies do not repeat', () => {
  const linked = (name: string) =>
    `${ask(name, '#fix')}## Fix\n\n${change('fix')}## Setup\n\n${look(`open ${name}`)}`;
  const { ran, state } = walkPages([ask('ask') + ask('again', 'r.md'), linked('q'), linked('r')], {
    prints: { ...prints, q: ['bad', ''] },
  });
  expect([ran, state.pageUses.map(({ file }) => file)]).toEqual([
    'ask, open q, q, fix, q, ask, again, open r, r, again',
    ['q.md', 'r.md'],
  ]);
});

test('pages that lead in a circle fail', () => {
  expect(
    walkPages([ask('ask'), ask('back', 'p.md')], { prints: { ask: ['bad'], back: ['bad'] } }),
  ).toMatchObject({
    ran: 'ask, back, ask',
    halts: ['fail at ask: The pages lead in a circle: “Page” is reached again before it has ended'],
    state: { pageUses: [] },
  });
});

test('the caller gets its value back however often the linked page has replaced it', () => {
  const pages = [
    page(ask('ask'), { NODE: 'default: a' }),
    look('one && NODE=b') + look('two && NODE=c'),
  ];
  expect(walkPages(pages, { prints }).shell['NODE']).toBe('a');
});
