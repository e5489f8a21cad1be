// Whether a change is offered follows from the whole log.
import { describe, expect, test } from 'vitest';
import { findHoldAhead, shareIncident, writeLog } from '../../../runner/incident/log/index.ts';
import { block } from '../../support/judge-page.ts';
import { change, look, loop, page, tab, table, undo } from '../plan/walk/walk-pages.ts';
import { createReader } from './reader.ts';

const expects = (text: string) => block('text expect', text);
const destroy = (code: string) => change(code).replace('mutating', 'destructive');
const node = { NODE: 'label: node' };
const labels = { node: 'a' };

const restore = page(
  change('archive') +
    look('plan $NODE') +
    expects('fits') +
    change('stop $NODE') +
    undo('start $NODE') +
    destroy('wipe $NODE') +
    undo('refill $NODE') +
    look('verify') +
    `## Rollback\n\n${destroy('revert')}## Teardown\n\n${destroy('tidy')}`,
  node,
);

const diagnosis = page(
  change('save') +
    expects('saved') +
    look('doctor') +
    table('`lost <NODE word>` | [Rebuild](#rebuild)', '`slow` | [Tune](#tune)', '`fine` | Done') +
    `## Rebuild\n\n${destroy('rebuild $NODE')}## Tune\n\n${change('tune')}`,
  node,
);

describe('a failure', () => {
  test('holds the changes below it until it passes, whatever else the reader does', async () => {
    const reader = createReader([restore], { labels });
    reader.click('archive');
    await reader.paste('plan', 'refused');
    reader.click('archive');
    reader.type('NODE', 'b');
    reader.click('verify');
    expect([reader.holds('archive'), reader.holds('stop')]).toEqual([[], ['plan failed']]);
    await reader.paste('plan', 'fits');
    expect(reader.holds('stop')).toEqual([]);
  });

  test('holds no undo, Rollback or Teardown', async () => {
    const reader = createReader([restore], { labels });
    await reader.paste('plan', 'refused');
    expect(['undo-stop', 'undo-wipe', 'revert', 'tidy'].flatMap(reader.holds)).toEqual([]);
  });

  test('does not hold its own remedy, but one of an earlier step does', async () => {
    const reader = createReader([diagnosis]);
    await reader.paste('doctor', 'nonsense');
    expect(reader.holds('tune')).toEqual([]);
    await reader.paste('save', 'ENOSPC');
    await reader.paste('doctor', 'lost a\n');
    expect([reader.holds('tune'), reader.holds('rebuild')]).toEqual([
      ['save failed'],
      ['save failed'],
    ]);
    expect(findHoldAhead(reader.replay())?.step.id).toBe('save');
  });

  test('holds the main path below it, also if a shared row names that as a remedy', async () => {
    const rows = table('`slow` | Continue', 'another known cause | Continue with [Fix](q.md)');
    const shared = look('all') + table('`lag` | [Move](p.md#move)');
    const reader = createReader([`${look('doctor') + rows}## Move\n\n${change('move')}`, shared]);
    await reader.paste('doctor', 'nonsense');
    expect(reader.holds('move')).toEqual(['doctor failed']);
  });

  test('holds the fix on another page that a later row leads to', async () => {
    const first =
      change('save') + expects('saved') + look('doctor') + table('`lost` | [Fix](q.md)');
    const reader = createReader([first, destroy('rebuild')]);
    await reader.paste('save', 'ENOSPC');
    reader.click('doctor', 0);
    expect(reader.holds('rebuild')).toEqual(['save failed']);
  });

  test('holds the next turn of its loop', async () => {
    const body = loop() + change('stop $NODE') + look('await') + expects('up') + look('note');
    const reader = createReader([page(body, { NODES: 'default: a b' })]);
    reader.click('stop');
    await reader.paste('await', 'down');
    reader.click('note');
    expect([reader.next(), reader.holds('stop')]).toEqual([
      'export NODE=b; stop $NODE',
      ['await failed'],
    ]);
  });

  test('is where the reader is led at the end of the page', async () => {
    const reader = createReader([look('load') + expects('passed') + look('report')]);
    await reader.paste('load', 'failed');
    reader.click('report');
    expect(findHoldAhead(reader.replay())?.step.id).toBe('load');
  });
});

test('any change is held by a check that has passed with another value of its parameter', () => {
  const reader = createReader([restore], { labels });
  expect(reader.holds('stop')).toEqual([]);
  for (const id of ['archive', 'plan']) reader.click(id);
  reader.type('NODE', 'b');
  expect([reader.holds('archive'), reader.holds('stop')]).toEqual([[], ['plan other-values']]);
});

