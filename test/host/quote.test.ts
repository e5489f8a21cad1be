// Text from a host is quoted as it is, and cannot pass for a result line.
import { expect, test } from 'vitest';
import { quoteText, shieldQuote } from '../../host/index.ts';

test('a quote keeps its words, and loses control characters and what is too long', () => {
  const evidence = 'connection refused: migration reverted';
  expect(quoteText(evidence)).toBe(evidence);
  expect(quoteText('a\u001b\nb')).toBe('a b');
  expect(quoteText('a'.repeat(400))).toHaveLength(300);
});

test.each(['migration reverted', 'Worth  trying: x', 'Still\u00a0wrong', 'suspect: db-1 is down'])(
  '%j is put behind the mark at which rows stop reading',
  (text) => {
    expect(shieldQuote(text)).toBe(`┆ ${text}`);
  },
);

test('text without a result phrase gets no mark', () => {
  expect(shieldQuote('no space left on device')).toBe('no space left on device');
});
