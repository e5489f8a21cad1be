// A person at a terminal goes through a page. The terminal is a real one, and so are the keys.

import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { scratchFolder } from '../../../support/scratch.ts';
import { page, readIfThere, runCli } from '../../cli/run-cli.ts';
import { diskFiles, journalPath, openGuide, readJournal, steady, storyOf } from './guide-page.ts';

const prompt = 'q quit ›';

describe('a whole guided run', () => {
  test('is calm at 80 by 24: page, question, verdict, failure with what the page says of it, end', async () => {
    const folder = await scratchFolder(diskFiles);
    const screen = openGuide(folder, ['disk.md'], { columns: 80 });
    await screen.waitFor(prompt);
    expect(steady(screen.shown())).toMatchInlineSnapshot(`
      "Replace a full disk
      disk.md

      Runs on   local shell
      Risk      medium
      Takes     about 15m, 4 steps
      Undo      Start the node again with its old data directory.
      Needs     • Shell access to an operator host, with the right to mount and
                  unmount file systems
                • A spare disk
      Journal   .runbook/journal/20260105T031205Z-disk.jsonl

      Nothing runs without your answer.

      ── When to use ─────────────────────────────────────────────────────────────────

      The alert DiskFull fired. See the manual (https://example.org/disks) and run
      \`df -h\`.

      Usage       Urgency
      ──────────  ────────────────────
      above 90 %  today
      above 99 %  at once: writes fail

      ── Steps ───────────────────────────────────────────────────────────────────────

      ▸ 1. Find the node

      Step 1 of 4  find-node  unclassed

          cat alert

        expects
          <NODE word> is full

      Enter run · s skip · k skip section · v variable · ! command · a note ·
      q quit ›"
    `);
    screen.answer('');
    await screen.waitFor(prompt);
    screen.answer('y');
    await screen.waitFor(prompt);
    screen.answer('wipe-disc');
    await screen.waitFor(prompt);
    expect(readIfThere(join(folder, 'wiped'))).toBeUndefined();
    screen.answer('wipe-disk');
    await screen.waitFor(prompt);
    expect(steady(screen.visible())).toMatchInlineSnapshot(`
      "
      This step is destructive. To run it, type \`wipe-disk\`.
      wipe-disk run · s skip · v variable · o output · ! command · a note ·
      q quit › wipe-disc
      Unexpected answer \`wipe-disc\`, expected \`wipe-disk\`, \`s\`, \`v\`, \`o\`, \`!\`, \`a\` or
      \`q\`; nothing was run.
      wipe-disk run · s skip · v variable · o output · ! command · a note ·
      q quit › wipe-disk
      ✗ failed  0 ms
        disk.md:43

        Unexpected exit code \`1\`, expected \`0\`

      Failure mode: the new disk is not mounted. Mount it, see that \`mounted\` is
      there, and try again.

      ── Troubleshooting ─────────────────────────────────────────────────────────────

      Symptom     Cause                                Resolution
      ──────────  ───────────────────────────────────  ──────────────────────────
      Still full  A process keeps a deleted file open  Restart it; see \`lsof +L1\`

      r retry · s go on · v variable · o output · t hints · ! command ·
      a note · q quit ›"
    `);
    screen.answer('s');
    await screen.waitFor('Reason (press');
    screen.answer('mounted by hand | later');
    await screen.waitFor(prompt);
    screen.answer('');
    expect(await screen.exit()).toBe(1);
    expect(steady(screen.visible())).toMatchInlineSnapshot(`
      "! Above this step, \`wipe-disk\` failed: Unexpected exit code \`1\`, expected \`0\`
      (reason given: mounted by hand | later).

      Enter run · s skip · v variable · o output · ! command · a note ·
      q quit ›
      ✓ passed  0 ms
          node-7 has a new disk

      ── Success metrics ─────────────────────────────────────────────────────────────

      • The disk is below 80 %.

      End of the page: of 4 steps, 3 passed, 1 failed.
      • wipe-disk: Unexpected exit code \`1\`, expected \`0\`

      2 changes are in effect:
      • \`wipe-disk\` (begun, but did not succeed) has no \`undo\` block
      • \`stop-node\` has no \`undo\` block

      No new run repeats these changes unasked. To keep them, and close this run:

          runbook guide disk.md --close 3f9c0a71d2b8
      exit 1"
    `);
    expect(storyOf(readJournal(folder))).toEqual([
      'started by alice on local shell',
      'run find-node',
      'find-node pass, NODE=node-7',
      'run stop-node',
      'stop-node pass',
      'run wipe-disk',
      'wipe-disk fail: Unexpected exit code `1`, expected `0`',
      'skip wipe-disk: mounted by hand | later',
      'run verify',
      'verify pass',
      'ended completed',
    ]);
    const { stdout } = await runCli(folder, ['journal', journalPath(folder)]);
    expect(steadyMarkdown(stdout)).toMatchInlineSnapshot(`
      "# Replace a full disk

      - Page: \`disk.md\`, SHA-256 \`SHA\`
      - Target: local shell
      - Operator: alice on HOST
      - Outcome: reached the end, but 1 step did not pass
      - Changes in effect: \`stop-node\`, \`wipe-disk\` (begun, but did not succeed)

      ## Timeline

      - TIME Started: \`alice\` on HOST
      - TIME Started \`find-node\`
      - TIME \`find-node\` (1. Find the node, line 25, unclassed): as expected, run automatically in 0 ms. \`NODE=node-7\`
        \`\`\`bash
        cat alert
        \`\`\`
        \`\`\`text
        node-7 is full
        \`\`\`
      - TIME Started \`stop-node\`
      - TIME \`stop-node\` (2. Stop it, line 35, mutating): as expected, run automatically in 0 ms
        \`\`\`bash
        echo "$NODE" >stopped
        \`\`\`
      - TIME Started \`wipe-disk\`
      - TIME \`wipe-disk\` (3. Wipe its old disk, line 43, destructive): not as expected, run automatically in 0 ms. \`\` Unexpected exit code \`1\`, expected \`0\` \`\`
        \`\`\`bash
        test -e mounted && touch wiped
        \`\`\`
      - TIME \`wipe-disk\`: went on after it. \`mounted by hand | later\`
      - TIME Started \`verify\`
      - TIME \`verify\` (Verification, line 51, unclassed): as expected, run automatically in 0 ms
        \`\`\`bash
        echo "$NODE has a new disk"
        \`\`\`
        \`\`\`text
        node-7 has a new disk
        \`\`\`
      - TIME The run in a terminal has ended: reached the end, but 1 step did not pass
      "
    `);
  });
});

