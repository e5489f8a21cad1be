import { expect, test } from 'vitest';
import { canJudgePasted } from '../../../runner/judge/can-judge-pasted.ts';
import { judgePasted } from '../../../runner/judge/judge-pasted.ts';
import { block, judgeBlocks, stepsOf } from '../../support/judge-page.ts';

const table =
  '| If it reports | Then |\n| --- | --- |\n| `down` | Continue |\n| `<N integer>` | Continue |\n';

function stepWith(blocks: string) {
  const [step] = stepsOf(block('bash', 'true') + blocks);
  if (step === undefined) throw new Error('a page with a step');
  return step;
}

test.each([
  block('text expect', '<N integer below $MOST>'),
  block('text expect absent', '7'),
  block('json expect', '"<N integer>"'),
  block('regex expect', '[0-4]'),
  block('jq expect', '. < 5'),
  table,
])('pasted output gets the verdict of a run for %j', async (blocks) => {
  for (const stdout of ['3', '7', 'down', '']) {
    const variables = { MOST: '5' };
    const { reason, mismatches, captured, row } = judgeBlocks(blocks, { stdout, variables });
    expect(await judgePasted(stepWith(blocks), stdout, variables)).toEqual({
      problems: reason === undefined ? [] : [reason],
      mismatches: reason === undefined ? undefined : mismatches,
      captured,
      row,
    });
  }
});

test.each([
  ['', false],
  [table, true],
  [block('text expect stderr', 'a'), true],
  [block('text expect', 'a') + block('text expect stderr', 'a') + table, false],
])('a terminal shows enough to judge %j: %s', (blocks, isEnough) => {
  expect(canJudgePasted(stepWith(blocks))).toBe(isEnough);
});
