// Promise 2, for live runs: whoever gives the orders, the page is checked and locked, the journal is true, and the changes
// that are in effect can be taken back.

import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, onTestFinished, test } from 'vitest';
import { createProgram } from '../../runner/cli/program.ts';
import { readLocalRecord } from '../../runner/results/files/local-record.ts';
import type { Io } from '../../runner/system/io.ts';
import { check, effect, fence, livePage } from '../runner/cli/live-page.ts';
import { cliEnvironment, main, node, page, runCli, startCli } from '../runner/cli/run-cli.ts';
import { inFolder } from '../runner/consent/person.ts';
import { journalPath } from '../runner/incident/guide/guide-page.ts';
import { table } from '../runner/plan/walk/walk-pages.ts';
import { approve, connect } from '../runner/servers/mcp/assistant.ts';
import { patience, startChat } from '../support/chat.ts';
import { needsPrograms } from '../support/needs.ts';
import { scratchFolder } from '../support/scratch.ts';
import { startSshServer } from '../support/ssh-server.ts';

const pause = effect('pause') + fence('bash undo', 'echo resume >>effects');
const failing = fence('bash name=caught-up risk=read-only', 'test -e caught-up');
const waiting = fence(
  'bash name=wait risk=read-only timeout=5m',
  'until [ -e go ]; do sleep 0.05; done',
);
const config = (more: object) =>
  `export const config = ${JSON.stringify({ template: [], rules: { 'check/unverified-change': 'off' }, targets: { here: { policy: 'open' } }, ...more })};`;

/** A way goes through `a.md` on a target, agrees to each step, and leaves at the first that does not pass. */
type Way = (folder: string, target: string) => Promise<string>;

const call =
  (command: string): Way =>
  async (folder, target) => {
    const args = [command, 'a.md', '--target', target, '--confirm', target];
    const { stdout, stderr } = await runCli(folder, args);
    return stdout + stderr;
  };

const guide = (folder: string, words: readonly string[]) =>
  inFolder(folder, ['guide', '--yes-read-only', ...words], (prompt) =>
    /^y.run/.test(prompt) ? 'y' : undefined,
  );

const commands: Record<string, Way> = {
  run: call('run'),
  update: call('update'),
  vacuity: call('vacuity'),
  guide: (folder, target) => guide(folder, ['a.md', '--target', target, '--confirm', target]),
  async watch(folder, target) {
    const child = startCli(folder, ['watch', 'a.md', '--target', target], { all: true });
    onTestFinished(() => void child.kill('SIGKILL'));
    let output = '';
    child.all?.on('data', (text) => {
      output += text;
    });
    await expect.poll(() => output, patience).toMatch(/watching|error/i);
    child.kill('SIGINT');
    await child;
    return output;
  },
  async mcp(folder, target) {
    const assistant = await connect(folder, ['--target', target], { path: 'a.md' });
    const started = await assistant.call('start_runbook', { page: 'a.md' });
    if (started.isError) return started.text;
    const { run } = started.data;
    let told = '';
    for (let step: unknown = started.data['next']; step;) {
      let answer = await assistant.call('run_step', { run, step });
      if (answer.data['state'] === 'needs-approval') {
        await approve(folder, answer, target);
        answer = await assistant.call('run_step', { run, step });
      }
      told += answer.text;
      step = answer.data['outcome'] === 'pass' && answer.data['next'];
    }
    return told + (await assistant.call('end_run', { run })).text;
  },
};

const useLibrary = async (cwd: string, ...target: string[]) => {
  const program = join(import.meta.dirname, 'library-run.ts');
  const options = { cwd, env: cliEnvironment, extendEnv: false, all: true, reject: false } as const;
  return (await execa(node, [program, ...target], options)).all;
};

const ways = { ...commands, 'the library': useLibrary };

/** Starts a run that has made its change, and waits at its next step until the file `go` exists. */
async function holdPage(folder: string, target = 'here') {
  const child = startCli(folder, ['run', 'a.md', '--target', target], {
    env: { USER: 'root', SUDO_USER: 'first-operator' },
  });
  const finish = () => {
    writeFileSync(join(folder, 'go'), '');
    return child;
  };
  onTestFinished(async () => void (await finish()));
  await expect.poll(() => existsSync(join(folder, 'effects')), patience).toBe(true);
  return { child, finish };
}

const listLocks = (folder: string) =>
  readdirSync(join(folder, '.runbook/locks')).filter((name) => name.startsWith('runbook-lock'));

const readPostMortem = async (folder: string) =>
  (await runCli(folder, ['journal', journalPath(folder)])).stdout;

