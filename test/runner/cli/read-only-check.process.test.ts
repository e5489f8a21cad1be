// `run --read-only` against a mock tool, whose answers are files, and what the record and the site make of the result.
import { chmodSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { readChecks } from '../../../runner/index.ts';
import { english } from '../../../starlight/labels/translate.ts';
import { describeCheck } from '../../../starlight/text/check-summary.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { table } from '../plan/walk/walk-pages.ts';
import { fence } from './live-page.ts';
import { page, readIfThere, runCli } from './run-cli.ts';

const read = (name: string, words = '') =>
  fence(`bash name=${name} risk=read-only`, `cloud ${name} ${words}`);
const change = (name: string, words = '') =>
  fence(`bash name=${name} risk=mutating undo="unneeded: a test"`, `cloud ${name} ${words}`);
const sample = (text: string) => fence('text expect', text);
const declare = (parameters: object) => `  parameters: ${JSON.stringify(parameters)}\n`;
const node = { description: 'A node.', example: 'db-a', label: 'node' };

const lag = page(
  `## Steps\n\n${read('status')}${table(
    '`lagging` | [Restart](#restart)',
    '`denied` | Stop: ask for access',
    'no answer | [Restart](#restart)',
    '`in sync` | [Verification](#verification)',
    'anything else | Stop: call the team',
  )}### Restart\n\n${change('restart')}## Verification\n\n${read('verify')}${sample('healthy')}`,
  '  alerts: [ReplicaLag]\n',
);
const drain = page(
  `## Steps\n\n${read('list')}${sample('3 nodes')}${read('plan', '"$NODE"')}${change('drain', '"$NODE" "$REASON"')}## Verification\n\n${read('drained')}${sample('drained')}`,
  declare({ NODE: node, REASON: { description: 'Why.', example: 'repair' } }),
);
const answers = { status: 'echo in sync', verify: 'echo healthy', list: 'echo 3 nodes' };

async function createProject(target: object = {}, files: Record<string, string> = {}) {
  const config = {
    path: ['bin'],
    targets: { staging: { policy: 'open', ...target } },
    rules: { 'check/unverified-change': 'off' },
  };
  const folder = await scratchFolder({
    'docs/lag.md': lag,
    'docs/drain.md': drain,
    'bin/cloud': '#!/bin/sh\necho "$*" >> calls\n[ ! -e "answers/$1" ] || . "./answers/$1"\n',
    ...Object.fromEntries(Object.entries(answers).map(([name, text]) => [`answers/${name}`, text])),
    'runbook.config.mjs': `export const config = ${JSON.stringify(config)};`,
    ...files,
  });
  chmodSync(join(folder, 'bin/cloud'), 0o755);
  const runbook = async (words: string) => {
    rmSync(join(folder, 'calls'), { force: true });
    const result = await runCli(folder, words.split(' '));
    const calls = readIfThere(join(folder, 'calls'))?.trim().split('\n') ?? [];
    return { ...result, calls };
  };
  const check = async (more = '') => {
    const result = await runbook(`run docs --target staging --read-only ${more}`.trim());
    const entries = (await readChecks(folder)).map((each) => [each.checked.slice(5, -3), each]);
    return { ...result, recorded: Object.fromEntries(entries) };
  };
  return { folder, runbook, check };
}

describe('the check', () => {
  test('runs the steps above the first change, and the Verification only of an alert’s page', async () => {
    const { check } = await createProject();
    const { exitCode, calls, stdout, recorded } = await check('--param NODE=db-b');
    expect(calls).toEqual(['list', 'plan db-b', 'status', 'verify']);
    expect(stdout).toContain('4 of 7 steps ran as written on staging, in 2 of 2 pages.');
    expect(stdout).not.toContain('passed');
    expect(exitCode).toBe(0);
    expect(describeCheck(recorded.lag, english)).toMatch(
      /^2 of 3 steps ran on staging on \d+ \w+ \d{4}, in a check that only reads\.$/,
    );
  });

  test.for([
    ['a renamed command', 'cloud-status', 'failed'],
    ['a lost permission, although a row knows it', 'echo "error: denied" >&2; exit 1', 'failed'],
    ['a lost right to sudo', 'echo "sudo: a password is required" >&2; exit 1', 'failed'],
    ['a moved endpoint', 'echo "cloud: Connection refused" >&2; exit 7', 'differs'],
  ])('finds %s', async ([, answer = '', result]) => {
    const { check } = await createProject({}, { 'answers/status': answer });
    const { exitCode, stdout, recorded } = await check();
    expect(recorded.lag).toMatchObject({ result, step: 'status', ran: 0 });
    expect(stdout).toMatch(/docs\/lag.md:\d+ {2}status/);
    expect(exitCode).toBe(1);
  });

  test('finds changed output, and records none of it, and no value', async () => {
    const files = { 'answers/list': 'echo 3 nodes', 'answers/verify': 'echo private-word' };
    const { folder, check, runbook } = await createProject({}, files);
    const { exitCode, stdout, recorded } = await check('--param NODE=private-node');
    expect(stdout).toContain('private-word');
    expect(recorded.lag).toMatchObject({ result: 'differs', step: 'verify', ran: 1 });
    expect(exitCode).toBe(1);
    expect((await runbook('record')).stdout).toContain('2 read-only checks');
    const search = ['-r', 'private-', '.runbook', 'runbook-record.json'];
    expect(await execa('grep', search, { cwd: folder, reject: false })).toMatchObject({
      exitCode: 1,
    });
  });

  test('ends at a row that says `Done`, without the Verification', async () => {
    const files = { 'docs/lag.md': lag.replace('[Verification](#verification)', 'Done') };
    const { check } = await createProject({}, files);
    const { exitCode, calls } = await check('--param NODE=db-b');
    expect(calls).toEqual(['list', 'plan db-b', 'status']);
    expect(exitCode).toBe(0);
  });

  test('does not count output that only takes `anything else`', async () => {
    const { check } = await createProject({}, { 'answers/status': 'echo synchronized' });
    const { exitCode, stdout, recorded } = await check();
    expect(stdout).toMatch(/proves nothing.*synchronized/s);
    expect(recorded.lag).toMatchObject({ result: 'unclear', ran: 1, unproved: 1 });
    expect(exitCode).toBe(3);
  });

  test('holds an unwell system against no page', async () => {
    const { check } = await createProject(
      {},
      {
        'answers/status': 'echo lagging',
        'answers/verify': 'echo 40 s behind',
        'answers/list': 'echo 2 nodes',
      },
    );
    const { exitCode, calls, recorded } = await check();
    expect(calls).toEqual(['list', 'status', 'verify']);
    expect(recorded).toMatchObject({ lag: { result: 'unwell' }, drain: { result: 'unclear' } });
    expect(exitCode).toBe(4);
  });

  test('takes a row that goes on to the fix for a problem, if the Verification agrees', async () => {
    const rows = table('`lagging` | Continue', '`in sync` | [Verification](#verification)');
    const body = `## Steps\n\n${read('status')}${rows}${change('restart')}## Verification\n\n${read('verify')}${sample('healthy')}`;
    const { check } = await createProject(
      {},
      {
        'docs/lag.md': page(body, '  alerts: [ReplicaLag]\n'),
        'answers/status': 'echo lagging',
        'answers/verify': 'echo 40 s behind',
      },
    );
    expect((await check()).recorded.lag).toMatchObject({ result: 'unwell', step: 'status' });
  });

  test('names a page that lacks a value or has a mistake, and runs the rest', async () => {
    const wrong = page(fence('bash risk=harmless', 'cloud wrong'));
    const { check } = await createProject({}, { 'docs/wrong.md': wrong });
    const { exitCode, calls, stdout, recorded } = await check();
    expect(calls).toEqual(['list', 'status', 'verify']);
    expect(stdout).toMatch(/docs\/drain.md {2}NODE\n.*mistake:\n {2}docs\/wrong.md/s);
    expect(recorded.drain).toMatchObject({ ran: 1, lacking: ['NODE'] });
    expect(exitCode).toBe(2);
  });

  test('runs no step with a variable that nothing has set', async () => {
    const files = { 'a.md': page(read('list') + read('logs', '-n $NAMESPACE')) };
    const { runbook } = await createProject({}, files);
    expect(await runbook('run a.md --target staging --read-only')).toMatchObject({
      calls: ['list'],
      exitCode: 0,
      stdout: expect.stringContaining('a.md  NAMESPACE (declare it'),
    });
  });

  test('leaves out a Verification that needs a value from a step below the first change', async () => {
    const body = `## Steps\n\n${change('create')}${sample('<ID word>')}## Verification\n\n${read('show', '"$ID"')}`;
    const { runbook } = await createProject({}, { 'a.md': page(body, '  alerts: [Missing]\n') });
    expect(await runbook('run a.md --target staging --read-only')).toMatchObject({
      calls: [],
      exitCode: 3,
    });
  });

  test('goes on after a failure of an imported page, and says nothing of one with no safe step', async () => {
    const imported = (body: string) => page(body, '  tags: [imported]\n');
    const { runbook } = await createProject(
      {},
      {
        'old/a.md': imported(read('gone') + read('list')),
        'old/b.md': imported(fence('bash risk=unknown', 'cloud other')),
        'answers/gone': 'echo "error: unknown command" >&2; exit 2',
      },
    );
    const { calls, stdout, exitCode } = await runbook('run old --target staging --read-only');
    expect(calls).toEqual(['gone', 'list']);
    expect(stdout).not.toContain('b.md');
    expect(exitCode).toBe(1);
  });

  test.for([
    ['--read-only', 'needs `--target`'],
    ['--read-only --target staging --rollback', '`--rollback` does not apply'],
  ])('refuses %s', async ([words, message]) => {
    const { runbook } = await createProject();
    const stderr = expect.stringContaining(message ?? '');
    expect(await runbook(`run docs ${words}`)).toMatchObject({ exitCode: 2, calls: [], stderr });
  });
});

describe('the parameters of a target', () => {
  const run = 'run docs/drain.md --target staging';

  test('rank below the labels of an alert, and are shown before a change', async () => {
    const parameters = { NODE: 'db-a', REASON: 'routine' };
    const files = { 'alert.json': '{ "node": "db-c" }' };
    const { runbook } = await createProject({ parameters }, files);
    const { calls, stderr } = await runbook(`${run} --alert alert.json`);
    expect(calls).toContain('drain db-c routine');
    expect(stderr).toContain('the target `staging` supplies REASON=routine');
    expect(stderr).not.toContain('db-a');
  });

  test('reach a linked page in place of its default, and a secret among them is masked', async () => {
    const token = { description: 'A token.', type: 'secret', example: 'example-token' };
    const files = {
      'a.md': page(
        read('list') +
          table('`3 nodes` | Continue with [Other](b.md)', 'anything else | Stop: ask'),
        declare({ TOKEN: token }),
      ),
      'b.md': page(
        read('use', '"$URL" "$TOKEN"'),
        declare({ URL: { description: 'Where.', default: 'production' }, TOKEN: token }),
      ),
    };
    const parameters = { URL: 'staging', TOKEN: 'made-up-word' };
    const { runbook } = await createProject({ parameters }, files);
    const { calls, stdout, stderr } = await runbook('run a.md --target staging');
    expect(calls, stderr).toContain('use staging made-up-word');
    const planned = await runbook('plan docs/lag.md --target staging --json');
    expect(stdout + stderr + planned.stdout).not.toContain('made-up-word');
  });

  test('for the check never aim a change', async () => {
    const target = { parameters: { REASON: 'routine' }, checkParameters: { NODE: 'db-a' } };
    const { runbook, check } = await createProject(target);
    expect((await check()).calls).toContain('plan db-a');
    const stderr = expect.stringContaining('needs a value for `NODE`');
    expect(await runbook(run)).toMatchObject({ exitCode: 2, calls: [], stderr });
  });
});

test('the checks of different pages merge in git, and a conflict keeps the newer check', async () => {
  const { folder, runbook } = await createProject({}, { '.gitignore': 'calls\n.runbook\n' });
  const git = (words: string) =>
    execa('git', `-c user.name=a -c user.email=a@example.com ${words}`.split(' '), {
      cwd: folder,
      reject: false,
    });
  const commitCheck = async (branch: string, path: string): Promise<void> => {
    await git(`checkout -B ${branch} main`);
    await runbook(`run ${path} --target staging --read-only`);
    await runbook('record');
    rmSync(join(folder, '.runbook'), { recursive: true });
    await git('add .');
    await git('commit -m check');
  };
  for (const words of ['init -b main', 'add .', 'commit -m pages']) await git(words);
  await commitCheck('main', 'docs');
  await commitCheck('one', 'docs/lag.md');
  await commitCheck('other', 'docs/drain.md');
  expect(await git('merge one')).toMatchObject({ exitCode: 0 });

  writeFileSync(join(folder, 'answers/verify'), 'echo changed');
  await commitCheck('newer', 'docs/lag.md');
  expect(await git('merge other')).toMatchObject({ exitCode: 1 });
  expect(await readChecks(folder)).toMatchObject([{ result: 'ran' }, { result: 'differs' }]);
});

test('`init --nightly` writes only a scheduled job, whose command checks the pages', async () => {
  const { folder, runbook } = await createProject();
  const path = '.github/workflows/check-staging.yml';
  expect(JSON.parse((await runbook('init --nightly staging --json')).stdout).written).toEqual([
    path,
  ]);
  const { on, jobs } = parse(readFileSync(join(folder, path), 'utf8'));
  expect(on.schedule).toHaveLength(1);
  const command = jobs.check.steps.findLast((step: { run?: string }) => step.run).run;
  expect(await runbook(command.trim().replace('npx --no runbook ', ''))).toMatchObject({
    exitCode: 0,
    calls: ['list', 'status', 'verify'],
  });
  expect((await runbook('init --nightly stagign')).stderr).toContain('expected `staging`');
});
