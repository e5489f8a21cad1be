// Secrets outside the line that a row or a sample has matched.
import { expect, test } from 'vitest';
import { judgeStep } from '../../../runner/judge/judge-step.ts';
import { findOtherSecrets } from '../../../runner/run/values/marked-secrets.ts';
import { block, observe, parseStep } from '../../support/judge-page.ts';

const tableOf = (row: string) =>
  `| If it reports | Then |\n| --- | --- |\n| \`expired\` | Stop |\n| \`${row}\` | Continue |\n`;
const usual = tableOf('token <TOKEN secret>');
const lines = block('text expect', 'token <TOKEN secret>', '...');
const keys = block('json expect', '{"keys": [{"key": "<KEY secret>", "age": 1}, "..."]}');

function find(blocks: string, stdout: string, stderr = '') {
  const [step, seen] = [parseStep(blocks), observe({ stdout, stderr })];
  return findOtherSecrets(step, seen, judgeStep(step, seen, {}));
}

test.each([
  ['token zqx-98765 expired', usual],
  ['token first-12345\ntoken \t zqx-98765', usual],
  ['token first-12345 token zqx-98765 token zqx-98765', usual],
  ['token zqx-98765\r\x1b[Kexpired', usual],
  ['token zqx-98765', tableOf('token <secret>')],
  ['token zqx-98765 expired', tableOf('token <TOKEN secret> valid')],
  ['token (zqx-98765) expired', tableOf('token (<TOKEN secret>) valid')],
  ['expired\nzqx-98765 valid', tableOf('<TOKEN secret> valid')],
  ['9 days: zqx-98765 expired', tableOf('<N integer> days: <TOKEN secret>')],
  ['token first-12345\ntoken zqx-98765\nbuild 20270101', lines],
  ...[':', ': ', ' : '].map((colon) => [
    `{"keys":[{"key":"first-12345","age":1},{"key"${colon}"zqx-98765"}]}`,
    keys,
  ]),
])('the secret in %j is found, and nothing is left in doubt', (output, blocks) => {
  expect(find(blocks, output)).toEqual({ values: ['zqx-98765'], isIncomplete: false });
});

test('a secret on standard error is found', () => {
  expect(find(usual, 'expired', 'token zqx-98765').values).toEqual(['zqx-98765']);
});

test.each([
  ['your token expired yesterday', usual],
  ['expired on 2027-01-01T10', usual],
  ['token first-12345', usual],
  ['first-12345', tableOf('<TOKEN secret>')],
  ['token zqx-98765 expired', tableOf('token <TOKEN word>')],
  ['token first-12345 on host-12345', tableOf('token <TOKEN secret> on <HOST word>')],
  ['other\ntoken zqx-98765', lines],
  [
    '[{"key":"first-12345"},{"key":"plain-12345"}]',
    block('json expect', '[{"key":"<KEY secret>"},{"key":"plain-12345"}]'),
  ],
])('%j has nothing more to mask', (output, blocks) => {
  expect(find(blocks, output)).toEqual({ values: [], isIncomplete: false });
});

test.each([
  ['no row matches', 'unknown zqx', usual],
  ['a word looks generated', 'Token=zqx-98765 expired', usual],
  ['a word is very long', 'abcdefghijklmnop expired', usual],
  ['the row does not say where to look', 'expired\nexpired zqx', tableOf('<TOKEN secret>')],
])('the output stays in doubt if %s', (_why, output, blocks) => {
  expect(find(blocks, output)).toEqual({ values: [], isIncomplete: true });
});

test.each(['abcde1', 'abcdefgh'])('%s can be masked, and a shorter word cannot', (word) => {
  expect(find(usual, `token ${word} token ${word.slice(1)} expired`)).toEqual({
    values: [word],
    isIncomplete: true,
  });
});

test.each([
  [200, false],
  [201, true],
])('of %d secrets, 200 are masked', (length, isIncomplete) => {
  const all = Array.from({ length }, (_, at) => `zqx${100 + at}`);
  expect(find(usual, `expired token ${all.join(' token ')}`)).toEqual({
    values: all.slice(0, 200),
    isIncomplete,
  });
});