test('every command that takes a target is tried', () => {
  const program = createProgram({ env: {} } as Io, {
    version: '0',
    called: undefined,
    onExit: () => undefined,
  });
  const withTarget = program.commands
    .filter(({ options }) => options.some(({ long }) => long === '--target'))
    .map((command) => command.name());
  // The first executes nothing, and the second only read-only steps.
  expect(withTarget.toSorted()).toEqual([...Object.keys(commands), 'plan', 'receive'].toSorted());
});

test('the library puts a test into the record', async () => {
  const { folder } = await livePage(check('look', 'fine'));
  expect(await useLibrary(folder)).toMatch(/^pass/);
  expect(readLocalRecord(folder)).toMatchObject([{ file: 'a.md', outcome: 'pass' }]);
});

describe.each(Object.entries(ways))('%s', (_, way) => {
  test('says what is in effect after a failure, also in the chat, and its command takes that back', async () => {
    const chat = await startChat();
    const { folder, effects } = await livePage(pause + failing + effect('promote'), '', {
      'runbook.config.mjs': config({ chat: { webhook: chat.url } }),
    });
    const told = await way(folder, 'here');
    expect(told).toContain('1 change is in effect on `here`:\n• `pause`\n');
    expect(await readPostMortem(folder)).toMatch(
      /- Outcome: (?:failed|quit before the end,) at `caught-up`\n- Changes in effect: `pause`\n/,
    );
    expect(chat.texts).toEqual([
      expect.stringMatching(/ started .* on `here`\.\nIts first change is `pause`/),
      expect.stringMatching(/ ended .*\nChanges in effect: 'pause'\nOutcome: .* at 'caught-up'/),
    ]);

    const [, command = ''] = /^ {4}runbook guide (.* --undo .*)$/m.exec(told) ?? [];
    expect(await guide(folder, command.split(' '))).toContain('No change is in effect any more');
    expect(effects()).toEqual(['pause', 'resume']);
    expect(await readPostMortem(folder)).toContain('all changes were undone');
  });

  test('is refused while a colleague runs the page, and learns who that is', async () => {
    const { folder, effects } = await livePage(pause + waiting);
    const first = await holdPage(folder);
    expect(await way(folder, 'here')).toMatch(/is locked on `here` by first-operator on /);
    expect([(await first.finish()).exitCode, effects()]).toEqual([0, ['pause']]);
  });

  test.each([
    ['on the main path', effect('promote', 'risk=destructive')],
    ['in Teardown', `## Teardown\n\n${effect('promote', 'risk=destructive')}`],
    [
      'in a remedy that may follow',
      `${fence('bash name=ask risk=read-only', 'echo down')}${table('`down` | [Promote](#promote)', 'nothing | Done')}## Promote\n\n${effect('promote', 'risk=destructive')}`,
    ],
  ])('makes no change if the policy refuses a later step %s', async (_where, later) => {
    const policy = { mutating: 'run', destructive: 'refuse' };
    const { folder, effects } = await livePage(check('look', 'fine') + pause + later, '', {
      'runbook.config.mjs': config({ targets: { here: { policy } } }),
    });
    const told = await way(folder, 'here');
    expect([effects(), told]).toEqual([[], expect.stringMatching(/refuses.*promote/s)]);
  });
});

test('a run that is killed blocks nobody, and the next one learns what it has left', async () => {
  const { folder, effects } = await livePage(pause + waiting);
  const { child } = await holdPage(folder);
  await expect.poll(() => readPostMortem(folder), patience).toContain('Started `wait`');
  child.kill('SIGKILL');
  await child;
  expect(await readPostMortem(folder)).toMatch(
    /Operator: first-operator .*Outcome: not finished.*Changes in effect: `pause`\n/s,
  );
  const next = await inFolder(folder, ['guide', 'a.md', '--target', 'here'], () => undefined);
  expect(next).toMatch(/are in\s+effect, and it has not ended well:\s+`pause`/);
  await guide(folder, ['a.md', '--target', 'here', '--undo']);
  expect(effects()).toEqual(['pause', 'resume']);
});

test('the command in the refusal ends the lock, and its holder then makes no further change', async () => {
  const { folder, effects, runbook } = await livePage(pause + waiting + effect('promote'));
  const first = await holdPage(folder);
  const { stdout } = await runbook('run a.md --target here');
  process.kill(Number(/`kill (\d+)`/.exec(stdout)?.[1]));
  await expect.poll(() => listLocks(folder), patience).toEqual([]);
  const second = await connect(folder, ['--target', 'here'], { path: 'a.md' });
  expect((await second.call('start_runbook', { page: 'a.md' })).isError).toBe(false);
  expect((await first.finish()).stderr).toMatch(/1 change is in effect.*locked on `here` by/s);
  expect(effects()).toEqual(['pause']);
});

