// The list of steps, each step, the end of a page and the log all have one state for a step.
import { describe, expect, test } from 'vitest';
import {
  agreesWith,
  findBasis,
  findPostponed,
  isOpenWork,
  listUnfinished,
  writeLog,
} from '../../../runner/incident/log/index.ts';
import { block } from '../../support/judge-page.ts';
import { change, look, loop, page, table, undo } from '../plan/walk/walk-pages.ts';
import { createReader } from './reader.ts';

const destroy = (code: string, more = '') => change(code, more).replace('mutating', 'destructive');
const restore = page(
  change('archive') +
    look('plan $MOMENT') +
    block('text expect', 'fits') +
    destroy('restore $MOMENT', 'second-person') +
    change('backup'),
  { MOMENT: 'type: word' },
);
const values = { MOMENT: 'nine' };
const listLeft = (reader: ReturnType<typeof createReader>) =>
  listUnfinished(reader.replay()).map(({ step, state }) => `${step.id} ${state}`);

describe('a tick', () => {
  test('needs every step of its stage, and one that was passed over is skipped', () => {
    const reader = createReader([restore], { values });
    reader.click('archive');
    expect(reader.state('archive', 'plan')).toBe('begun');
    reader.click('backup');
    expect(reader.state('archive', 'plan')).toBe('skipped');
    expect(writeLog(reader.replay(), '')).toContain('Not finished: `plan` was skipped');
  });

  test('goes with a value of the step, or of a change above it', () => {
    const reader = createReader([restore], { values });
    const ids = ['archive', 'plan', 'restore', 'backup'];
    for (const id of ids) reader.click(id);
    expect(writeLog(reader.replay(), '')).toContain('Reached the end of the runbook.');
    reader.type('MOMENT', 'ten');
    expect(ids.map((id) => reader.state(id))).toEqual([
      'passed',
      'outdated',
      'outdated',
      'outdated',
    ]);
  });

  test.each([
    ['Continue', 'passed'],
    ['Continue anyway', 'failed'],
    ['Stop: call', 'stopped'],
    ['[Fix](#fix)', 'begun'],
  ])('after the row %s is %s', (action, state) => {
    const fix = action.includes('#') ? `## Fix\n\n${change('mend')}` : '';
    const reader = createReader([
      look('load') + table(`\`x\` | ${action}`, '`y` | Continue') + fix,
    ]);
    reader.click('load', 0);
    expect(reader.state('load')).toBe(state);
  });

  test('needs no step that a row has led past, and work for another day is postponed', () => {
    const later = block('text name=remind by=hand later', 'Come back.');
    const rows = table('`ready` | [Verification](#verification)', '`open` | Continue');
    const reader = createReader([
      `${look('ask') + rows + later}## Verification\n\n${look('check')}`,
    ]);
    reader.click('ask', 1);
    for (const id of ['remind', 'check']) reader.click(id);
    expect([listLeft(reader), isOpenWork(reader.replay())]).toEqual([['remind postponed'], true]);
    reader.click('ask', 0);
    reader.click('check');
    expect([reader.state('ask', 'remind'), isOpenWork(reader.replay())]).toEqual(['passed', false]);
  });

  test('needs every turn of a loop', () => {
    const reader = createReader([page(loop() + change('stop $NODE'), { NODES: 'default: a b' })]);
    reader.click('stop');
    expect(reader.state('stop')).toBe('begun');
    reader.click('stop');
    expect(reader.state('stop')).toBe('passed');
  });
});