describe('a destructive step', () => {
  test('is not offered by a link to a section below it', () => {
    const reader = createReader([restore], { labels });
    reader.add({ kind: 'jump', file: 'p.md', step: 'verify' });
    expect(reader.holds('wipe')).toEqual(['archive missing', 'plan missing', 'stop missing']);
  });

  test('is held by an answer on another page that says to stop', () => {
    const reader = createReader([
      look('doctor') + table('`unsafe` | Stop: call'),
      destroy('rebuild'),
    ]);
    reader.click('doctor', 0);
    expect(reader.holds('rebuild')).toEqual(['doctor other-row']);
  });

  test('needs every step on its way, with today’s values and not undone', () => {
    const reader = createReader([restore], { labels });
    expect(reader.holds('wipe')).toEqual(['archive missing', 'plan missing', 'stop missing']);
    for (const id of ['archive', 'plan', 'stop']) reader.click(id);
    expect(reader.holds('wipe')).toEqual([]);
    reader.type('NODE', 'b');
    expect(reader.holds('wipe')).toEqual(['plan other-values', 'stop other-values']);
    reader.type('NODE', 'a');
    reader.click('undo-stop');
    expect(reader.holds('wipe')).toEqual(['stop missing']);
  });

  test('needs the row that leads to it, and the value that this row has found', () => {
    const reader = createReader([diagnosis]);
    reader.click('save');
    reader.click('doctor', 1);
    expect(reader.holds('rebuild')).toEqual(['doctor other-row']);
    reader.click('doctor', 0, { NODE: 'a' });
    expect(reader.holds('rebuild')).toEqual([]);
    reader.type('NODE', 'b');
    expect(reader.holds('rebuild')).toEqual(['doctor other-values']);
  });

  test('waits for an open question, which a link keeps with its reason', async () => {
    const reader = createReader([diagnosis], { labels });
    reader.click('save');
    await reader.paste('doctor', 'lost b\n');
    const { entries } = shareIncident(reader.replay());
    expect(entries.at(-1)).toMatchObject({ doubt: { found: 'b', expected: 'a' } });
    expect(createReader([diagnosis], { labels, entries }).holds('rebuild')).toEqual([
      'doctor open',
    ]);
    await reader.confirm('doctor');
    expect(reader.holds('rebuild')).toEqual([]);
  });

  test('needs a loop above it for every element', () => {
    const body = `${loop()}${look('stopped $NODE')}### Then\n\n${destroy('wipe')}`;
    const reader = createReader([page(body, { NODES: 'default: a b' })]);
    reader.click('stopped');
    expect(reader.holds('wipe')).toEqual(['stopped missing']);
    reader.click('stopped');
    expect(reader.holds('wipe')).toEqual([]);
  });

  test('in a loop does not compare its element with a value of that name above the loop', () => {
    const body = look('plan $NODE') + loop() + destroy('wipe $NODE');
    const reader = createReader([page(body, { NODE: 'default: a', NODES: 'default: x y' })]);
    reader.click('plan');
    expect(reader.holds('wipe')).toEqual([]);
  });

  test('needs the steps of the chosen tab only', () => {
    const body = `${tab('a') + look('one') + tab('b') + look('two')}## End\n\n${destroy('wipe')}`;
    const reader = createReader([page(body, { ON: 'choices: [a, b], default: a' })]);
    reader.click('one');
    expect(reader.holds('wipe')).toEqual([]);
    reader.type('ON', 'b');
    expect(reader.holds('wipe')).toEqual(['two missing']);
  });

  test('with a check of its own does not need an earlier part that has another', () => {
    const body = `${look('see') + destroy('prune')}## Exports\n\n${look('plan') + destroy('drop')}`;
    expect(createReader([body]).holds('drop')).toEqual(['plan missing']);
  });

  test('is not offered by a link to its own heading, but by one to a check above it', () => {
    const reader = createReader([change('upgrade') + look('verify') + destroy('finalize')]);
    reader.add({ kind: 'jump', file: 'p.md', step: 'finalize' });
    expect(reader.holds('finalize')).toEqual(['upgrade missing', 'verify missing']);
    reader.add({ kind: 'jump', file: 'p.md', step: 'verify' });
    expect(reader.holds('finalize')).toEqual(['verify missing']);
  });

  test('takes a link in place of its diagnosis, but not of a change or for another node', () => {
    const reader = createReader([diagnosis], { labels });
    reader.add({ kind: 'jump', file: 'p.md', step: 'rebuild' });
    expect(reader.holds('rebuild')).toEqual(['save missing']);
    reader.type('NODE', 'b');
    expect(reader.holds('rebuild')).toEqual(['save missing', 'doctor missing']);
  });
});

test('an override is logged, and ends with another value or a new failure', async () => {
  const reader = createReader([restore], { labels });
  reader.click('archive');
  await reader.paste('plan', 'refused');
  reader.override('wipe');
  expect([reader.holds('wipe'), reader.holds('stop')]).toEqual([[], ['plan failed']]);
  expect(writeLog(reader.replay(), '')).toContain(
    'Went on although the output of `plan` had failed, and `stop` was not done',
  );
  reader.type('NODE', 'b');
  expect(reader.holds('wipe')).toEqual(['plan failed', 'stop missing']);
  reader.override('wipe');
  await reader.paste('plan', 'refused');
  expect(reader.holds('wipe')).toEqual(['plan failed']);
});

describe('in the log of a runner', () => {
  const ofRunner = { kind: 'result', file: 'p.md', step: 'plan', source: 'runner' };
  const readHolds = (...results: readonly object[]) => {
    const reader = createReader([restore], { labels });
    reader.click('archive');
    reader.add(...results.map((result) => ({ ...ofRunner, ...result })));
    return reader.holds('stop');
  };

  test('a skip leaves a failure as it is, but one of release 0.5.0 has accepted it', () => {
    const failure = { outcome: 'fail' };
    expect(readHolds(failure, { outcome: 'skip', isUnsettled: true })).toEqual(['plan failed']);
    expect(readHolds(failure, { outcome: 'skip' })).toEqual([]);
  });

  test('a step that was interrupted has not passed, so it holds every change', () => {
    expect(readHolds({ outcome: 'unjudged' })).toEqual(['plan failed']);
  });

  test('a background step that fails after it has passed holds the changes below it', () => {
    expect(readHolds({ outcome: 'pass' }, { outcome: 'fail', isNote: true })).toEqual([
      'plan failed',
    ]);
  });
});