test('a run that a test starts has locks of its own', async () => {
  const nested = fence('bash name=deploy risk=mutating', `${node} ${main} run a.md --target here`);
  const { folder, runbook } = await livePage(pause + check('look', 'fine'), '', {
    'b.md': page(nested + check('look', 'fine'), '  fixture: empty\n'),
    '_fixtures/empty.md': `---\ntitle: Empty\nfixture: {}\n---\n\n## Setup\n\n${fence('bash', 'true')}`,
  });
  const holder = await connect(folder, ['--target', 'here'], {
    path: 'a.md',
    env: { RUNBOOK_LOCKS: '' },
  });
  expect((await holder.call('start_runbook', { page: 'a.md' })).isError).toBe(false);
  expect(await runbook('run b.md')).toMatchObject({ exitCode: 0, effects: ['pause'] });
});

test('of runs that start at the same moment, one gets the lock', async () => {
  const { folder, effects } = await livePage(pause + waiting);
  const ended: (number | undefined)[] = [];
  const runs = Array.from({ length: 4 }, async () => {
    ended.push((await runCli(folder, ['run', 'a.md', '--target', 'here'])).exitCode);
  });
  await expect.poll(() => ended.length, patience).toBe(3);
  writeFileSync(join(folder, 'go'), '');
  await Promise.all(runs);
  expect([ended, effects()]).toEqual([[3, 3, 3, 0], ['pause']]);
  expect(readdirSync(join(folder, '.runbook/locks'))).toEqual([]);
});

test('the lock is on the host that the target names, so it holds for another checkout', async () => {
  const server = await startSshServer();
  onTestFinished(() => server.stop());
  const { folder: shared } = await livePage('');
  const here = { policy: 'open', lock: server.prefix.join(' '), env: { RUNBOOK_LOCKS: shared } };
  const checkOut = () =>
    livePage(pause + waiting, '', { 'runbook.config.mjs': config({ targets: { here } }) });
  const [one, other] = [await checkOut(), await checkOut()];
  const first = await holdPage(one.folder);
  expect((await other.runbook('run a.md --target here')).stdout).toContain('by first-operator');
  expect((await first.finish()).stderr).not.toContain('this computer only');
  writeFileSync(join(other.folder, 'go'), '');
  expect((await other.runbook('run a.md --target here')).exitCode).toBe(0);
});

test('two pages that lead to one remedy do not run it at the same time', async () => {
  const leading =
    fence('bash name=ask risk=read-only', 'test -e go || echo down') +
    table('`down` | [Fix](fix.md)', 'nothing | Done');
  const { folder, runbook } = await livePage(leading, '', {
    'b.md': page(leading),
    'fix.md': page(pause + waiting),
  });
  await holdPage(folder);
  expect(await runbook('run b.md --target here')).toMatchObject({
    exitCode: 4,
    effects: ['pause'],
    stdout: expect.stringContaining('`fix.md` is locked on `here` by first-operator'),
  });
  expect(await guide(folder, ['b.md', '--target', 'here'])).toContain('`fix.md` is locked');
});

test(
  'clones of one project lock each other, and unrelated projects do not',
  needsPrograms('git'),
  async () => {
    const shared = await scratchFolder();
    const targets = { here: { policy: 'open', env: { RUNBOOK_LOCKS: join(shared, 'locks') } } };
    const git = execa({ env: { ...cliEnvironment, HOME: shared }, extendEnv: false });
    const createProject = async (message?: string) => {
      const { folder } = await livePage(pause + waiting, '', {
        'runbook.config.mjs': config({ targets }),
      });
      if (message === undefined) return folder;
      await git`git -C ${folder} init`;
      await git`git -C ${folder} add .`;
      await git`git -C ${folder} -c user.name=A -c user.email=a@example.invalid commit -m ${message}`;
      return folder;
    };
    const run = async (folder: string, title: string) => {
      writeFileSync(join(folder, 'a.md'), page(pause).replace('Rotate the keys', title));
      return (await runCli(folder, ['run', 'a.md', '--target', 'here'])).exitCode;
    };
    const first = await createProject('Add a page');
    await git`git clone ${first} ${shared}/whole`;
    await git`git clone --depth 1 file://${first} ${shared}/shallow`;
    await holdPage(first);
    expect({
      clone: await run(join(shared, 'whole'), 'An edited title'),
      shallowClone: await run(join(shared, 'shallow'), 'Rotate the keys'),
      otherRepository: await run(await createProject('Begin'), 'Rotate the keys'),
      otherFolder: await run(await createProject(), 'Something else'),
    }).toEqual({ clone: 3, shallowClone: 3, otherRepository: 0, otherFolder: 0 });
  },
);

