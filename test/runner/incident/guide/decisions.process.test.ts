// The guide follows decisions and loops, waits at steps by hand, and finds the page of an alert.
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { scratchFolder } from '../../../support/scratch.ts';
import type { Screen } from '../../../support/screen.ts';
import { page, runCli } from '../../cli/run-cli.ts';
import { journalPath, openGuide } from './guide-page.ts';
import { effectsIn, step } from './live-pages.ts';
import { routedFiles, scenario } from './routed-pages.ts';

const prompt = 'q quit ›';
const full = { tags: ['full'] };
const down = ['--alert', 'alert.json', '--yes-read-only'];

/** Pairs of what to wait for and what to answer. */
async function talk(screen: Screen, ...turns: readonly (readonly [string, string])[]) {
  for (const [question, answer] of turns) {
    await screen.waitFor(question);
    screen.answer(answer);
  }
}

const twoStops = `## Diagnosis

${step('diagnose risk=read-only', 'cat state')}| If it reports | Then |
| --- | --- |
| \`on fire\` | Stop: see [whom to call](#fire) |
| \`flooded\` | Stop: see [whom to call](#water) |
| \`healthy\` | Continue |

## Fire

Call the fire brigade.

## Water

Call a plumber.
`;

describe('a decision', () => {
  test('leads to another page with its text, under the policy, and the journal tells the way', async () => {
    const folder = await scratchFolder(routedFiles('full on sdb', "defaultTarget: 'prod'"));
    const link = 'https://docs.example/operations/runbooks/node-down?node=db-b';
    const screen = openGuide(folder, [link, '--yes-read-only']);
    await talk(screen, [prompt, 'y'], ['Type `prod` to run ›', 'prod']);
    expect(await screen.exit()).toBe(0);
    expect(effectsIn(folder)).toBe('free sdb\n');
    expect(screen.shown()).toMatch(
      /asking db-b[\s\S]*2→ +`full on[\s\S]*docs\/disk\.md[\s\S]*Old logs can go\.\s+Step 1 of 1 of “Free space”[\s\S]*5→ +`healthy/,
    );
    expect(screen.shown()).not.toMatch(/Restarting takes|fire brigade/);
    const { stdout } = await runCli(folder, ['journal', journalPath(folder)]);
    expect(stdout).toContain('Row `full on <DISK word>`: Free space');
    expect(stdout).toMatch(/`start of docs\/disk.md` \(.*\): as expected/);
  });

  test(
    'without a matching row shows how to escalate, and follows the row that is chosen',
    full,
    async () => {
      const folder = await scratchFolder(routedFiles('something new'));
      const screen = openGuide(folder, down);
      await talk(screen, [prompt, 'c'], ['go back) ›', '2'], ['go back) ›', 'sdc']);
      await talk(screen, ['go back) ›', 'df says so'], [prompt, 'y']);
      expect(await screen.exit()).toBe(0);
      expect(screen.shown()).toMatch(
        /something new[\s\S]*If it reports[\s\S]*Call the fire brigade/,
      );
      expect(effectsIn(folder)).toBe('free sdc\n');
    },
  );

  test('that says Stop ends with 4 and says what to do', full, async () => {
    const folder = await scratchFolder(routedFiles('on fire'));
    const screen = openGuide(folder, ['NodeDown', '--param', 'NODE=db-a', '--yes-read-only']);
    await screen.waitFor(/end.the.run/);
    screen.answer('');
    expect(await screen.exit()).toBe(4);
    expect(screen.shown()).toMatch(/Call the fire brigade\.\s+Stop here and hand over/);
  });

  test('shows the text of the Stop that has matched, if two rows end in the same words', async () => {
    const folder = await scratchFolder({
      ...routedFiles('flooded'),
      'docs/call.md': page(twoStops),
    });
    const screen = openGuide(folder, ['docs/call.md', '--yes-read-only']);
    await screen.waitFor(/end.the.run/);
    screen.answer('');
    expect(await screen.exit()).toBe(4);
    expect(screen.shown()).toMatch(/Call a plumber\.\s+Stop here and hand over/);
    expect(screen.shown()).not.toContain('fire brigade');
  });

  test.for([
    ['two Stops', twoStops],
    ['one Stop', twoStops.replace(/^\| `flooded`.*\n/m, '')],
  ])('with %s and no matching row shows only the general escalation', async ([, body]) => {
    const text = page(`${body}\n## When to escalate\n\nCall the next level.\n`);
    const folder = await scratchFolder({ ...routedFiles('smoke'), 'docs/call.md': text });
    const screen = openGuide(folder, ['docs/call.md', '--yes-read-only']);
    await screen.waitFor(prompt);
    expect(screen.shown()).toContain('Call the next level.');
    screen.answer('e');
    await screen.waitFor(/end.the.run/);
    screen.answer('');
    expect(await screen.exit()).toBe(4);
    expect(screen.shown()).not.toMatch(/fire brigade|plumber/);
  });

  test('waits at a step by hand, which is never executed', full, async () => {
    const folder = await scratchFolder(routedFiles('no power'));
    const screen = openGuide(folder, down);
    await screen.waitFor('touch executed; switch on db-a.');
    writeFileSync(join(folder, 'state'), 'healthy\n');
    await talk(screen, [prompt, 'done']);
    expect(await screen.exit()).toBe(0);
    expect(existsSync(join(folder, 'executed'))).toBe(false);
  });

  test(
    'is made again on a resume, which does not drop the rest of a remedy unasked',
    full,
    async () => {
      const folder = await scratchFolder(routedFiles('stopped'));
      const first = openGuide(folder, down);
      await talk(first, [prompt, 'y'], [prompt, 'q']);
      expect(await first.exit()).toBe(130);
      const screen = openGuide(folder, [...down, '--resume']);
      await screen.waitFor('Another row matches now, but “Restart” was left at step `undrain`');
      await talk(screen, [prompt, 'b'], [prompt, 'y']);
      expect(await screen.exit()).toBe(0);
      expect(effectsIn(folder)).toBe('start db-a\nundrain db-a\n');
    },
  );
});