describe('a result that something later has overtaken', () => {
  const upgrade = look('plan') + change('upgrade') + undo('roll-back');
  const checks = `## Verification\n\n${look('alert') + look('health')}`;
  const link = { kind: 'jump', file: 'p.md', step: 'alert' };
  const arrive = () => {
    const reader = createReader([upgrade + checks + destroy('finalize')]);
    for (const id of ['plan', 'upgrade', 'alert', 'health']) reader.click(id);
    return reader;
  };

  test('is outdated by the undo of a change before it, and the end is not reached', () => {
    const reader = createReader([upgrade + checks + change('backup')]);
    for (const id of ['plan', 'upgrade', 'alert', 'health', 'undo-upgrade', 'backup'])
      reader.click(id);
    expect(listLeft(reader)).toEqual(['upgrade undone', 'alert outdated', 'health outdated']);
    expect(writeLog(reader.replay(), '')).toContain('Not finished: `upgrade` was undone');
  });

  test('stays outdated when the change is made again, until it is repeated', () => {
    const reader = arrive();
    for (const id of ['undo-upgrade', 'alert', 'health', 'upgrade']) reader.click(id);
    expect([reader.state('health'), reader.holds('finalize')]).toEqual([
      'outdated',
      ['alert missing', 'health missing'],
    ]);
    for (const id of ['alert', 'health']) reader.click(id);
    expect([reader.state('alert', 'health'), reader.holds('finalize')]).toEqual(['passed', []]);
  });

  test('no link and no earlier override stands in for an undone change', () => {
    const reader = createReader([upgrade + checks + destroy('finalize')]);
    reader.override('finalize');
    for (const id of ['plan', 'upgrade', 'undo-upgrade']) reader.click(id);
    reader.add(link);
    for (const id of ['alert', 'health']) reader.click(id);
    expect(reader.holds('finalize')).toEqual(['upgrade missing']);
    reader.override('finalize');
    expect(reader.holds('finalize')).toEqual([]);
  });

  test('a link back to a check outdates it and those below, also after going on anyway', () => {
    const reader = arrive();
    reader.add(link);
    expect(reader.holds('finalize')).toEqual(['alert missing', 'health missing']);
    reader.click('alert');
    reader.override('finalize');
    expect(reader.holds('finalize')).toEqual([]);
    reader.click('finalize');
    expect(listLeft(reader)).toEqual(['health outdated']);
  });

  test('is not one of another turn', () => {
    const turn = loop() + change('stop $NODE') + undo('start $NODE') + look('see $NODE');
    const reader = createReader([page(turn, { NODES: 'default: a b' })]);
    for (const id of ['stop', 'see', 'stop', 'undo-stop', 'stop', 'see']) reader.click(id);
    expect(reader.state('stop', 'see')).toBe('passed');
  });
});

test.each([
  ['Continue with [Q](q.md)', 'b', 'passed'],
  ['[Q](q.md)', 'a', 'outdated'],
])('after the row %s, a finished page shows the node %s, and is %s', (action, node, state) => {
  const parameters = { NODE: 'type: word' };
  const reader = createReader(
    [
      page(look('see $NODE') + table(`\`x\` | ${action}`, '`y` | Continue'), parameters),
      page(
        look('find') + block('text expect', '<NODE word>') + change('mend $NODE') + look('check'),
      ),
    ],
    { values: { NODE: 'a' } },
  );
  reader.click('see', 0);
  reader.click('find', undefined, { NODE: 'b' });
  for (const id of ['mend', 'check']) reader.click(id);
  expect([reader.offer('mend').values, reader.state('mend')]).toEqual([{ NODE: node }, state]);
});

test('work is postponed from its step on, until the reader has gone back above it', () => {
  const later = block('text name=remind by=hand later', 'Come back.');
  const reader = createReader([`${look('ask') + later}## Verification\n\n${look('check')}`]);
  for (const id of ['ask', 'remind']) reader.click(id);
  expect(findPostponed(reader.replay())?.step.id).toBe('remind');
  reader.add({ kind: 'jump', file: 'p.md', step: 'ask' });
  expect(findPostponed(reader.replay())).toBeUndefined();
});