test('a change that has failed is not repeated unasked, except on another host or after its undo', async () => {
  const drain =
    fence('bash name=drain risk=mutating', 'echo "$HOST" >>effects && test -e ready') +
    fence('bash undo', 'echo "undo $HOST" >>effects');
  const { folder, runbook, effects } = await livePage(
    drain,
    '  parameters:\n    HOST: { description: The host., example: a }\n',
  );
  const run = (host: string) => runbook(`run a.md --target here --param HOST=${host}`);
  await run('a');
  writeFileSync(join(folder, 'ready'), '');
  expect(await run('a')).toMatchObject({
    exitCode: 4,
    stderr: expect.stringContaining(`--resume --journal ${journalPath(folder)}`),
  });
  await run('b');
  await guide(folder, ['a.md', '--target', 'here', '--undo', '--param', 'HOST=a']);
  await run('a');
  expect(effects()).toEqual(['a', 'b', 'undo a', 'a']);
});

test('a change is not made unasked while the journal of the last run cannot be read', async () => {
  const { folder, runbook, effects } = await livePage(pause + failing);
  await runbook('run a.md --target here');
  const path = journalPath(folder);
  writeFileSync(join(folder, path), 'damaged\n');
  for (const _ of ['first', 'second'])
    expect(await runbook('run a.md --target here')).toMatchObject({
      exitCode: 4,
      stdout: expect.stringContaining(path),
    });
  expect(effects()).toEqual(['pause']);
});

test('a holder that falls silent loses the lock, and makes no further change once another has it', {
  tags: ['full'],
}, async () => {
  const { folder, effects } = await livePage(pause + waiting + effect('promote'));
  const first = await holdPage(folder);
  // Stopped any earlier, it would end at the timeout of its first step, and never ask for the lock again.
  await expect.poll(() => readPostMortem(folder), patience).toContain('`wait`');
  first.child.kill('SIGSTOP');
  onTestFinished(() => void first.child.kill('SIGCONT'));
  await expect.poll(() => listLocks(folder), patience).toEqual([]);
  const second = await connect(folder, ['--target', 'here'], { path: 'a.md' });
  expect((await second.call('start_runbook', { page: 'a.md' })).isError).toBe(false);
  first.child.kill('SIGCONT');
  expect((await first.finish()).stderr).toMatch(/1 change is in effect.*locked on `here` by/s);
  expect(effects()).toEqual(['pause']);
});

test('a chat that refuses holds up no step, and the operator is told', async () => {
  const chat = await startChat([500, 404]);
  const { runbook } = await livePage(pause + check('look', 'fine'), '', {
    'runbook.config.mjs': config({ chat: { webhook: chat.url } }),
  });
  const { exitCode, stderr } = await runbook('run a.md --target here');
  expect([exitCode, stderr]).toEqual([0, expect.stringMatching(/start .*HTTP 500.*end .*404/s)]);
});

test('a run whose journal has no more room ends with its Teardown, and still says what is in effect', async () => {
  const noisy = fence('bash risk=read-only', 'seq 2000; seq 2000 >&2').repeat(20);
  const { folder, effects } = await livePage(
    `${pause}${noisy}${effect('promote')}## Teardown\n\n${noisy}${effect('tidy')}`,
  );
  // The limit holds for the script of the shell too, which begins larger than the journal and grows more slowly.
  const command = ['--fsize=150000', node, main, 'run', 'a.md', '--target', 'here'];
  const options = { cwd: folder, env: cliEnvironment, extendEnv: false, reject: false };
  const { exitCode, stderr } = await execa('prlimit', command, options);
  expect(stderr).toMatch(/1 change is in effect.*Cannot write the journal/s);
  expect(stderr).toContain('had no room for the steps of Teardown');
  expect([exitCode, effects()]).toEqual([3, ['pause', 'tidy']]);
  expect(await readPostMortem(folder)).toContain('- Changes in effect: `pause`\n');
});

test('a run that only reads takes no lock and posts nothing', async () => {
  const chat = await startChat();
  const { runbook, folder } = await livePage(check('look', 'fine'), '', {
    'runbook.config.mjs': config({ chat: { webhook: chat.url } }),
  });
  // An account that has handed runs over also looks beside the locks, to delete its old copies.
  const env = { XDG_STATE_HOME: join(folder, 'state') };
  expect((await runbook('run a.md --target here', env)).exitCode).toBe(0);
  expect([chat.texts, readdirSync(join(folder, '.runbook')).includes('locks')]).toEqual([
    [],
    false,
  ]);
  expect(await readPostMortem(folder)).toContain('- Outcome: completed\n');
});

test('the guide goes on where `run` has failed, and takes Teardown again', async () => {
  const body = `${pause}${failing}${effect('promote')}## Teardown\n\n${effect('tidy')}`;
  const { runbook, folder, effects } = await livePage(body);
  await runbook('run a.md --target here');
  writeFileSync(join(folder, 'caught-up'), '');
  await guide(folder, ['a.md', '--target', 'here', '--resume']);
  expect(effects()).toEqual(['pause', 'tidy', 'promote', 'tidy']);
  expect(await readPostMortem(folder)).toContain('- Outcome: completed\n');
});
