// Every way to write one character of a secret, and the limits below which a piece gives nothing away.
import { expect, test } from 'vitest';
import { Masker } from '../../../runner/mask/masker.ts';

function masked(secret: string, text: string): string {
  const masker = new Masker();
  masker.add('S', secret);
  return masker.mask(text);
}

const label = '[secret S]';
const token = 'q9fQ2xLm7Rv4Kd8Zp1Wc6Ty3Hn5Bs0Ej7Ua2Gi9Oq4';

const spellings: readonly (readonly [string, ...string[]])[] = [
  ["'", "'\\''", `'"'"'`, "''", '&#39;', '&#039;', '&#x27;', '&apos;', '\\047'],
  ['"', '""', '\\"', '&quot;', '&#34;', '&#X22;'],
  ['&', '&amp;', '\\u0026'],
  ['<', '&lt;', '%3c', '%3C'],
  ['>', '&gt;', '\\x3E'],
  [' ', '+', '%20'],
  ['\\', '\\\\', '%5C'],
  ['\t', '\\t', '%09'],
  ['\r', '\\r'],
  ['\n', '\r\n', '\\r\\n', '\\\\n', '%0D%0A'],
  ['\b', '\\b'],
  ['\f', '\\f'],
  ['\v', '\\v'],
  ['\x07', '\\a'],
  ['\x1b', '\\E', '\\033'],
  ['k', '%6B'],
  ['é', '\\u00E9', '%C3%a9', '\\303\\251', '\\xc3\\xA9'],
  ['😀', '\\ud83d\\ude00', '\\\\uD83D\\\\uDE00'],
];

test.each(spellings)(
  '%j is recognised in a short secret and in a long one',
  (character, ...forms) => {
    for (const form of forms) {
      expect(masked(`z${character}z`, `(z${form}z)`), form).toBe(`(${label})`);
      expect(masked(`z${character}${token}`, `(z${form}${token})`), form).toBe(`(${label})`);
    }
  },
);

test.each(spellings)('text that lacks the %j of a short secret is left alone', (character) => {
  expect(masked(`z${character}z`, 'zz,z-z')).toBe('zz,z-z');
});

test.each(['\\u{e9}', '&#233;', '&#xE9;', '%25C3%25A9'])('%s is an é in a long secret', (form) => {
  expect(masked(`zé${token}`, `z${form}${token}`)).toBe(label);
});

test.each(['\\xff', '\\377'])('%s is a ÿ of Latin-1 in a short secret', (form) => {
  expect(masked('zÿ', `z${form}`)).toBe(label);
});

test('quotes at the ends of a long secret are masked with it', () => {
  expect(masked(`"${token}'`, `("${token}')`)).toBe(`(${label})`);
});

test('base64 keeps no character that holds a bit of the secret', () => {
  expect(masked('hunter', btoa('abchunterabc'))).toBe(`YWJj${label}YWJj`);
  expect(masked('hunter', btoa('ahunterab'))).toBe(`Y${label}Fi`);
  expect(masked('hunter', btoa('abhuntera'))).toBe(`YW${label}h`);
  expect(masked('hunter2', encodeURIComponent(btoa('hunter2')))).toBe(label);
  expect(masked('>>>???', Buffer.from('>>>???').toString('base64url'))).toBe(label);
});

test('hexadecimal is masked in either case from eight bytes on', () => {
  const hex = (text: string) => Buffer.from(text).toString('hex');
  expect(masked('hunter22', hex('hunter22').toUpperCase())).toBe(label);
  expect(masked('hunter2', hex('hunter2'))).toBe(hex('hunter2'));
  expect(masked(token, hex(token.slice(3, 15)))).toBe(label);
});

