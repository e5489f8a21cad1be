import { expect, test } from 'vitest';
import { splitList } from '../../../../runner/plan/walk/loops.ts';
import { change, fails, look, loop, page, table, walkPages } from './walk-pages.ts';

const shell = { NODES: 'a b c' };
const find = (then = 'Continue') =>
  look('find $NODE') + table(`\`pid <PID integer>\` | ${then}`, 'anything else | Continue');
const after = `## After\n\n${look('after $NODE $PID')}`;

test('an element and its captures end with their turn, and the page keeps its own value', () => {
  const { ran, visits, leftOut } = walkPages(
    [page(loop() + find() + change('end $PID $HOME') + after, { NODE: 'default: own' })],
    { shell, prints: { find: ['pid 1', 'idle', 'pid 3'] } },
  );
  expect(ran).toBe('find a, end 1 ∅, find b, end ∅ ∅, find c, end 3 ∅, after own ∅');
  expect(visits[3]).toMatchObject({
    elements: { NODE: 'b' },
    rounds: { NODE: { at: 2, of: 3 } },
    required: ['PID'],
    isRouted: false,
    procedure: undefined,
    undoNames: [],
  });
  expect([visits[0]?.required, visits[6]?.required, leftOut]).toEqual([['NODE'], [], []]);
});

test('a variable of the shell outlives its turn', () => {
  expect(
    walkPages([look('add ALL=$ALL$NODE', 'each=NODE')], { shell: { ...shell, ALL: '' } }).shell[
      'ALL'
    ],
  ).toBe('abc');
});

test('after a remedy with a loop of its own, the page goes on with its own element', () => {
  const body = `${loop()}${find('[Fix](#fix)')}${change('then $NODE')}## Fix\n\n${change('fix $NODE', 'each="NODE in PEERS"')}`;
  expect(
    walkPages([body], { shell: { NODES: 'a', PEERS: 'x y' }, prints: { find: ['pid 1', ''] } }).ran,
  ).toBe('find a, fix x, fix y, find a, then a');
});

test('nested loops repeat the inner one in each turn', () => {
  const body = loop() + look('pair $NODE$PORT', 'each=PORT') + look('last $PORT');
  expect(walkPages([body], { shell: { NODES: 'a b', PORTS: '1 2' } }).ran).toBe(
    'pair a1, pair a2, last ∅, pair b1, pair b2, last ∅',
  );
});

test.each([
  [{}, 'b'],
  [{ NODE: 'default: own', PID: 'default: none' }, 'own'],
])('a search keeps what it has found, with the parameters %j', (parameters, node) => {
  const { ran, leftOut } = walkPages(
    [page(loop() + find('Continue with [it](#after)') + after, parameters)],
    { shell, prints: { find: ['', 'pid 2'] } },
  );
  expect([ran, leftOut]).toEqual([
    `find a, find b, after ${node} 2`,
    ['p.md find for c: `find` led to “Continue with it”'],
  ]);
});

test('a second search replaces the result of the first, or ends it', () => {
  const second = `## Second\n\n${look('again', 'each=NODE')}${table('`yes` | Continue with [it](#after)', 'nothing | Continue')}`;
  const search = (...again: string[]) =>
    walkPages([loop() + find('Continue with [it](#second)') + second + after], {
      shell,
      prints: { find: ['pid 1'], again },
    });
  expect(search('', '', 'yes')).toMatchObject({
    shell: { NODE: 'c', PID: '1' },
    leftOut: { length: 1 },
  });
  expect(search('').shell['NODE']).toBeNull();
});

test('a jump inside the turn stays in the loop', () => {
  const body = `${loop()}${find('Continue with [it](#last)')}${look('middle')}#### Last\n\n${look('last $NODE')}`;
  expect(walkPages([body], { shell: { NODES: 'a b' }, prints: { find: ['pid 1', ''] } }).ran).toBe(
    'find a, last a, find b, middle, last b',
  );
});

test('`Done` names the elements and the steps that it leaves out', () => {
  expect(
    walkPages([loop() + find('Done') + change('upgrade') + after], {
      shell,
      prints: { find: ['pid 1'] },
    }),
  ).toMatchObject({
    leftOut: [
      'p.md find,upgrade for b,c: `find` led to “Done”',
      'p.md upgrade,after: `find` led to “Done”',
    ],
    halts: [],
    shell: { NODE: null, PID: null },
  });
});

test('a failure names the other elements, and keeps its own for Teardown', () => {
  expect(
    walkPages(
      [loop() + change('stop $NODE') + change('start') + after + look('more', 'each=PORT')],
      { shell, prints: { stop: ['', fails] } },
    ),
  ).toMatchObject({
    ran: 'stop a, start, stop b',
    passed: ['start', 'after', 'more'],
    leftOut: ['p.md stop,start for c: the run stopped'],
    halts: [],
    shell: { NODE: 'b' },
  });
});

test.each([
  [{ NODES: '' }, { ran: 'after ∅ ∅', leftOut: ['p.md one,two: `NODES` is empty'] }],
  [
    {},
    { ran: '', halts: ['fail at one: `NODES` has no value, so `one` cannot be repeated for it'] },
  ],
  [
    { NODES: '[a b]' },
    { ran: '', halts: [expect.stringContaining('is neither plain words nor an array')] },
  ],
])('the list in %j repeats nothing, and says so', (given, expected) => {
  expect(walkPages([loop() + look('one') + look('two') + after], { shell: given })).toMatchObject(
    expected,
  );
});

test.each<readonly [string, string[] | undefined]>([
  ['a, b\nc', ['a', 'b', 'c']],
  ['["db 1", "b\\"2"]', ['db 1', 'b"2']],
  ['[12345678901234567890, -1.5]', ['12345678901234567890', '-1.5']],
  ['[]', []],
  ['7', ['7']],
  ["[fe80::1]:80 o'neil disk[0]", ['[fe80::1]:80', "o'neil", 'disk[0]']],
  ...['["a", null]', '["a", ""]', '[{"id": 1}]', "['a', 'b']", '"a" "b"', '(a b)', '{"a":1}'].map(
    (text) => [text, undefined] as const,
  ),
])('the list %j has the elements %j', (text, elements) => {
  expect(splitList(text)).toEqual(elements);
});

test('only the chosen tab runs, or is named as left out, and it ends no value', () => {
  const tab = (name: string, body: string) => `### ${name}\n\n<!-- tab: ON=${name} -->\n\n${body}`;
  const text = page(
    look('first') +
      table('`done` | Done', 'nothing | Continue') +
      tab('a', look('other')) +
      tab('b', find()) +
      after,
    { ON: 'choices: [a, b], default: b' },
  );
  const { ran, leftOut, visits } = walkPages([text], { prints: { find: ['pid 1'] } });
  expect([ran, leftOut, visits[1]?.elements]).toEqual(['first, find ∅, after ∅ 1', [], {}]);
  expect(walkPages([text], { prints: { first: ['done'] } }).leftOut).toEqual([
    'p.md find,after: `first` led to “Done”',
  ]);
});
