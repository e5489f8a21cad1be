// The second person decides with evidence, and their "no" reaches everybody.
import { expect, test } from 'vitest';
import { inThisProcess } from '../../../promises/one-rule/programs.ts';
import { startChat } from '../../../support/chat.ts';
import { fence } from '../../cli/live-page.ts';
import { step } from '../guide/live-pages.ts';
import { findHandOver, live, openTeam } from './team.ts';

const facts = '  parameters:\n    NODE: { description: The node., default: db-a }\n';
const promote = [
  ':::danger\nThe last writes are lost.\n:::\n\n',
  step('promote risk=mutating second-person', 'echo "promote $NODE" >>"$EFFECTS"'),
  fence('bash undo', 'echo "demote $NODE" >>"$EFFECTS"'),
].join('');
const look = step(
  'look risk=read-only',
  'seq 30; echo "lag $((40+2))"; seq 30',
  '...\nlag <integer>\n...',
);
const guide = ['guide', ...live];

test('a refusal ends the wait, and stands for those values until a colleague who sees it approves', async () => {
  const chat = await startChat();
  const team = await openTeam(look + promote, { facts, config: { chat: { webhook: chat.url } } });
  const alice = await team.start('alice', guide, '', 'y');
  const bob = await team.start('bob', ['approve', alice.request ?? '']);
  expect(bob.news).toMatch(
    /lag 42.*NODE=db-a.*promote \$NODE.*Its undo.*demote.*last writes are lost/s,
  );
  await bob.after(() => bob.program.type('no'), /chat: $/);
  await alice.after(() => bob.type('The replica is behind'));
  expect(alice.news).toContain('Refused by bob: The replica is behind');
  await chat.waitFor('The replica is behind');
  await alice.type('q');
  expect(await team.postMortem('alice')).toContain('`bob` has refused `promote`: `The replica is');
  expect(team.readShared()).not.toContain('replica');

  const tryAlone = async (args: readonly string[], ...lines: readonly string[]) => {
    const carol = await team.start('carol', args, ...lines);
    await carol.after(carol.program.pressCtrlC);
    const { news } = carol;
    await carol.type('q');
    return news;
  };
  const command = findHandOver(alice.news);
  expect(await tryAlone(command, 'y')).toContain('after a refusal nobody may go on alone');
  expect(await tryAlone(guide, '', 'y')).toContain('after a refusal nobody may go on alone');
  expect(await tryAlone([...guide, '--param', 'NODE=db-b'], '', 'y')).toContain('alone: REASON');

  const again = await team.start('alice', command, 'y');
  const carol = await team.start('carol', ['approve', again.request ?? '']);
  expect(carol.news).toMatch(/! `bob` has refused this step at .*: The replica is behind/);
  await again.after(() => carol.type('live'), /End of the page/);
  await again.wait();
  expect(team.effects()).toEqual(['promote db-a']);
  expect(await tryAlone(guide, '', 'y')).toContain('alone: REASON');
});

test('an unattended run stops at a refusal, and says why', async () => {
  const team = await openTeam(promote, { facts });
  const alice = inThisProcess.start(team.folders.alice, ['run', ...live], 'alice');
  await expect.poll(alice.screen).toContain('alone: REASON');
  const bob = await team.start('bob', ['approve', /approve (\S+)/.exec(alice.screen())?.[1] ?? '']);
  await bob.after(() => bob.program.type('no'), /chat: $/);
  await bob.type('Not today');
  await expect.poll(alice.hasEnded).toBe(true);
  expect([alice.screen(), team.effects()]).toEqual([
    expect.stringMatching(/`bob` has refused.*Not today/s),
    [],
  ]);
});

test('an assistant leaves a note, and learns who must approve and who has refused', async () => {
  const team = await openTeam(promote, { facts });
  const { client } = await inThisProcess.serve(team.folders.alice);
  const call = async (name: string, given: Record<string, unknown>) =>
    (await client.callTool({ name, arguments: given })).structuredContent as Record<string, string>;
  const { run } = await call('start_runbook', { page: 'a.md' });
  const ask = () => call('run_step', { run, step: 'promote' });
  const approve = (asked: Record<string, string>) => asked['command']?.split(' ').slice(1) ?? [];
  await call('add_note', { run, text: 'The primary is gone' });
  const first = await ask();
  expect(first).toMatchObject({ needs_second_person: true });
  expect(await team.use('alice', approve(first), 'live')).toContain('The primary is gone');
  const second = await ask();
  expect(second).toMatchObject({ approver: 'a second person, other than alice' });
  const bob = await team.start('bob', approve(second));
  await bob.after(() => bob.program.type('no'), /chat: $/);
  await bob.type('It is back');
  expect(await ask()).toMatchObject({
    state: 'refused',
    refused_by: 'bob',
    reason: expect.stringContaining('It is back'),
  });
  await call('end_run', { run });
  expect(team.effects()).toEqual([]);
});

test('while a refusal stands, a typed command that may change something needs the second person too', async () => {
  const team = await openTeam(promote, { facts });
  const alice = await team.start('alice', guide, 'y');
  const bob = await team.start('bob', ['approve', alice.request ?? '']);
  await bob.after(() => bob.program.type('no'), /chat: $/);
  await alice.after(() => bob.type('Not today'));
  await alice.type('! echo $((6*7))');
  expect(alice.news).toMatch(/command-1: done.*42/s);

  const typed = `! echo promote db-a >>${team.effectsFile}`;
  await alice.type(typed);
  expect(team.effects()).toEqual([]);
  await alice.type('y');
  await alice.after(alice.program.pressCtrlC);
  expect(alice.news).toContain('after a refusal nobody may go on alone');
  for (const line of [typed, 'y']) await alice.type(line);
  const carol = await team.start('carol', ['approve', alice.request ?? '']);
  expect(carol.news).toMatch(/! `bob` has refused `promote` at .*: Not today/);
  await alice.after(() => carol.type('live'), /command-2: done.*› $/s);
  expect(team.effects()).toEqual(['promote db-a']);
  expect(alice.news).toContain('`bob` has refused this step');
});
