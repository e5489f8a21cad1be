// Commands that are not on the page run under its policy, go into its journal, and become a draft.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import { RunValues } from '../../../../runner/authoring/import/run-values.ts';
import { fence } from '../../cli/live-page.ts';
import { runCli } from '../../cli/run-cli.ts';
import { journalPath } from '../guide/guide-page.ts';
import { step } from '../guide/live-pages.ts';
import { findHandOver, live, openTeam } from './team.ts';

const facts = '  parameters:\n    NODE: { description: The node., default: db-a }\n';
const pause =
  step('pause risk=mutating', 'SINCE=noon; echo "pause $NODE" >>"$EFFECTS"') +
  fence('bash undo', 'echo "unpause $NODE" >>"$EFFECTS"');
const look = `${step('look risk=read-only', 'echo "stuck on $NODE"')}| If it reports | Then |\n| --- | --- |\n| \`fine\` | Done |\n| anything else | Stop: call the data team |\n\n`;
const guide = ['guide', ...live];

test('typed commands run in the shell of the run, also after its hand-over, and block no undo', async () => {
  const team = await openTeam(pause + look, { facts });
  const first = await team.use('alice', guide, 'y', '!echo "since $SINCE"', '', '');
  expect(first).toMatch(/command-1: done.*since noon.*Stop here and hand over/s);

  const command = findHandOver(first);
  const fix = `! echo 'kick db-a' | tee -a "$EFFECTS"`;
  const second = await team.use('bob', command, fix, 'y', '!cat /no/such/file', '');
  expect(second).toMatch(
    /alice typed: echo.*2 changes are in effect.*`command-2` \(typed: `echo 'kick/s,
  );
  expect(await team.postMortem('bob')).toMatch(
    /Typed `command-2` at `look`.*kick db-a.*`command-3`: failed.*No such file/s,
  );
  await team.use('carol', [...command, '--undo'], 'y');
  expect(team.effects()).toEqual(['pause db-a', 'kick db-a', 'unpause db-a']);
  expect(await team.postMortem('carol')).toMatch(/Changes in effect: `command-2` [^,]*$/m);
});

test('the policy decides about a typed command, as about a step without a risk', async () => {
  const policy = { unclassed: 'confirm', mutating: 'refuse' };
  const team = await openTeam(look, { facts, target: { policy } });
  const alice = await team.start('alice', guide, '!touch "$EFFECTS"');
  expect(alice.news).toMatch(/refuses the mutating.*nothing was run/s);
  for (const line of ['!echo $((40+1))', '', '!echo $((40+2))', 'y', 'live', '!echo "a'])
    await alice.type(line);
  expect(alice.program.screen()).toMatch(
    /has not run.*Type `live`.*done.*^ +42$.*not a whole command/ms,
  );
  expect(alice.program.screen()).not.toMatch(/^ +41$/m);
  expect(team.effects()).toEqual([]);
});

test('typing the command of a step does not get around its second person', async () => {
  const code = 'echo promote >>"$EFFECTS"';
  const team = await openTeam(step('promote risk=mutating second-person', code));
  const alice = await team.start('alice', guide, `!${code}`, 'y');
  expect(team.effects()).toEqual([]);
  const request = ['approve', alice.request ?? ''];
  await alice.after(async () =>
    expect(await team.use('bob', request, 'live')).toContain('not on the page'),
  );
  expect(team.effects()).toEqual(['promote']);
});

test('a journal becomes a draft that runs with other values, and that overwrites nothing', async () => {
  const team = await openTeam(look, { facts });
  const typed = [
    `!echo "kick db-a" | tee -a "$EFFECTS"`,
    'y',
    `!printf '<%s>\\n' db-a db-ab`,
    '!false',
  ];
  await team.use('alice', guide, '', ...typed, '');
  const folder = team.folders.alice;
  const importIt = () => runCli(folder, ['import', journalPath(folder), '--to', 'drafts']);
  expect((await importIt()).stderr).toContain('output of a real system');
  expect((await importIt()).stderr).toContain('already exists');
  const [name = ''] = readdirSync(join(folder, 'drafts'));
  const draft = readFileSync(join(folder, 'drafts', name), 'utf8');
  expect(name).toMatch(/^_/);
  expect(draft).toMatch(/^draft: true$.*left `a.md` at its step `look`.*stuck on db-a/ms);
  expect(new Set(draft.match(/risk=\S+/g))).toEqual(new Set(['risk=unknown']));

  writeFileSync(join(folder, 'b.md'), draft);
  const args = ['run', 'b.md', '--target', 'live', '--param', 'NODE=db-z'];
  const { exitCode, stdout, stderr } = await runCli(folder, args);
  expect([exitCode, team.effects()], stdout + stderr).toEqual([0, ['kick db-a', 'kick db-z']]);
});

test('a folder of journals becomes drafts, and no journal is copied', async () => {
  const team = await openTeam(look, { facts });
  const folder = team.folders.alice;
  await team.use('alice', [...guide, '--param', 'NODE=q4'], '!echo q4', 'q');
  const typed = journalPath(folder);
  await team.use('alice', [...guide, '--journal', '.runbook/journal/plain.txt'], 'q');
  const { stdout, stderr } = await runCli(folder, ['import', '.runbook/journal', '--to', 'drafts']);
  expect.soft(readdirSync(join(folder, 'drafts'))).toEqual([`_${basename(typed, '.jsonl')}.md`]);
  expect.soft(stdout).toContain('left out  .runbook/journal/plain.txt');
  expect(stderr).toContain('`command-1` still has `q4`, the value of `NODE`');
});

test.for(['rm -rf mydata', 'shred mydata', 'wipe'])(
  'typed, `%s` has the class that it has as a step without a risk',
  async (code) => {
    const define = step('define', 'wipe() { shred /srv/mydata; }');
    const team = await openTeam(define + step('same', code));
    const alice = await team.start('alice', guide, '');
    const [, ofStep] = /same {2}((?:mutating|destructive) \(.*?\))/.exec(alice.news) ?? [];
    await alice.type(`!${code}`);
    expect(alice.news).toContain(`command-1  ${ofStep}`);
  },
);

test.for([
  ['ssh db-1 uptime', 'ssh "$NODE" uptime'],
  ['curl http://db-1:80/x db-10 old-db-1', 'curl "http://$NODE:80/x" db-10 old-db-1'],
  [`psql -c 'ping db-1'`, 'psql -c "ping $NODE"'],
  [`awk '$1 == "db-1"' db-1.*`, `awk '$1 == "db-1"' db-1.*`],
  ['echo "$(ping db-1)"', 'echo "$(ping "$NODE")"'],
])('in a draft, `%s` becomes `%s`', ([typed = '', drafted]) => {
  expect(new RunValues().nameInCommand(typed, { NODE: 'db-1' })).toBe(drafted);
});