test('the basis of a destructive step has each failure above it, and an empty paste', async () => {
  const load = change('load') + table('`bad` | Continue anyway', '`good` | Continue');
  const reader = createReader([load + change('rest') + look('find') + destroy('sign')]);
  const listReasons = () => {
    const replay = reader.replay();
    const step = replay.library.findStep('p.md', 'sign') ?? expect.unreachable();
    const { reasons } = findBasis(replay, { file: 'p.md', step }, reader.offer('sign'));
    return reasons.map(({ step, lines, hasFailed }) => [step.id, lines, hasFailed]);
  };
  await reader.paste('load', 'bad');
  reader.click('rest');
  await reader.paste('find', 'ops@desk:~$ find\nops@desk:~$ ');
  await reader.confirm('find');
  expect(listReasons()).toEqual([
    ['load', 'bad', true],
    ['find', '', false],
  ]);
  reader.click('load', 1);
  expect(listReasons().filter(([, , hasFailed]) => hasFailed)).toEqual([]);
});

describe('a destructive step with a second person', () => {
  const arrive = async () => {
    const reader = createReader([restore], { values });
    reader.click('archive');
    await reader.paste('plan', 'fits');
    return reader;
  };

  test('takes a click and a name, which hold once and for these values', async () => {
    const reader = await arrive();
    expect([reader.obstacles('archive'), reader.obstacles('restore')]).toEqual([
      [],
      ['consent', 'second-person'],
    ]);
    reader.grant('restore', { kind: 'consent' });
    reader.grant('restore', { kind: 'approval', who: 'Ben' });
    expect(reader.obstacles('restore')).toEqual([]);
    reader.type('MOMENT', 'ten');
    expect(reader.obstacles('restore')).toEqual(['hold', 'consent', 'second-person']);
    reader.type('MOMENT', 'nine');
    reader.click('restore');
    expect(reader.obstacles('restore')).toEqual(['consent', 'second-person']);
    const log = writeLog(reader.replay(), '');
    expect(log).toContain('`restore` with `MOMENT=nine` was approved by `Ben`');
    expect(log).not.toContain('No second person');
  });

  test('takes its click anew from whoever gets the link', async () => {
    const reader = await arrive();
    reader.grant('restore', { kind: 'consent' });
    reader.add({ kind: 'import' });
    expect(reader.obstacles('restore')).toContain('consent');
  });

  test('is logged as done alone, with the reason or without one', async () => {
    const reader = await arrive();
    reader.click('restore');
    expect(writeLog(reader.replay(), '')).toContain('No second person was named');
    reader.grant('restore', { kind: 'approval', alone: 'nobody answers' });
    expect(writeLog(reader.replay(), '')).toContain('without a second person: `nobody answers`');
  });

  test('is not offered by an approval that release 0.5.0 has stored without values', async () => {
    const reader = await arrive();
    reader.add({ kind: 'approval', step: 'restore', who: 'Ben' });
    expect(reader.obstacles('restore')).toContain('second-person');
    expect(writeLog(reader.replay(), '')).toContain('`restore` was approved by `Ben`');
  });

  test.each([
    ['fits', false],
    ['ops@desk:~$ export MOMENT=nine\nops@desk:~$ plan $MOMENT\nfits\nops@desk:~$ ', true],
  ])('shows that the paste %j is whole: %s', async (text, isWhole) => {
    const reader = await arrive();
    await reader.paste('plan', text);
    const replay = reader.replay();
    const place = replay.cursor.position ?? expect.unreachable();
    expect(findBasis(replay, place, reader.offer('restore'))).toMatchObject({
      objects: values,
      reasons: [{ lines: 'fits', isWhole, at: '2026-01-05T03:12:00Z' }],
    });
  });
});

test('a link agrees with an incident only if it changes none of its values', () => {
  const replay = createReader([restore], { values }).replay();
  const links: Record<string, string>[] = [{}, values, { MOMENT: 'ten' }];
  expect(links.map((link) => agreesWith(replay, 'p.md', link))).toEqual([true, true, false]);
});

test('an aside does not lead back to the diagnosis, in a browser or in the guide', () => {
  const aside = `## Lost\n\n<!-- aside -->\n\n${look('name') + change('save')}`;
  const reader = createReader([look('doctor') + table('`fine` | Continue') + aside]);
  reader.click('name');
  reader.add({ kind: 'import' }, { kind: 'resume', mode: 'steps' });
  expect(reader.next()).toBe('save');
  reader.click('save');
  expect(reader.next()).toBe('the end');
});
