// What a step shows below its command.
import { expect, test } from 'vitest';
import type { Example } from '../../starlight/output/example.ts';
import { fillOutputSlots, outputSlot } from '../../starlight/output/step-output.ts';
import { block, stepsOf } from '../support/judge-page.ts';

function shown(expectation: string, example?: Example) {
  const steps = stepsOf(block('bash name=a', 'look "$NODE"') + expectation);
  const html = fillOutputSlots(outputSlot('a'), steps, new Map(example && [['a', example]]));
  return {
    output: /<samp>(.*)<\/samp>/s.exec(html)?.[1],
    condition: /"condition">(.*)/s.exec(html)?.[1]?.replaceAll(/<.*?>/g, ''),
  };
}

test('without a run, placeholders become readable marks', () => {
  expect(shown(block('text expect', 'new <NEXT word other than $NODE>')).output).toBe(
    'new <var>NEXT, other than <var data-value-of="NODE">NODE</var></var>',
  );
});

test('real output is shortened around the line that was judged', () => {
  const output = Array.from({ length: 20 }, (_, at) => `lag ${at}`).join('\n');
  expect(
    shown(block('text expect', '...', 'lag <integer above 9>', '...'), {
      output,
      values: {},
    }).output?.split('\n'),
  ).toEqual([
    'lag 0',
    'lag 1',
    'lag 2',
    '<span class="gap">… 7 more lines</span>',
    '<mark>lag 10</mark>',
    '<span class="gap">… 8 more lines</span>',
    'lag 19',
  ]);
});

test('an example never takes the values of the reader, and stays text', () => {
  expect(
    shown('', { output: 'db-1: db-10 db-1.eu <script>$&', values: { NODE: 'db-1' } }).output,
  ).toBe('db-1: db-10 db-1.eu &lt;script&gt;$&amp;');
});

test('the fields of JSON that were judged are marked', () => {
  expect(
    shown(block('json expect', '{"b": 2}'), { output: '{"a":1,"b":2}', values: {} }).output,
  ).toBe('{&quot;a&quot;:1,<mark>&quot;b&quot;:2</mark>}');
});

test.each([
  [block('text expect', '...', 'done'), 'ends with done'],
  [block('text expect unordered', '...', 'a', 'b'), 'has a and b, in any order'],
  [block('text expect', '...', '<word> done<any>'), 'ends with … done…'],
  [block('text expect'), 'is empty'],
  [
    block('text expect', 'up') + block('text expect absent stderr', 'panic'),
    'is up and has no panic on standard error',
  ],
  [
    block('json expect', '{"a":1,"b":2,"c":3,"lag":"<number at most 5>"}'),
    'has fields like these, with lag: number, at most 5',
  ],
])('the condition of %j is one sentence', (expectation, words) => {
  expect(shown(expectation, { output: 'a', values: {} }).condition).toBe(
    `Continue if your output ${words}.`,
  );
});

test.each([
  ['a sentence', 'unmistakable '.repeat(40).trim(), /^(?:unmistakable ?)+$/],
  ['JSON', `{${'"unmistakable":12,'.repeat(40)}"end":1}`, /^\{?(?:"\w+":\d+[,}])+$/],
])('%s on one long line is shortened between words', (_, output, whole) => {
  const html = shown('', { output, values: {} }).output?.replaceAll('&quot;', '"');
  const parts = html?.split('<span class="gap"> … </span>');
  expect(parts).toEqual([expect.stringMatching(whole), expect.stringMatching(whole)]);
});