describe('a loop', () => {
  test('is resumed at the element where it was left', full, async () => {
    const folder = await scratchFolder(routedFiles(''));
    const first = openGuide(folder, ['docs/roll.md', '--yes-read-only']);
    await talk(first, [prompt, 'y']);
    await first.waitFor('Step 3 of 4 for b (2 of 3)  stop');
    await talk(first, [prompt, 'q']);
    await first.exit();
    const screen = openGuide(folder, ['docs/roll.md', '--yes-read-only', '--resume']);
    await talk(screen, [prompt, 'y'], [prompt, 'y']);
    expect(await screen.exit()).toBe(0);
    expect(effectsIn(folder)).toBe('stop pid-a\nstop pid-b\nstop pid-c\n');
    expect(screen.shown()).toContain('of 8 steps, 8 passed');
  });

  test('does not change one element with what was captured for another', full, async () => {
    const folder = await scratchFolder(routedFiles(''));
    const screen = openGuide(folder, ['docs/roll.md']);
    await talk(screen, [prompt, ''], [prompt, ''], [prompt, 'y'], [prompt, 's']);
    await talk(screen, ['go back) ›', 'slow'], ['leave it unset) ›', '']);
    await screen.waitFor('To run it, first set PID with `v`.');
    await talk(screen, [prompt, 'q']);
    await screen.exit();
    expect(effectsIn(folder)).toBe('stop pid-a\n');
  });
});

test.for([
  [['docs/_scenarios/stopped.md'], 'Unexpected scenario'],
  [['docs/_scenarios/stopped.md', '--fixture'], 'Unexpected scenario'],
  [['docs/down.md', '--fixture'], 'has no fixture to practice on'],
  [['NodeDwn'], 'did you mean `NodeDown`?'],
] as const)('guide %j is refused', full, async ([args, message]) => {
  const files = { ...routedFiles('healthy'), 'docs/_scenarios/stopped.md': scenario };
  const screen = openGuide(await scratchFolder(files), args);
  expect(await screen.exit()).toBe(2);
  expect(screen.shown()).toContain(message);
});
