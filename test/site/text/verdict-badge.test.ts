import { expect, test } from 'vitest';
import { badgeSlot, fillVerdictSlots } from '../../../starlight/text/verdict-badge.ts';

const passed = { word: 'passed' as const, durationMs: 5 };
const failed = { word: 'failed' as const, reason: '<b> & "c"', durationMs: 15 };
const showHeader = (verdicts: object) =>
  fillVerdictSlots(badgeSlot(['a', 'b']), new Map(Object.entries(verdicts))).replaceAll(
    /<[^>]+>/g,
    '',
  );

test.each([
  ['nothing if its tests have passed', { a: passed, b: passed }, ''],
  ['nothing if the whole page is untested', {}, ''],
  ['that no test has reached it', { a: passed }, 'not tested'],
  [
    'why it has failed, as text',
    { a: passed, b: failed },
    'test: failed 15 ms&lt;b&gt; &amp; &quot;c&quot;',
  ],
])('the header of a step says %s', (_, verdicts, text) => {
  expect(showHeader(verdicts)).toBe(text);
});