test('without a terminal there is nobody to ask', async () => {
  const folder = await scratchFolder(diskFiles);
  expect(await runCli(folder, ['guide', 'disk.md'])).toEqual({
    exitCode: 2,
    stdout: '',
    stderr: `error: \`guide\` asks before each step, so it needs a terminal: standard input is not one
hint: \`runbook run disk.md\` runs without asking
`,
  });
});

function steadyMarkdown(text: string): string {
  return steady(text)
    .replaceAll(/\d{4}-\d\d-\d\d [\d:]+ UTC/g, 'TIME')
    .replaceAll(/[0-9a-f]{64}/g, 'SHA')
    .replaceAll(/(?<=alice`? on ).*/g, 'HOST');
}

describe('a step in the background', () => {
  test('that ends badly after it held is reported again, and stands in the journal', async () => {
    const folder = await scratchFolder({
      'serve.md': page(
        '## Steps\n\n```bash name=serve background\necho ready; until [ -e go ]; do sleep 0.01; done; touch gone; exit 3\n```\n\n```text expect\nready\n```\n\n```bash name=look\ntouch go; until [ -e gone ]; do :; done; sleep 0.5; echo up\n```\n\n```text expect\nup\n```\n',
      ),
      'runbook.config.mjs': 'export const config = { template: [], local: true };\n',
    });
    const screen = openGuide(folder, ['serve.md']);
    for (const _ of ['serve', 'look']) {
      await screen.waitFor(prompt);
      screen.answer('');
    }
    expect(await screen.exit()).toBe(1);
    expect(screen.shown()).toContain('✗ serve has since failed');
    expect(storyOf(readJournal(folder))).toEqual([
      'started by alice on local shell',
      'run serve',
      'serve pass',
      'run look',
      'look pass',
      'serve fail: Ended with exit code `3` while the page was still running',
      'ended completed',
    ]);
  });
});
