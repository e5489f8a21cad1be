import { expect, test } from 'vitest';
import type { RunbookFacts } from '../../../runner/index.ts';
import { parameterForm } from '../../../starlight/data/page-parameters.ts';

test.each([
  [{ type: 'string' }, ''],
  [{ type: 'word', pattern: 'node-\\d+' }, 'One word.'],
  [{ type: 'integer', choices: ['1', '2'] }, 'One of `1`, `2`.'],
  [{ type: 'secret' }, 'A secret, which is never shown.'],
] as const)('%j is described as “%s”', (form, words) => {
  const parameter: RunbookFacts['parameters'][number] = {
    name: 'A',
    description: 'D',
    example: 'e',
    ...form,
  };
  expect(parameterForm(parameter)).toBe(words);
});
