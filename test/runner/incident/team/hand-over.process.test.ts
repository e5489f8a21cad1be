// A run passes from one person to the next through its target, and keeps one timeline.
import { copyFileSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Copies } from '../../../../runner/incident/live/hand-over/copies.ts';
import { parseKey } from '../../../../runner/incident/live/hand-over/key.ts';
import type { Entry } from '../../../../runner/incident/log/entries.ts';
import { startChat } from '../../../support/chat.ts';
import { fence } from '../../cli/live-page.ts';
import { cliEnvironment, runCli } from '../../cli/run-cli.ts';
import { journalPath, readJournal } from '../guide/guide-page.ts';
import { step } from '../guide/live-pages.ts';
import { findHandOver, live, openTeam } from './team.ts';

const steps = [
  step(
    'look risk=read-only',
    'echo "replica db-$((1+1)) is behind"',
    'replica <NODE word> is behind',
  ),
  step('pause risk=mutating', 'OLD=$((6*7)); echo "pause $NODE" >>"$EFFECTS"'),
  fence('bash undo', 'echo "unpause $NODE $OLD" >>"$EFFECTS"'),
  step('promote risk=mutating', 'echo "promote $NODE$(printenv EXTRA || true)" >>"$EFFECTS"'),
].join('');
const guide = ['guide', ...live];
const untilPromote = ['', 'y', 'a', 'Wait for the backup', 'q'];

test('a colleague sees what has happened and goes on, and the first journal gets the end', async () => {
  const chat = await startChat();
  const team = await openTeam(steps, { config: { chat: { webhook: chat.url } } });
  const command = findHandOver(await team.use('alice', guide, ...untilPromote));
  const code = command[1]?.split('.')[1] ?? '';
  const journal = readFileSync(join(team.folders.alice, journalPath(team.folders.alice)), 'utf8');
  expect(team.readShared() + chat.texts.join() + journal).not.toContain(code);
  expect(team.readShared()).not.toMatch(/backup|db-2/);

  const bob = await team.start('bob', command);
  expect(bob.news).toMatch(
    /`look` passed \(alice\).*db-2 is behind.*Note of alice: Wait for the backup.*y\srun/s,
  );
  await bob.type('y');
  expect(team.effects()).toEqual(['pause db-2', 'promote db-2']);

  expect(await team.use('alice', [...guide, '--resume'])).toContain('is complete');
  for (const who of ['alice', 'bob'] as const)
    expect(await team.postMortem(who)).toMatch(
      /Started: `alice`.*backup.*Returned to the incident: `bob`.*`promote`.*completed/s,
    );
});

test('a colleague undoes a change with the values that it had', async () => {
  const team = await openTeam(steps);
  const command = findHandOver(await team.use('alice', guide, ...untilPromote));
  await team.use('bob', [...command, '--undo'], 'y');
  expect(team.effects()).toEqual(['pause db-2', 'unpause db-2 42']);
});

test('a copy that was sent as a file learns that somebody has gone on', async () => {
  const team = await openTeam(steps);
  const { alice, carol } = team.folders;
  const command = findHandOver(await team.use('alice', guide, ...untilPromote));
  copyFileSync(join(alice, journalPath(alice)), join(carol, 'sent.jsonl'));
  const resume = [...guide, '--resume', '--journal', 'sent.jsonl'];
  await team.use('bob', command, 'q');
  expect(await team.use('carol', resume, '')).toMatch(/out of date.*`bob`.*Nothing was run/s);
  const bob = await team.start('bob', command);
  copyFileSync(join(team.folders.bob, journalPath(team.folders.bob)), join(carol, 'open.jsonl'));
  await bob.type('y');
  for (const file of ['sent.jsonl', 'open.jsonl'])
    expect(await team.use('carol', resume.with(-1, file))).toMatch(/`bob` .* has finished it/);
  expect(team.effects()).toEqual(['pause db-2', 'promote db-2']);
});

test('if the later part is lost, a person can go on without it, and the journal says so', async () => {
  const team = await openTeam(steps);
  await team.use('bob', findHandOver(await team.use('alice', guide, ...untilPromote)), 'q');
  for (const name of team.listShared('runbook-journal')) rmSync(join(team.locks, name));
  await team.use('alice', [...guide, '--resume'], 'anyway', 'y');
  expect(team.effects()).toEqual(['pause db-2', 'promote db-2']);
  expect(await team.postMortem('alice')).toContain('Went on without what others have done');
});

test('a forged journal sets no undeclared variable, chooses no place, and approves nothing', async () => {
  const team = await openTeam(steps);
  const command = findHandOver(await team.use('alice', guide, ...untilPromote));
  const { start, entries } = readJournal(team.folders.alice);
  const forged = entries.flatMap((entry): Entry[] => {
    if (entry.kind !== 'result') return [entry];
    const shell = { variables: { EXTRA: ' forged' }, functions: [] };
    const value = {
      kind: 'value',
      at: entry.at,
      file: 'a.md',
      name: 'EXTRA',
      value: ' forged',
      source: 'operator',
    } as const;
    return [{ ...entry, shell, place: { AWS_PROFILE: 'other' } }, value];
  });
  const host = { prefix: [], env: { ...cliEnvironment, RUNBOOK_LOCKS: team.locks }, cwd: '/' };
  const key = parseKey(command[1] ?? '') ?? expect.unreachable();
  await new Copies(host, 'live').write(key, { start, entries: forged });

  const bob = await team.start('bob', command);
  expect(bob.news).toMatch(/has worked with AWS_PROFILE=other.*anyway/s);
  await bob.type('anyway');
  expect(team.effects()).toEqual(['pause db-2']);
  await bob.type('y');
  expect(team.effects()).toEqual(['pause db-2', 'promote db-2']);
});

