// What stands in a step's way on pages that the drawn stories of the promise do not have.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { check, effect, fence, livePage } from '../../cli/live-page.ts';
import { inFolder } from '../../consent/person.ts';
import { table } from '../../plan/walk/walk-pages.ts';
import { approve, connect } from '../../servers/mcp/assistant.ts';
import { journalPath } from './guide-page.ts';

const wipe = effect('wipe', 'risk=destructive undo="impossible: it is gone"');
const question = `${fence('text name=scope by=hand risk=read-only', 'Is it bad?')}| If the answer is | Then |\n| --- | --- |\n| \`yes\` | Continue |\n| \`no\` | Continue |\n\n`;

function guide(folder: string, answers: readonly string[], ...words: readonly string[]) {
  const left = [...answers];
  return inFolder(folder, ['guide', ...words], () => left.shift());
}

test('going back to a question excuses no step above it', async () => {
  const { folder, effects } = await livePage(check('plan', 'fits') + question + wipe);
  const screen = await guide(folder, ['s', 'no time', '1', 'b', '2', 'wipe'], 'a.md');
  expect(screen.match(/Step `plan` is not done/g)).toHaveLength(2);
  expect(effects()).toEqual([]);
});

test('a change with a fallback needs no value that only another path sets', async () => {
  const rows =
    '| If it prints | Then |\n| --- | --- |\n| `job <JOB word>` | [Stop it](#stop-it) |\n| `fine` | Continue |\n\n';
  const { folder, runbook, effects } = await livePage(
    `## Steps\n\n${fence('bash name=look risk=read-only', 'echo fine')}${rows}` +
      fence('bash name=note risk=mutating', `echo "\${OLD:-none}" >>effects`) +
      `## Stop it\n\n${fence('bash name=stop risk=mutating', 'OLD=$JOB')}`,
  );
  await guide(folder, ['', 'y'], 'a.md', '--target', 'here');
  await runbook('run a.md --target here');
  expect(effects()).toEqual(['none', 'none']);
});

test('a run can be undone after one of its steps has replaced a parameter', async () => {
  const { folder, runbook, effects } = await livePage(
    fence('bash name=find risk=read-only', 'echo only acme') +
      table('`only <TENANT word>` | Continue', '`all` | Continue') +
      effect('flush') +
      fence('bash undo', 'echo "undo $TENANT" >>effects'),
    '  parameters:\n    TENANT: { description: A tenant., default: all }\n',
  );
  await runbook('run a.md --target here');
  await guide(folder, ['y'], 'a.md', '--target', 'here', '--undo');
  expect(effects()).toEqual(['flush', 'undo acme']);
});

test('a resumed run does not rely on a Setup that Teardown has taken down', async () => {
  const look = fence('bash name=look risk=read-only', 'test -e fine');
  const { folder, runbook, effects } = await livePage(
    `## Setup\n\n${effect('pause')}## Steps\n\n${look}${effect('move')}## Teardown\n\n${effect('unpause')}`,
  );
  await runbook('run a.md --target here');
  writeFileSync(join(folder, 'fine'), '');
  const resume = ['a.md', '--target', 'here', '--resume'];
  expect(await guide(folder, ['', 'y'], ...resume)).toContain('Teardown has run since');
  await guide(folder, ['y', '', 'y', 'y'], ...resume, '--from', 'pause');
  expect(effects()).toEqual(['pause', 'unpause', 'pause', 'move', 'unpause']);
});

test('`--param` answers a question in a loop only if the loop has one element', async () => {
  const { runbook } = await livePage(
    `### Replace each disk\n\n<!-- each=HOST -->\n\n${fence('text name=slot by=hand', 'Which slot of $HOST is red?')}` +
      fence('text expect', '<SLOT integer>') +
      fence('bash name=eject risk=mutating', 'echo "$HOST $SLOT" >>effects'),
    '  parameters:\n    HOSTS: { description: The hosts., example: a, type: list }\n',
  );
  const both = await runbook('run a.md --target here --param SLOT=3 --param HOSTS=a,b');
  expect(both).toMatchObject({ exitCode: 4, effects: [] });
  expect(both.stdout).toContain('a question for each element of a loop');
  const one = await runbook('run a.md --target here --param SLOT=3 --param HOSTS=a');
  expect(one).toMatchObject({ exitCode: 0, effects: ['a 3'] });
});

test('an alert of another cluster is refused however it comes, and one without the label is not', async () => {
  const { folder, runbook, effects } = await livePage(effect('clean'), '  alerts: [DiskFull]\n', {
    'runbook.config.mjs': `export const config = { template: [], targets: { eu: { policy: 'open', labels: { cluster: 'eu-1' } } } };`,
  });
  const writeAlert = (labels: object) =>
    writeFileSync(join(folder, 'alert.json'), JSON.stringify({ alerts: [{ labels }] }));
  writeAlert({ alertname: 'DiskFull', cluster: 'us-2' });
  const assistant = await connect(folder, ['--target', 'eu'], { path: 'a.md' });
  const told = [
    (await runbook('run a.md --alert alert.json --target eu')).stderr,
    await guide(folder, ['y'], '--alert', 'alert.json', '--target', 'eu'),
    await guide(folder, ['y'], 'https://docs.example/disk-full?cluster=us-2', '--target', 'eu'),
    (await assistant.call('start_runbook', { page: 'a.md', labels: { cluster: 'us-2' } })).text,
  ];
  for (const text of told)
    expect(text).toContain(
      'The alert has `cluster=us-2`, but the target `eu` is for `cluster=eu-1`',
    );
  expect(effects()).toEqual([]);
  writeAlert({ alertname: 'DiskFull' });
  expect((await runbook('run a.md --alert alert.json --target eu')).effects).toEqual(['clean']);
});

test('the journal names the person who has overridden the hold of an assistant', async () => {
  const { folder, runbook, effects } = await livePage(check('backup', 'broken', 'complete') + wipe);
  const { call } = await connect(folder, [], { path: 'a.md' });
  const { run } = (await call('start_runbook', { page: 'a.md' })).data;
  await call('run_step', { run, step: 'backup' });
  await call('skip_step', { run, step: 'backup', reason: 'probably stale' });
  const held = await call('run_step', { run, step: 'wipe' });
  expect(held.data['held_by']).toEqual(['Step `backup` has failed']);
  expect(await approve(folder, held)).toContain('! Step `backup` has failed.');
  await call('run_step', { run, step: 'wipe' });
  expect(effects()).toEqual(['wipe']);
  await call('end_run', { run });
  expect((await runbook(`journal ${journalPath(folder)}`)).stdout).toMatch(
    /`\w+` went on although the output of `backup` had failed/,
  );
});
