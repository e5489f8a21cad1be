// What an undo needs, and a journal must not have, is in a file of the operator's own until the undo has passed.
import { existsSync, mkdirSync, readFileSync, rmSync, statSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fence, livePage } from '../../cli/live-page.ts';
import { inFolder } from '../../consent/person.ts';
import { journalPath } from './guide-page.ts';

const old = "primary_conninfo = 'host=old-primary password=Made4UpPw9'\n";
const change = (code: string, undo: string) =>
  fence('bash name=change risk=mutating', code) + fence('bash undo', undo);
const replace = change('OLD=$(cat conf) && echo new >conf', 'echo "$OLD" >conf');

async function open(body: string, facts = '') {
  const opened = await livePage(body, facts, { conf: old });
  const { folder, runbook } = opened;
  const run = async (words = '', env = {}) => {
    const ran = await runbook(`run a.md --target here ${words}`.trim(), env);
    return { ...ran, file: /`(\/[^`]+\.jsonl)`/.exec(ran.stderr)?.[1] ?? '' };
  };
  const undo = (...answers: string[]) =>
    inFolder(folder, ['guide', 'a.md', '--target', 'here', '--undo'], () => answers.shift());
  const read = (name: string) => readFileSync(join(folder, name), 'utf8');
  return { ...opened, run, undo, read };
}

test('the old text of a file with a password is kept for its owner alone, until it is back', async () => {
  const { run, undo, read, folder } = await open(replace);
  const { stderr, file } = await run();
  expect(stderr).toMatch(/withholds `OLD`.* until the undo has passed or 30 days are over/);
  expect([statSync(file).mode & 0o777, file.startsWith(folder)]).toEqual([0o600, false]);
  expect((await undo('y')) + read(journalPath(folder))).not.toContain('Made4UpPw9');
  expect([read('conf'), existsSync(file)]).toEqual([old, false]);
});

test.for([
  ['another account has it', (file: string) => rmSync(file)],
  ['it is older than 30 days', (file: string) => utimesSync(file, 0, Date.now() / 1000 - 2.6e6)],
] as const)('the undo waits for the value if %s', async ([, lose]) => {
  const { run, undo, read } = await open(replace.replace('OLD=$(cat conf)', 'read -r OLD <conf'));
  const { file } = await run();
  lose(file);
  expect(await undo('y')).toContain('first set OLD');
  expect([read('conf'), existsSync(file)]).toEqual(['new\n', false]);
});

test('a change does not begin if its old value cannot be saved', async () => {
  const look = fence('bash name=look risk=read-only', 'OLD=$(cat conf)');
  const { run, read, folder } = await open(look + change('echo new >conf', 'echo "$OLD" >conf'));
  const { stderr, exitCode } = await run('', { XDG_STATE_HOME: join(folder, 'conf') });
  expect(stderr).toContain('Cannot save a value for an undo');
  expect([exitCode, read('conf')]).toEqual([3, old]);
});

test('a change does not begin if its old value is too large to be saved', async () => {
  const look = fence('bash name=look risk=read-only', 'OLD=$(seq 700000)');
  const { run, read } = await open(look + change('echo new >conf', 'echo "$OLD" >conf'));
  const { stderr, exitCode } = await run();
  expect(stderr).toContain('Cannot save `OLD` for an undo: it has more than 4 MiB');
  expect([exitCode, read('conf')]).toEqual([3, old]);
});

test.for([
  ['cannot be saved', replace, (folder: string) => ({ XDG_STATE_HOME: join(folder, 'conf') })],
  ['is too large', replace.replace('cat conf', 'seq 2000000'), () => ({})],
] as const)('no undo is offered if a value that the change sets %s', async ([, body, env]) => {
  const { run, folder } = await open(body);
  const { stderr } = await run('', env(folder));
  expect(stderr).toContain('• `change`: its undo lacks `OLD`');
  expect(stderr).not.toContain('--undo');
});

test('a secret that the operator has given is saved nowhere, and asked for again', async () => {
  const { run, undo, effects } = await open(
    change('export PGPASSWORD=$ADMIN', 'printenv PGPASSWORD >effects'),
    '  parameters:\n    ADMIN: { description: The password., type: secret, example: abcdefgh }\n',
  );
  const { stderr, file } = await run('--param ADMIN=made-up-word');
  expect([stderr, file]).toEqual([expect.stringContaining('--undo'), '']);
  await undo('made-up-word', 'y');
  expect(effects()).toEqual(['made-up-word']);
});

test('a secret that a step has captured is not asked for, and stays masked', async () => {
  const look = fence('bash name=look risk=read-only', 'printf %s-up-word made');
  const { run, undo, effects } = await open(
    look +
      fence('text expect', '<WORD secret>') +
      change('OLD="a $WORD"', 'echo "$OLD" | tee effects'),
  );
  await run();
  expect(await undo('y')).not.toContain('made-up-word');
  expect(effects()).toEqual(['a made-up-word']);
});

test('a long value is in the journal once, however many turns of a loop need it', async () => {
  const hosts = Array.from(
    { length: 4 },
    (_, index) => `database-${index}.storage.example.invalid`,
  );
  const { run, undo, read, folder, effects } = await open(
    change('true', 'echo "$HOST of $HOSTS" >>effects').replace('mutating', 'mutating each=HOST'),
    `  parameters:\n    HOSTS: { description: The hosts., type: list, example: a, default: ${hosts.join(' ')} }\n`,
  );
  await run();
  // The other is the entry of the parameter.
  expect(read(journalPath(folder)).split(hosts.join(' ')).length - 1).toBe(2);
  await undo('y', 'y', 'y', 'y');
  expect(effects()).toEqual(hosts.toReversed().map((host) => `${host} of ${hosts.join(' ')}`));
});

test('a newer journal that cannot be read is an error, and no reason to undo an older run', async () => {
  const { run, undo, read, folder } = await open(replace);
  await run();
  mkdirSync(join(folder, '.runbook/journal/29990101T000000Z-a.jsonl'));
  expect(await undo('y')).toContain('29990101T000000Z-a.jsonl` could not be read');
  expect(read('conf')).toBe('new\n');
});
