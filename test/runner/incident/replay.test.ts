// Where a reader stands, and with which values, also when they leave the page's order.
import { expect, test } from 'vitest';
import { findCleanup, listAwaited } from '../../../runner/incident/log/index.ts';
import { block } from '../../support/judge-page.ts';
import { change, look, loop, page, table, undo } from '../plan/walk/walk-pages.ts';
import { createReader } from './reader.ts';

const node = { NODE: 'label: node' };
const rows = table(
  '`down <NODE word>` | [Fix](q.md#fix)',
  '`fine` | Done',
  'still the same | Undo and stop: no use',
  'anything else | Stop: unknown',
);
const diagnosis = [
  page(look('doctor') + rows, node),
  page(`### Fix\n\n${change('start $NODE')}${undo('halt $NODE')}`, node),
];
const turn = change('drain $NODE') + undo('undrain $NODE') + change('stop $NODE');
const upgrade = page(`${loop()}${turn}## Rollback\n\n${change('restore')}`, {
  NODES: 'type: list',
});

test('a remedy on another page gets the node of the row, and leads back to the diagnosis', async () => {
  const reader = createReader(diagnosis, { labels: { node: 'a' } });
  await reader.paste('doctor', 'down b');
  await reader.confirm('doctor');
  expect(reader.next()).toBe('export NODE=b; start $NODE');
  reader.click('start');
  expect([reader.next(), reader.hasResult('doctor')]).toEqual(['doctor', false]);
});

test('a remedy that has not helped twice leads to its undo', async () => {
  const reader = createReader(diagnosis);
  for (const _ of [1, 2]) {
    await reader.paste('doctor', 'down b');
    reader.click('start');
  }
  await reader.paste('doctor', 'down b');
  expect(reader.next()).toBe('export NODE=b; halt $NODE');
});

test('a second answer corrects the first, also after a Stop', async () => {
  const reader = createReader(diagnosis);
  await reader.paste('doctor', 'typo');
  await reader.confirm('doctor');
  expect(reader.next()).toBe('Stop: unknown');
  for (const _ of [1, 2, 3]) await reader.paste('doctor', 'down b');
  expect(reader.next()).toBe('export NODE=b; start $NODE');
});

test('an error of ssh is no finding, and no success of a change', async () => {
  const reader = createReader(diagnosis, { labels: { node: 'a' } });
  for (const id of ['doctor', 'start'])
    expect(
      await reader.paste(id, 'ssh: connect to host a port 22: Connection timed out'),
    ).toMatchObject([{ outcome: 'fail' }]);
});

test('a banner above the expected output is left to the reader', async () => {
  const reader = createReader([look('status') + block('text expect', 'active')]);
  expect(await reader.paste('status', 'Authorized use only\nactive')).toMatchObject([
    { outcome: 'unjudged' },
  ]);
  expect(await reader.paste('status', 'Authorized use only\nfailed')).toMatchObject([
    { outcome: 'fail' },
  ]);
  expect(reader.next()).toBe('status');
});

test('the same command on the next page is not asked for again', async () => {
  const first =
    look('doctor') + table('`fine` | Done', 'anything else | Continue with [More](q.md)');
  const second =
    look('doctor').replace('name=doctor', 'name=more') +
    table('`full <DISK word>` | Continue') +
    change('free $DISK');
  const reader = createReader([first, second]);
  await reader.paste('doctor', 'full sda');
  expect(reader.next()).toBe('export DISK=sda; free $DISK');
});

test('a loop asks for its list, and each element has results of its own', () => {
  const reader = createReader([upgrade]);
  expect(listAwaited(reader.replay().cursor)).toEqual([{ file: 'p.md', name: 'NODES' }]);
  expect(reader.offer('stop').command.missing).toEqual(['NODE']);
  reader.type('NODES', 'a b');
  reader.click('drain');
  expect(reader.hasResult('drain')).toBe(true);
  reader.click('stop');
  expect([reader.next(), reader.hasResult('drain'), reader.hasResult('stop')]).toEqual([
    'export NODE=b; drain $NODE',
    false,
    false,
  ]);
  reader.add({ kind: 'back' });
  expect(reader.next()).toBe('export NODE=a; stop $NODE');
});

test('a loop that was entered in its middle begins the next turn at its top', () => {
  const reader = createReader([page(look('plan') + loop() + turn, { NODES: 'default: a b' })]);
  reader.click('stop');
  expect(reader.next()).toBe('export NODE=b; drain $NODE');
});