test.each([
  ['random characters', token, 12],
  ['characters of two bytes', 'é1ü2ä3ö4ß5ñ6ç7à8', 12],
  ['words', 'correct-horse-battery-staple-and-more', 30],
  ['words in camel case', 'CorrectHorseBatteryStapleAndMore', 30],
  ['capitals and numbers', 'PROD_v12_2024_DATABASE_ADMIN_KEYS', 30],
])('a piece of %s, from %s, is masked from %d characters on', (_, secret, length) => {
  const piece = secret.slice(1, length + 1);
  expect(masked(secret, piece)).toBe(label);
  expect(masked(secret, piece.slice(1))).toBe(piece.slice(1));
});

test.each([
  ['mongodb+srv://h7x2k9q4w8z1m5:27017', `mongodb+srv://h7x2k9q4w8z1m5:27017/${token}`],
  ['h7x2k9q4w8z1m5:27017', `mongodb://app:${token}@h7x2k9q4w8z1m5:27017`],
  ['h7x2k9q4w8z1m5.eu-1.example.com', `host=h7x2k9q4w8z1m5.eu-1.example.com key=${token}`],
])('the address %s in a secret stays readable', (address, secret) => {
  expect(masked(secret, address)).toBe(address);
});

test.each([
  ['q9fQ…', `${label}…`],
  ['q9fQ\\\\u00…', `${label}…`],
  ['q9fQ&#3…', `${label}…`],
  ['q9fQ" …', `${label}…`],
  ['q9fQ2x...', `${label}...`],
  ['q9fQ2...', 'q9fQ2...'],
  ['q9fQ2x..', 'q9fQ2x..'],
])('the cut %s is shown as %s', (text, shown) => {
  expect(masked(token, text)).toBe(shown);
});

test('words beside a piece keep the letters that they share with the secret', () => {
  const piece = token.slice(8, 24);
  expect(masked(token, `caLm  ${piece}  Hnat`)).toBe(`caLm  ${label}  Hnat`);
});

test('the ends of a whole secret are masked even inside other words', () => {
  expect(masked(token, `aq ${token.slice(1, -1)} 4a`)).toBe(`a${label}a`);
});

test('a secret that is added later is masked, also in the label of an earlier one', () => {
  const masker = new Masker();
  masker.add('EMPTY', '');
  expect([masker.mask('text'), masker.knows('EMPTY')]).toEqual(['text', false]);
  masker.add('ADMIN', 'hunter22');
  expect([masker.mask('hunter22'), masker.knows('ADMIN')]).toEqual(['[secret ADMIN]', true]);
  masker.add('', 'ADMIN');
  masker.add('', token);
  expect(masker.mask(`hunter22, ${token}`)).toBe('[secret], [secret]');
});

test.each([
  ['made of signs of regular expressions', '.*$', '.*$'],
  ['with a long run of backslashes', 'z\\\\z', `z${'\\'.repeat(16)}z`],
  ['of four characters, wrapped', 'q9fQ', 'q9\nfQ'],
  ['wrapped twice', 'hunter2', 'hun\nter\n2'],
  ['of twelve characters, with a blank', token.slice(0, 12), 'q9fQ2x Lm7Rv4'],
  ['that is long and mostly quotes', `z${'"'.repeat(40)}z`, `z${'"'.repeat(40)}z`],
  ['whose line is mostly quotes', `${token}\n  z""z`, 'z""z'],
  ['whose lines are short, without its line break', 'a\nb c\n', 'a\nb c'],
])('a secret %s is masked', (_, secret, text) => {
  expect(masked(secret, `(${text})`)).toBe(`(${label})`);
});

test('two pieces of one secret are both masked, and the quotes around them are not', () => {
  const [first, second] = [token.slice(2, 16), token.slice(20, 36)];
  expect(masked(`"${token}"`, `"${first}", "${second}"`)).toBe(`"${label}", "${label}"`);
});

test('a wrapped secret hides only its own share of each line', () => {
  const masker = new Masker();
  masker.add('S', token);
  const inLines = masker.within(`ready\nkey: ${token.slice(0, -2)}\n    q4\ndone`);
  expect(['ready', 'q4', 'done'].map((line) => inLines.mask(line))).toEqual([
    'ready',
    label,
    'done',
  ]);
});
