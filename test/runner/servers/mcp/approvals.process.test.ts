// What an assistant may run, and what the person who approves a step gets to see.
import { expect, test } from 'vitest';
import { patience } from '../../../support/chat.ts';
import { processesWith } from '../../../support/find-processes.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import {
  change,
  effectsIn,
  enter,
  findVictim,
  killShell,
  livePage,
  nodeParameter,
  step,
} from '../../incident/guide/live-pages.ts';
import { approve, connect, requestOf } from './assistant.ts';

async function begin(steps: readonly string[], ...args: readonly string[]) {
  const folder = await scratchFolder(livePage(steps));
  const assistant = await connect(folder, args);
  return { folder, assistant, page: await assistant.start('page') };
}

test('a block that the page skips never runs', async () => {
  const { folder, page } = await begin([step('never skip="not here"', 'echo ran >>effects')]);
  expect(page.data['steps']).toMatchObject([{ when_named: 'skipped' }]);
  expect((await page.run('never')).data).toEqual({
    state: 'skipped',
    reason: 'not here',
    next: null,
  });
  expect(effectsIn(folder)).toBeUndefined();
});

test('the class of a step and the policy decide, also in Teardown', async () => {
  const steps = [
    step('marked risk=read-only', 'true'),
    step('plain', 'true'),
    step('unknown risk=unknown', 'true'),
    '## Teardown\n\n',
    step('known', 'kubectl delete namespace shop'),
  ];
  expect((await begin(steps)).page.data['steps']).toMatchObject([
    { risk: 'read-only', class: 'read-only', when_named: 'runs' },
    { risk: 'unclassed', class: 'unclassed', when_named: 'runs' },
    { class: 'destructive', when_named: 'needs approval' },
    { risk: 'unclassed', class: 'destructive', when_named: 'needs approval' },
  ]);
  const { page } = await begin(steps, '--target', 'careful');
  expect((await page.run('marked')).data).toMatchObject({ state: 'ran' });
  expect(page.data['steps'][1]).toMatchObject({ when_named: 'needs approval' });
  expect((await page.run('plain')).text).toContain('which the run may need after `plain`');
  await page.skip('plain');
  await page.skip('unknown');
  expect((await page.run('known')).text).toContain(
    "`destructive: 'confirm'` in that policy lets it run",
  );
});

test('the approver sees the values of the step, and the checks that failed or were skipped', async () => {
  const { folder, page } = await begin([
    findVictim,
    step('set', 'DB_PASSWORD=$(echo sesame); SIZE=$((6*7))'),
    step('is-replica', 'echo primary', 'replica'),
    step('is-idle', 'true'),
    change('$VICTIM $SIZE $TOKEN $DB_PASSWORD'),
  ]);
  for (const name of ['find', 'set', 'is-replica']) await page.run(name);
  for (const name of ['is-replica', 'is-idle']) await page.skip(name);
  const shown = await approve(folder, await page.run('change'));
  expect(shown).toContain(
    'VICTIM=tenant-42\n  SIZE=42\n  TOKEN=[secret TOKEN]\n  DB_PASSWORD=[secret DB_PASSWORD]',
  );
  expect(shown).toMatch(/`is-replica` failed: .*\(reason given: it looks fine\)/);
  expect(shown).toContain('`is-idle` was skipped (reason given: it looks fine)');
});

test('a step is refused if the step that sets its variable was skipped', async () => {
  const { folder, page } = await begin([
    findVictim,
    step('work', 'WORK=$(mktemp -d)'),
    change('remove data/$VICTIM'),
    step('plain', 'echo "remove $WORK/" >>effects'),
  ]);
  await page.skip('find');
  await page.skip('work');
  expect((await page.run('change')).text).toContain(
    'uses `VICTIM`, which no step of this run has set',
  );
  await page.skip('change');
  expect((await page.run('plain')).data).toMatchObject({ state: 'refused' });
  expect(effectsIn(folder)).toBeUndefined();
});

test('an approval holds once, and the next approver learns that the step has run', async () => {
  const steps = [step('change risk=mutating', 'echo ran >>effects; false')];
  const { folder, assistant, page } = await begin(steps);
  await approve(folder, await page.run('change'));
  expect((await page.run('change')).data).toMatchObject({ outcome: 'fail' });
  expect(await approve(folder, await page.run('change'))).toContain('already ran in this run');
  await page.end();
  const again = await assistant.start('page');
  expect(await approve(folder, await again.run('change'))).toContain('already ran in `.runbook/');
  expect(effectsIn(folder)).toBe('ran\n');
});

test('a request that has ended is replaced by a new one', async () => {
  const folder = await scratchFolder(
    livePage([step('look risk=read-only', 'true'), change('ran')]),
  );
  const page = await (await connect(folder, [], { env: { MARK: folder } })).start('page');
  await page.run('look');
  const before = await processesWith('MARK', folder);
  const first = requestOf(await page.run('change'));
  // The shell that holds a request ends after ten minutes, or with its connection.
  const holders = (await processesWith('MARK', folder)).filter((pid) => !before.includes(pid));
  expect(holders).toHaveLength(1);
  for (const pid of holders) process.kill(pid);
  await expect.poll(async () => requestOf(await page.run('change')), patience).not.toBe(first);
  const second = await page.run('change');
  await approve(folder, second);
  expect((await page.run('change')).data).toMatchObject({ outcome: 'pass' });
});

test('an approval does not hold in another shell', async () => {
  const { folder, page } = await begin([
    enter,
    step('change risk=mutating', 'note "$COLOUR $ZONE"'),
  ]);
  await page.run('enter');
  await approve(folder, await page.run('change'));
  await killShell(folder);
  expect((await page.run('change')).data).toMatchObject({ state: 'new-shell' });
  expect(await approve(folder, await page.run('change'))).toContain('shell was replaced');
  expect(effectsIn(folder)).toBeUndefined();
  await page.run('change');
  expect(effectsIn(folder)).toBe('red 2 in cache\n');
});

test('a value with shell syntax is refused unless the page says which values it takes', async () => {
  const facts = `${nodeParameter}    NOTE: { description: A note., example: a, default: a }\n    QUERY: { description: A query., example: a, default: a, pattern: '[a-z*]+' }\n`;
  const steps = [step('look', 'ls $NODE'), step('say', 'echo "$NOTE" "$QUERY"')];
  const { call } = await connect(await scratchFolder(livePage(steps, facts)));
  const start = (instance: string, parameters = {}) =>
    call('start_runbook', { page: 'docs/page.md', labels: { instance }, parameters });
  for (const value of [
    '/usr; echo ran',
    '$(id)',
    '`id`',
    'a|b',
    'a\nb',
    '>a',
    "a'",
    '*',
    '-oX=y',
    'a b',
  ])
    expect((await start(value)).text).toContain('in the value of `NODE`, expected plain text');
  for (const value of ['node-1.example:9100', '[::1]:9100', '/var/größe'])
    expect(await start(value, { NOTE: 'two words', QUERY: 'a*' })).toMatchObject({
      isError: false,
    });
});
