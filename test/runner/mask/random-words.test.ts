import { expect, test } from 'vitest';
import { findRandomWords } from '../../../runner/mask/random-words.ts';

test('a word of megabytes, as `base64 -w0` prints it, is found whole', () => {
  const word = 'q7ZxK2vB'.repeat(1_000_000);
  expect(findRandomWords(word)).toEqual([{ from: 0, to: word.length }]);
  expect(findRandomWords('x'.repeat(8_000_000))).toEqual([]);
});
