// @module-tag full
// "0 lost" says something only if a program that loses writes is caught. This one does, and has to be, every time.
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { type Outcome, printOutcome, Story } from './story.ts';

/** The primary's messages reach its copies late, then not at all, and then it is gone: what only it had is lost. */
async function killWithLateCopies(extra: Readonly<Record<string, string>>): Promise<Outcome> {
  // With the fast timings, the delay alone makes the copies replace the primary, before it is killed.
  const story = await Story.begin(['--nodes', '3', '--profile', 'default'], extra);
  try {
    const happen = async (): Promise<void> => {
      const primary = await story.waitForPrimary('space-0');
      const copies = ['node-1', 'node-2', 'node-3'].filter((id) => id !== primary).join(',');
      await story.do(
        'fault',
        'inject',
        'delay',
        '--from',
        primary,
        '--to',
        copies,
        '--by',
        '300ms',
      );
      // Long enough that the result does not depend on how soon the kill follows the delay.
      await story.waitForWrites('space-0', 100);
      expect(await story.primaryOf('space-0')).toBe(primary);
      // Late messages still arrive after their sender's death, and may happen to carry every write.
      await story.do('fault', 'inject', 'partition', '--sides', `${primary}/${copies}`);
      await story.waitForWrites('space-0', 20);
      await story.do('fault', 'inject', 'kill', '--node', primary);
      await story.waitForAnotherPrimary('space-0', primary);
    };
    // The killed node stays away: what it knew alone is what is looked for.
    return await story.underLoad(50, happen, { fix: false });
  } finally {
    await story.end();
  }
}

describe('a primary is killed while its messages to the copies are late or lost', () => {
  test('a node that acknowledges before its log and its copies have the write is caught', async () => {
    const outcome = await killWithLateCopies({
      ENGRAM_BIN: join(import.meta.dirname, 'hasty-engram'),
    });
    printOutcome('hasty node', outcome);
    expect(outcome.verdict.lost).toBeGreaterThan(0);
  }, 120_000);

  test('the right one loses nothing under the same conditions', async () => {
    const outcome = await killWithLateCopies({});
    printOutcome('right node', outcome);
    expect(outcome.verdict).toMatchObject({ lost: 0, contradicted: 0, unread: 0 });
  }, 120_000);
});