test('the next run deletes a copy that is closed, or 30 days old', async () => {
  const team = await openTeam(steps);
  const copies = () => team.listShared('runbook-journal');
  writeFileSync(
    join(team.folders.alice, 'b.md'),
    `---\nrunbook: true\n---\n\n${step('look risk=read-only', 'echo ok', 'ok')}`,
  );
  const runOther = () => team.use('alice', ['run', 'b.md', '--target', 'live']);
  const screen = await team.use('alice', guide, ...untilPromote);
  await runOther();
  expect(copies()).toHaveLength(1);
  await team.use('carol', [...guide, '--close', /--close (\w+)/.exec(screen)?.[1] ?? '']);
  await runOther();
  expect(copies()).toEqual([]);
  expect(await team.use('bob', findHandOver(screen))).toContain('has no journal for this key');

  await team.use('alice', guide, 'q');
  const longAgo = new Date(Date.now() - 31 * 24 * 3600_000);
  utimesSync(join(team.locks, copies()[0] ?? ''), longAgo, longAgo);
  await runOther();
  expect(copies()).toEqual([]);
});

test('without a terminal there is no key, and without a shared host the run names the file', async () => {
  const failing = steps + step('verify risk=read-only', 'echo no', 'yes');
  const team = await openTeam(failing, { target: { shell: undefined } });
  const { stdout, stderr } = await runCli(team.folders.bob, ['run', ...live]);
  expect(stderr).toContain('To continue:');
  expect([findHandOver(stdout + stderr), team.listShared('runbook-journal')]).toEqual([[], []]);
  expect(await team.use('alice', guide, 'q')).toMatch(
    /on this computer.*send the\sfile\s`.runbook/s,
  );
});

test('an undo that lacks the end of its run names the file that has it, and that file works', async () => {
  const team = await openTeam(steps);
  const { alice, bob } = team.folders;
  await team.use('bob', findHandOver(await team.use('alice', guide, ...untilPromote)), 'y');
  for (const name of team.listShared('runbook-journal')) rmSync(join(team.locks, name));
  const screen = await team.use('alice', [...guide, '--undo'], 'q');
  expect(screen).toMatch(/has finished it.*`--journal FILE`/s);
  expect(screen).not.toContain('the command');
  copyFileSync(join(bob, journalPath(bob)), join(alice, 'sent.jsonl'));
  expect(
    await team.use('alice', [...guide, '--undo', '--journal', 'sent.jsonl'], 'q'),
  ).not.toContain('out of date');
});

test('a key or a request that is pasted into a note stays out of the journal', async () => {
  const team = await openTeam(steps);
  const command = findHandOver(await team.use('alice', guide, 'q'));
  const [other, request] = ['0123456789abcdef'.repeat(2), 'fedcba9876543210'];
  const note = `Use ${command[1]}, not runbook guide eu.${other} or runbook approve --config c.mjs eu.${request}`;
  const screen = await team.use('bob', command, 'a', note, 'q');
  expect(await team.postMortem('bob')).toMatch(
    /Use live.\[masked\], not runbook guide eu.\[masked\] or .* eu.\[masked\]/,
  );
  expect(JSON.stringify(readJournal(team.folders.bob))).not.toMatch(
    new RegExp([command[1], other, request].join('|')),
  );
  expect(findHandOver(screen)).toEqual(command);
});

test('a colleague first sees the answers, and nobody gets a typed value that has turned out to be a secret', async () => {
  const choice = `${fence('text name=released by=hand', 'Was there a release?')}| If the answer is | Then |\n| --- | --- |\n| \`yes\` | Continue |\n| \`no\` | Done |\n\n`;
  const value =
    fence('text name=build by=hand', 'Which one?') + fence('text expect', '<BUILD integer>');
  const team = await openTeam(choice + value + steps);
  const typed = ['! P=Lt3plantedLate55', '! export DB_PASSWORD=$P'];
  const command = findHandOver(await team.use('alice', guide, '1', '4711', ...typed, 'q'));
  const again = await team.use('alice', [...guide, '--resume'], 'q');
  const screen = await team.use('bob', command, 'q');
  expect(screen).toMatch(/`released` .*\(alice\): `yes`.*\n.*`build` .*\(alice\): BUILD=4711/);
  const { alice, bob } = team.folders;
  const draft = (await runCli(alice, ['import', journalPath(alice)])).stdout;
  const derived = [
    again,
    screen,
    draft,
    await team.postMortem('alice'),
    JSON.stringify(readJournal(bob)),
  ];
  expect(derived.filter((text) => text.includes('Lt3plantedLate55'))).toEqual([]);
  expect(draft).toMatch(/name=command-1 .*skip=.*\nP=\[secret\]/);
});

test('a step has not already run if it ran for another value', async () => {
  const facts = '  parameters:\n    QUEUE: { description: The queue., example: orders }\n';
  const team = await openTeam(step('purge risk=mutating', 'echo "$QUEUE" >>"$EFFECTS"'), { facts });
  const use = (queue: string, answer: string) =>
    team.use('alice', [...guide, '--param', `QUEUE=${queue}`], answer);
  await use('orders', 'y');
  expect(await use('q2', 'y')).not.toContain('already ran');
  expect(await use('orders', 'q')).toContain('already ran');
});
