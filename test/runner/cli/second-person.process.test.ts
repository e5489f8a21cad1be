// A step that needs a second person, with real terminals, and as root with a second account.
import { chmodSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { patience, startChat } from '../../support/chat.ts';
import { needs } from '../../support/needs.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { openTerminal } from '../../support/terminal.ts';
import { journalPath } from '../incident/guide/guide-page.ts';
import { connect, requestOf } from '../servers/mcp/assistant.ts';
import { effect, fence, livePage } from './live-page.ts';
import { cliEnvironment, main, node, runCli, startCli } from './run-cli.ts';

const wipe = fence('bash name=wipe risk=mutating second-person', 'echo "wipe $DISK" >>effects');
const disk = '  parameters:\n    DISK: { description: The disk., default: sdb }\n';
const as = (USER: string) => ({ ...cliEnvironment, USER, NO_COLOR: '1' });
const findId = (text: string) => /runbook approve (\S+)/.exec(text)?.[1] ?? '';

const writeConfig = (target: object, more: object = {}) =>
  `export const config = ${JSON.stringify({ template: [], rules: { 'check/unverified-change': 'off' }, targets: { here: target }, ...more })};`;

const open = (body: string, target: object = { policy: 'open' }, more: object = {}) =>
  livePage(body, disk, { 'runbook.config.mjs': writeConfig(target, more) });

async function startRun(folder: string) {
  const child = startCli(folder, ['run', 'a.md', '--target', 'here'], { env: as('alice') });
  onTestFinished(() => void child.kill());
  let told = '';
  child.stderr?.on('data', (text) => {
    told += text;
  });
  const awaitRequest = async (count = 1) => {
    await expect.poll(() => told.split('runbook approve').length, patience).toBe(count + 1);
    return findId(told.slice(told.lastIndexOf('runbook approve')));
  };
  return { child, awaitRequest };
}

/** Resolves to the exit code and the screen. */
async function approve(cwd: string, id: string, who: string) {
  const terminal = openTerminal([node, main, 'approve', id], { cwd, env: as(who) });
  await expect.poll(() => terminal.shown(), patience).toMatch(/run once: |error/);
  if (terminal.shown().includes('run once: ')) terminal.type('here\r');
  return [await terminal.exit, terminal.shown()];
}

const readPostMortem = async (folder: string) =>
  (await runCli(folder, ['journal', journalPath(folder)])).stdout;

test('a run waits for a colleague, who sees the command and its values, and the journal has both', async () => {
  const chat = await startChat();
  const { folder, effects } = await open(wipe, { policy: 'open' }, { chat: { webhook: chat.url } });
  const { child, awaitRequest } = await startRun(folder);
  const id = await awaitRequest();
  await expect.poll(() => chat.texts[0], patience).toMatch(`runbook approve ${id}`);
  expect(await approve(folder, id, 'alice')).toEqual([2, expect.stringContaining('cannot be its')]);
  expect(effects()).toEqual([]);

  const shown = /alice wants to run.*DISK=sdb.*echo "wipe \$DISK" >>effects.*The run goes on/s;
  expect(await approve(folder, id, 'bob')).toEqual([0, expect.stringMatching(shown)]);
  expect([(await child).exitCode, effects()]).toEqual([0, ['wipe sdb']]);
  expect(await readPostMortem(folder)).toMatch(/Operator: alice .*`wipe`\. Approved by `bob`/s);
  expect(readdirSync(join(folder, '.runbook/locks'))).toEqual([]);
});

test('a policy asks for each step of its class, and an approval holds once', async () => {
  const policy = { mutating: 'run', destructive: 'run', secondPerson: 'destructive' };
  const drop = (name: string) => effect(name, 'risk=destructive');
  const { folder, effects } = await open(effect('pause') + drop('one') + drop('two'), { policy });
  const { child, awaitRequest } = await startRun(folder);
  const first = await awaitRequest();
  expect(effects()).toEqual(['pause']);
  await approve(folder, first, 'bob');
  await awaitRequest(2);
  expect(await approve(folder, first, 'bob')).toEqual([2, expect.stringContaining('no request')]);
  child.kill('SIGINT');
  expect([(await child).exitCode, effects()]).toEqual([130, ['pause', 'one']]);
  expect(readdirSync(join(folder, '.runbook/locks'))).toEqual([expect.stringMatching(/-mark\./)]);
});

test('a request that nobody answers ends after ten minutes, and the run stops', async () => {
  // A shell takes its age from this variable.
  const { folder, effects } = await open(wipe, { policy: 'open', shell: 'env SECONDS=597' });
  const { child, awaitRequest } = await startRun(folder);
  const id = await awaitRequest();
  expect([(await child).exitCode, effects()]).toEqual([4, []]);
  expect(await approve(folder, id, 'bob')).toEqual([2, expect.stringContaining('no request')]);
});

test('a stray line in the terminal is no reason to go on alone', async () => {
  const { folder, effects } = await open(wipe);
  const argv = [node, main, 'run', 'a.md', '--target', 'here'];
  const run = openTerminal(argv, { cwd: folder, env: as('alice') });
  await run.waitFor('alone: REASON');
  run.type('y\r');
  await run.waitFor('Still waiting');
  expect(effects()).toEqual([]);
  run.type('alone: nobody answers\r');
  expect([await run.exit, effects()]).toEqual([0, ['wipe sdb']]);
  expect(await readPostMortem(folder)).toContain('second person: `nobody answers`');
});

test('a test waits for nobody', async () => {
  const { runbook } = await open(wipe, {}, { local: true });
  expect(await runbook('run a.md')).toMatchObject({ exitCode: 0, effects: ['wipe sdb'] });
});

describe('in the guide', () => {
  async function startGuide(cwd: string) {
    const argv = [node, main, 'guide', 'a.md', '--target', 'here'];
    const guide = openTerminal(argv, { cwd, env: as('alice') });
    await guide.waitFor('q quit');
    guide.type('y\r');
    await guide.waitFor('Waiting.');
    return guide;
  }

  test('the step runs once a colleague has approved it', async () => {
    const { folder, effects } = await open(wipe);
    const guide = await startGuide(folder);
    await approve(folder, findId(guide.shown()), 'bob');
    expect([await guide.exit, effects()]).toEqual([0, ['wipe sdb']]);
  });

  test('the operator may go on alone, with a reason for the journal and the chat', async () => {
    const chat = await startChat();
    const { folder, effects } = await open(
      wipe,
      { policy: 'open' },
      { chat: { webhook: chat.url } },
    );
    const guide = await startGuide(folder);
    guide.type('\x03');
    await guide.waitFor('alone: REASON');
    guide.type('alone: Nobody answers at 3 a.m.\r');
    expect([await guide.exit, effects()]).toEqual([0, ['wipe sdb']]);
    expect(await readPostMortem(folder)).toContain('second person: `Nobody answers at 3 a.m.`');
    expect(chat.texts).toContainEqual(expect.stringMatching(/without a second.*Nobody answers/s));
  });

  test('`q` after the wait quits, and is no reason to go on alone', async () => {
    const { folder, effects } = await open(wipe);
    const guide = await startGuide(folder);
    guide.type('\x03');
    await guide.waitFor('alone: REASON');
    guide.type('q\r');
    expect([await guide.exit, effects()]).toEqual([130, []]);
  });

  test('a policy can forbid going on alone', async () => {
    const { folder, effects } = await open(wipe, {
      policy: { mutating: 'run', breakGlass: false },
    });
    const guide = await startGuide(folder);
    guide.type('\x03');
    await expect.poll(() => guide.shown(), patience).toMatch(/nobody go on alone.*q quit/s);
    guide.type('q\r');
    expect([await guide.exit, effects()]).toEqual([130, []]);
  });
});

test('an assistant needs two people', async () => {
  const { folder, effects } = await open(wipe);
  const { call } = await connect(folder, ['--target', 'here'], { path: 'a.md' });
  const { run } = (await call('start_runbook', { page: 'a.md' })).data;
  const runStep = () => call('run_step', { run, step: 'wipe' });
  await approve(folder, requestOf(await runStep()), 'alice');
  const second = await runStep();
  expect(second.text).toContain('alice has approved it. A second person');
  expect((await approve(folder, requestOf(second), 'alice'))[0]).toBe(2);
  await approve(folder, requestOf(second), 'bob');
  expect([(await runStep()).data['outcome'], effects()]).toEqual(['pass', ['wipe sdb']]);
  expect(await readPostMortem(folder)).toContain('Approved by `alice` and `bob`');
});

const needsRoot = needs('root', process.getuid?.() === 0);

test(
  'another account approves from another checkout, and nobody else can read the request',
  needsRoot,
  async () => {
    const shared = mkdtempSync('/dev/shm/approvals-');
    onTestFinished(() => rmSync(shared, { recursive: true }));
    chmodSync(shared, 0o1777);
    const enter = (id: number) => ({
      policy: 'open',
      lock: `setpriv --reuid=${id} --regid=${id} --clear-groups`,
      env: { RUNBOOK_LOCKS: shared },
    });
    const { folder, effects } = await open(wipe, enter(65_533));
    const { child, awaitRequest } = await startRun(folder);
    const id = await awaitRequest();
    const files = readdirSync(shared).map(
      (name) => name + readFileSync(join(shared, name), 'utf8'),
    );
    expect(files.join('\n')).toContain('runbook-approval');
    expect(files.join('\n')).not.toMatch(new RegExp(`wipe |DISK=|${id.split('.')[1]}`));

    const checkout = await scratchFolder();
    writeFileSync(join(checkout, 'runbook.config.mjs'), writeConfig(enter(65_534)));
    expect((await approve(checkout, id, 'bob'))[0]).toBe(0);
    expect([(await child).exitCode, effects(), readdirSync(shared)]).toEqual([0, ['wipe sdb'], []]);
  },
);
