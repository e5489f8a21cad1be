// A guided run may be interrupted at any moment: what was done is in the journal, nothing goes on, and someone can go on.
import { appendFile, readdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { signalProcess } from '../../../../runner/shell/process-group.ts';
import { findByEnvironment } from '../../../../runner/shell/process-table.ts';
import { waitUntil } from '../../../../scripts/processes/wait-until.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import type { Screen } from '../../../support/screen.ts';
import { readIfThere } from '../../cli/run-cli.ts';
import { diskFiles, journalPath, openGuide, readJournal, slowPage, storyOf } from './guide-page.ts';

const prompt = 'q quit ›';
/** Its second step writes `begun`, then runs until someone writes `go`. */
const files = { ...diskFiles, 'slow.md': slowPage(': >begun; until [ -e go ]; do :; done') };

interface Opened {
  readonly folder: string;
  readonly screen: Screen;
  /** Living processes of this test. */
  readonly alive: () => number;
}

/** In the middle of the second step. */
async function openInStep(...args: readonly string[]): Promise<Opened> {
  const folder = await scratchFolder(files);
  const env = { TMPDIR: folder, GUIDE_TEST: folder };
  const screen = openGuide(folder, ['slow.md', ...args], { env });
  await screen.waitFor(prompt);
  screen.answer('');
  await screen.waitFor('Step 2 of 3');
  await screen.waitFor(prompt);
  screen.answer('');
  await screen.glimpse('running');
  // The screen says so as soon as the step is sent, which may be before the shell has it.
  const stepRuns = (): boolean => readIfThere(join(folder, 'begun')) !== undefined;
  await waitUntil(stepRuns, 60_000, 'the start of the step');
  const alive = (): number => findByEnvironment('GUIDE_TEST', folder).length;
  expect(alive()).toBeGreaterThan(1);
  return { folder, screen, alive };
}

const resumed = '1 step of this run is done. The shell is new';

async function finishResumed(folder: string): Promise<void> {
  const screen = openGuide(folder, ['slow.md', '--resume'], { env: { TMPDIR: folder } });
  await screen.waitFor(resumed);
  await screen.waitFor('Step 2 of 3');
  await screen.waitFor(prompt);
  await writeFile(join(folder, 'go'), '');
  screen.answer('');
  await screen.waitFor('Step 3 of 3');
  await screen.waitFor(prompt);
  screen.answer('y');
  expect(await screen.exit()).toBe(0);
  // A variable that was captured before the interruption.
  expect(readIfThere(join(folder, 'changed-node-3'))).toBe('');
}

const beginning = [
  'started by alice on local shell',
  'run set-up',
  'set-up pass, NODE=node-3',
  'run wait',
];
const end = ['resume', 'run wait', 'wait pass', 'run change', 'change pass', 'ended completed'];

describe('a guide that is killed in the middle of a step', () => {
  test('leaves no process, and a journal that --resume goes on with', async () => {
    const { folder, screen, alive } = await openInStep();
    process.kill(screen.pid(), 'SIGKILL');
    await waitUntil(() => alive() === 0, 60_000, 'the end of all that it started');
    expect(storyOf(readJournal(folder))).toEqual(beginning);
    await finishResumed(folder);
    expect(storyOf(readJournal(folder))).toEqual([...beginning, ...end]);
    expect((await readdir(folder)).filter((name) => name.startsWith('runbook-'))).toEqual([]);
  });

  test('leaves no step running, even if its temporary files are gone', async () => {
    const { folder, screen, alive } = await openInStep();
    for (const name of await readdir(folder))
      if (name.startsWith('runbook-')) await rm(join(folder, name), { recursive: true });
    process.kill(screen.pid(), 'SIGKILL');
    try {
      await waitUntil(() => alive() === 0, 30_000, 'the end of all that it started');
    } finally {
      for (const pid of findByEnvironment('GUIDE_TEST', folder)) signalProcess(pid, 'SIGKILL');
    }
  });

  test('says of that step that nobody knows how it ended', { tags: 'full' }, async () => {
    const { folder, screen } = await openInStep();
    process.kill(screen.pid(), 'SIGKILL');
    await screen.exit();
    const again = openGuide(folder, ['slow.md', '--resume']);
    await again.waitFor('Step `wait` was started, but its result is unknown.');
  });

  test('may have died in the middle of a line: that line goes', { tags: 'full' }, async () => {
    const { folder, screen } = await openInStep();
    process.kill(screen.pid(), 'SIGKILL');
    await screen.exit();
    await appendFile(join(folder, journalPath(folder)), '{"at":"2026-01-05T03:12:05.000Z","ki');
    await finishResumed(folder);
    expect(storyOf(readJournal(folder))).toEqual([...beginning, ...end]);
  });
});

test('a window that is closed in the middle of a step ends everything, and the journal says so', async () => {
  const { folder, screen, alive } = await openInStep();
  screen.close();
  await waitUntil(() => alive() === 0, 60_000, 'the end of all that it started');
  expect(storyOf(readJournal(folder))).toEqual([
    ...beginning,
    'wait unjudged: Interrupted',
    'ended interrupted at wait',
  ]);
  await finishResumed(folder);
});

test('a terminate signal at a prompt ends the guide, resumable', async () => {
  const folder = await scratchFolder(files);
  const screen = openGuide(folder, ['disk.md']);
  await screen.waitFor(prompt);
  process.kill(screen.pid(), 'SIGTERM');
  expect(await screen.exit()).toBe(130);
  expect(storyOf(readJournal(folder))).toEqual([
    'started by alice on local shell',
    'ended interrupted at find-node',
  ]);
});

describe('Ctrl-C', () => {
  test('stops the step and comes back to its question; the next try has a new shell', async () => {
    const { folder, screen } = await openInStep();
    screen.press('C-c');
    await screen.waitFor('! cannot be judged');
    await screen.waitFor('The shell of this step has ended.');
    await screen.waitFor('r retry');
    await screen.waitFor(prompt);
    await writeFile(join(folder, 'go'), '');
    screen.answer('r');
    await screen.waitFor('Step 3 of 3');
    await screen.waitFor(prompt);
    screen.answer('y');
    expect(await screen.exit()).toBe(0);
    expect(readIfThere(join(folder, 'changed-node-3'))).toBe('');
    expect(storyOf(readJournal(folder)).slice(3)).toEqual([
      'run wait',
      'wait unjudged: Interrupted',
      'run wait',
      'wait pass',
      'run change',
      'change pass',
      'ended completed',
    ]);
  });

  test('waits for a program that does not end, and kills it the second time', async () => {
    const stubborn = `bash -c 'trap ": >asked" INT; : >begun; while :; do sleep 0.1; done'`;
    const folder = await scratchFolder({ ...diskFiles, 'slow.md': slowPage(stubborn) });
    const screen = openGuide(folder, ['slow.md', '--yes-read-only']);
    await waitUntil(() => readIfThere(join(folder, 'begun')) !== undefined, 60_000, 'the step');
    screen.press('C-c');
    await screen.waitFor('Press Ctrl-C again to kill it');
    expect(readIfThere(join(folder, 'asked'))).toBe('');
    screen.press('C-c');
    await screen.waitFor('! cannot be judged');
    await screen.waitFor('r retry');
  });

  test('at a question leaves, and says how to go on', async () => {
    const folder = await scratchFolder(files);
    const screen = openGuide(folder, ['disk.md']);
    await screen.waitFor(prompt);
    screen.press('C-c');
    expect(await screen.exit()).toBe(130);
    expect(screen.shown()).toContain(
      `\n\nQuit at step \`find-node\`.\n\nTo continue:\n\n    runbook guide disk.md --resume --journal ${journalPath(folder)}\nexit 130`,
    );
  });
});

describe('--resume', () => {
  test('asks when the page has changed since, and names what did', async () => {
    const { folder, screen } = await openInStep();
    process.kill(screen.pid(), 'SIGKILL');
    await screen.exit();
    await writeFile(
      join(folder, 'slow.md'),
      slowPage('true').replace('name=change', 'name=alter').replace('Rotate', 'Turn'),
    );
    const unsure = openGuide(folder, ['slow.md', '--resume']);
    const question = `\`slow.md\` has changed since \`${journalPath(folder)}\` was written:
  • step \`wait\` has changed
  • step \`change\` was removed
  • step \`alter\` is new
Continue with the page as it is now?
y or n ›`;
    await unsure.waitFor(question);
    unsure.answer('n');
    expect(await unsure.exit()).toBe(130);
    expect(unsure.shown()).toContain('Nothing was run.\n');
    expect(storyOf(readJournal(folder))).toEqual(beginning);
    const sure = openGuide(folder, ['slow.md', '--resume']);
    await sure.waitFor(question);
    sure.answer('y');
    await sure.waitFor('Step 2 of 3');
    await sure.waitFor(prompt);
    sure.answer('q');
    await sure.exit();
    // Whoever has said yes is not asked again.
    const again = openGuide(folder, ['slow.md', '--resume']);
    await again.waitFor(resumed);
    expect(again.shown()).not.toContain('has changed since');
  });

  test('refuses a journal that another process still writes', async () => {
    const { folder, screen } = await openInStep();
    const second = openGuide(folder, ['slow.md', '--resume']);
    expect(await second.exit()).toBe(2);
    expect(second.shown()).toBe(
      `error: The journal \`${journalPath(folder)}\` is in use: process ${screen.pid()} of alice is still writing to it\nexit 2`,
    );
  });

  test('refuses where there is nothing to go on with', async () => {
    const folder = await scratchFolder(files);
    const none = openGuide(folder, ['disk.md', '--resume']);
    expect(await none.exit()).toBe(2);
    expect(none.shown()).toBe(
      'error: There is no unfinished journal of `disk.md` to resume\nhint: use `--journal FILE` for a journal in another folder\nexit 2',
    );
  });

  test('refuses another target than the journal’s', async () => {
    const folder = await scratchFolder(files);
    const first = openGuide(folder, ['disk.md', '--journal', 'mine.jsonl']);
    await first.waitFor(prompt);
    first.answer('q');
    await first.exit();
    expect(first.shown()).toContain('    runbook guide disk.md --resume --journal mine.jsonl\n');
    const args = ['disk.md', '--resume', '--journal', 'mine.jsonl', '--target', 'prod'];
    const second = openGuide(folder, args);
    expect(await second.exit()).toBe(2);
    expect(second.shown()).toBe(
      'error: The journal `mine.jsonl` is for `local shell`, not for `prod`\nhint: omit `--target`\nexit 2',
    );
  });
});
