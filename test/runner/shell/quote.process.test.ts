import { execFileSync } from 'node:child_process';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { quoteForBash } from '../../../runner/shell/quote.ts';
import { splitShellWords } from '../../../runner/shell/shell-words.ts';

// Without NUL, which no shell variable can hold, and without lone surrogates, which no file can.
const text = fc
  .string({ unit: 'grapheme', maxLength: 40 })
  .filter((value) => !value.includes('\0'));

test('bash reads a quoted text back unchanged', async () => {
  await fc.assert(
    fc.property(fc.array(text, { minLength: 1, maxLength: 200 }), (values) => {
      const script = `printf '%s\\0' ${values.map(quoteForBash).join(' ')}`;
      expect(script.split('\n').length).toBe(1);
      expect(
        execFileSync('bash', ['-c', script], { encoding: 'utf8' }).split('\0').slice(0, -1),
      ).toEqual(values);
    }),
    { numRuns: 10, examples: [[['\\', "'", '\n', '\r\n', '\\n', "$'x'", '\t', 'ü世🎉', '']]] },
  );
});

test('a prefix is split as bash would split it', async () => {
  const piece = fc.constantFrom('a', '=', '-', ' ', "'", '"', '\\', ':', '\t', 'b c');
  const line = fc.array(piece, { maxLength: 12 }).map((pieces) => pieces.join(''));
  await fc.assert(
    // Many in one bash: its start takes longer than all of them.
    fc.property(fc.array(line, { minLength: 50, maxLength: 50 }), (lines) => {
      const split = lines.flatMap((text) => {
        const { kind, ...rest } = splitShellWords(text);
        return kind === 'words' ? [{ text, ...rest }] : [];
      });
      const script = split.map(({ text }) => `printf '%s\\0' ${text}\nprintf '\\1'\n`).join('');
      const printed = execFileSync('bash', ['-c', script], { encoding: 'utf8' });
      const expected = printed.split('\x01').slice(0, -1);
      expect(split).toEqual(
        split.map(({ text }, index) => ({
          text,
          words: expected[index]?.split('\0').slice(0, -1),
        })),
      );
      expect(split.length).toBeGreaterThan(0);
    }),
    { numRuns: 10 },
  );
});