test('another value leads back to the first step that used the old one', () => {
  const reader = createReader([page(look('plan') + turn, node)], { labels: { node: 'a' } });
  for (const id of ['plan', 'drain']) reader.click(id);
  reader.type('NODE', 'b');
  expect([reader.next(), reader.hasResult('plan'), reader.hasResult('drain')]).toEqual([
    'export NODE=b; drain $NODE',
    true,
    false,
  ]);
  expect(reader.offer('undo-drain').values).toEqual({ NODE: 'a' });
});

test('a change that the reader has undone is to do again', () => {
  const reader = createReader([upgrade], { values: { NODES: 'a b' } });
  for (const id of ['drain', 'undo-drain']) reader.click(id);
  expect([reader.next(), reader.hasResult('drain')]).toEqual(['export NODE=a; drain $NODE', false]);
});

test('a row undoes a change that was copied and never answered', () => {
  const reader = createReader([
    change('drain') +
      undo('undrain') +
      look('check') +
      table('`ok` | Done', 'anything else | Undo and stop: bad'),
  ]);
  reader.add({ kind: 'copy', file: 'p.md', step: 'drain' });
  reader.click('check', 1);
  expect(reader.next()).toBe('undrain');
});

test('a rollback does not lead back into the procedure', () => {
  const reader = createReader([upgrade], { values: { NODES: 'a b' } });
  for (const id of ['drain', 'restore']) reader.click(id);
  expect(reader.next()).toBe('the end');
});

test('a value that is typed on another page ends with that page', () => {
  const reader = createReader(
    [page(look('doctor $NODE') + table('`fine` | Done'), node), page(change('add $NODE'), node)],
    { labels: { node: 'a' } },
  );
  reader.type('NODE', 'new', 'q.md');
  expect(reader.next()).toBe('export NODE=new; add $NODE');
  reader.click('add');
  expect(reader.next()).toBe('export NODE=a; doctor $NODE');
});

test('a linked page waits for its parameter, but not for its secret', () => {
  const reader = createReader([
    look('doctor') + table('`lost` | Continue with [Replace](q.md)'),
    page(change('add $NEW'), { NEW: 'type: word', KEY: 'type: secret' }).replaceAll(
      'example: a',
      'example: abcd',
    ),
  ]);
  reader.click('doctor', 0);
  expect(listAwaited(reader.replay().cursor)).toEqual([{ file: 'q.md', name: 'NEW' }]);
  reader.type('NEW', 'd', 'q.md');
  expect(reader.next()).toBe('export NEW=d; export KEY; add $NEW');
});

test('choosing another tab leads to its first step', () => {
  const tab = (name: string) =>
    `### ${name}\n\n<!-- tab: OS=${name} -->\n\n${look(`${name}1`)}${look(`${name}2`)}`;
  const reader = createReader([page(tab('a') + tab('b'), { OS: 'choices: [a, b], default: a' })]);
  reader.click('a1');
  reader.type('OS', 'b');
  expect(reader.next()).toBe('b1');
});

test('Teardown remains to do after the last step', () => {
  const reader = createReader([`${look('work')}## Teardown\n\n${change('tidy')}`]);
  reader.click('work');
  expect(findCleanup(reader.replay())?.step.id).toBe('tidy');
  reader.click('tidy');
  expect([findCleanup(reader.replay()), reader.next()]).toEqual([undefined, 'the end']);
});

test.each([
  ['', 'more'],
  ['reuse=doctor', 'free'],
])('with %j, the output of a similar command leads to %s', async (attribute, next) => {
  const first = look('doctor --node a') + table('anything else | Continue with [More](q.md)');
  const reader = createReader([
    first,
    look('more', attribute) + table('`full` | Continue') + change('free'),
  ]);
  await reader.paste('doctor', 'full');
  expect(reader.next()).toBe(next);
});

test('a step that the runner skips is offered to the reader in its turn', () => {
  const skipped = block('bash name=switch skip="needs a second site" risk=mutating', 'switch');
  const reader = createReader([`${change('drain')}${skipped}\n${change('stop')}`]);
  reader.click('drain');
  expect(reader.next()).toBe('switch');
  reader.click('switch');
  expect(reader.next()).toBe('stop');
});
