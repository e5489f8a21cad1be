// Secrets that output has wrapped, coloured, cut or encoded, and ordinary text that resembles a part of one.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { maskRunbookReport } from '../../../runner/mask/mask-report.ts';
import { Masker } from '../../../runner/mask/masker.ts';
import { SubstringIndex } from '../../../runner/mask/substring-index.ts';
import type { RunbookReport } from '../../../runner/model/report.ts';

const token = 'tok_9fQ2xLm7Rv4Kd8Zp1Wc6Ty3Hn5Bs0Ej7Ua2Gi9Oq4Xk8Mr1Vd6Nf3Yh5Cz0Lw7Pb2St9';

function maskerOf(value: string): Masker {
  const masker = new Masker();
  masker.add('S', value);
  return masker;
}

const fold = (text: string, width: number, end = '\n'): string =>
  text.replaceAll(new RegExp(`.{${width}}(?=.)`, 'g'), `$&${end}`);

test('base64 is masked at any offset and line width', () => {
  const masker = maskerOf(token);
  for (const user of ['', 'a', 'ab', 'deploy1:', 'x'.repeat(55)])
    for (const width of [1, 4, 10, 60, 64, 76]) {
      const shown = masker.mask(fold(btoa(user + token), width, '\r\n')).replaceAll('\r\n', '');
      expect(shown).toMatch(new RegExp(`^.{0,${Math.ceil((user.length * 4) / 3)}}\\[secret S\\]`));
      expect(shown).toMatch(/\[secret S\].?=*$/);
    }
});

test.for([
  ['with a colour code in it', token, `tok_\x1b[m\x1b[K${token.slice(4)}`],
  ['with a colour code written out', token, `tok_\\x1b[m\\x1b[K${token.slice(4)}`],
  ['that is short and coloured', 'hunter22', 'hun\x1b[01;31mter\x1b[m22'],
  ['that is short and wrapped', 'hunter22', 'hunt\n  er22'],
  ['folded', token, fold(token, 7)],
  ['with blanks between its characters', token, fold(token, 1, '   ')],
  ['in SQL', "it's-a-Secret", "it''s-a-Secret"],
  ['that is short, in SQL', "o'hi", "o''hi"],
  ['in HTML', `a'b<${token}`, `a&#x27;b&lt;${token}`],
  ['in JSON for HTML', `a&b<${token}`, `a\\u0026b\\u003c${token}`],
  ['URL-encoded twice', `a/b=${token}`, `a%252Fb%253D${token}`],
  ['in hexadecimal', token, fold(Buffer.from(token).toString('hex'), 60)],
  ['without its beginning', token, token.slice(30)],
  ['of which twelve characters are left', token, token.slice(20, 32)],
  ['that is the password of a URL', 'postgres://app:hunter22@db/shop', 'hunter22'],
])('a secret %s is masked', ([, secret = '', text]) => {
  expect(maskerOf(secret).mask(`< ${text} >`)).toBe('< [secret S] >');
});

test.for([
  [
    'postgres://orders:Zp1Wc6Ty3Hn5@orders-7f3a9c2e41d8.eu-west-1.example.com:5432/orders',
    'connected to postgres://orders-7f3a9c2e41d8.eu-west-1.example.com:5432/orders as orders, postgres…',
  ],
  [
    `https://hooks.example.com/services/alerts/${token}`,
    'POST https://hooks.example.com/services/alerts/ failed, see https://hooks…',
  ],
  ['postgres://postgres:postgres@localhost/app', 'postgres is ready on localhost'],
  ['correct horse battery staple', 'the battery staple is correct'],
  ['production-database-password', 'production-database is up'],
  ['notfound', 'not found'],
  ['1234', '1\n2\n3\n4\n'],
  [`0000000000000000${token}`, 'id 0000000000000000'],
])('the secret %s hides no ordinary text', ([secret = '', text = '']) => {
  const masker = maskerOf(secret);
  expect(masker.mask(text)).toBe(text);
  expect(masker.mask(`(${secret})`)).toBe('([secret S])');
});

test('the lines of a wrapped secret are masked where they are quoted one by one', () => {
  for (const width of [1, 3, 5, 11]) {
    const output = fold(token, width);
    const masker = maskerOf(token).within(output);
    for (const line of output.split('\n')) {
      expect(masker.mask(line)).toBe('[secret S]');
      expect(masker.mask(`Unexpected \`${line}\``)).toBe('Unexpected `[secret S]`');
    }
  }
});

// Work for each cut mark, or for each character of the secret, would take these past any deadline.
test.for([
  ['many cut marks', token.repeat(25), 'pod-1 waiting…\n'.repeat(50_000)],
  ['near misses', `${'ab'.repeat(20_000)}c`, `${'ab'.repeat(10)}-`.repeat(50_000)],
  ['backslashes', token, '\\'.repeat(500_000)],
])('an output with %s is masked', { tags: 'stress' }, ([, secret = '', text = '']) => {
  expect(maskerOf(secret).mask(`${text} ${secret}`)).toMatch(/ \[secret S\]$/);
});

test('the index tells the longest piece that ends at each position', async () => {
  const word = fc.string({ unit: fc.constantFrom('a', 'b', 'c'), minLength: 1, maxLength: 12 });
  await fc.assert(
    fc.property(fc.array(word, { minLength: 1, maxLength: 4 }), word, (words, text) => {
      const index = new SubstringIndex(words.map((each) => ({ bytes: Buffer.from(each) })));
      const told = Array.from(text, () => [0, false]);
      index.scan(Buffer.from(text), 1, (end, length, { whole }) => {
        told[end - 1] = [length, whole !== undefined];
      });
      const known = Array.from(text, (_, at) => {
        let piece = text.slice(0, at + 1);
        while (!words.some((each) => each.includes(piece))) piece = piece.slice(1);
        return [piece.length, words.some((each) => piece.endsWith(each))];
      });
      expect(told).toEqual(known);
    }),
    { numRuns: 1000 },
  );
});

test('a secret that becomes known later is masked in the attempts of a repeated step', () => {
  const attempt = {
    atMs: 0,
    durationMs: 1,
    outcome: 'fail',
    reason: `Unexpected ${token}`,
  } as const;
  const place = { file: 'a.md', title: 'A', outcome: 'pass', durationMs: 1 } as const;
  const step = { id: 'wait', phase: 'steps', line: 1, assertions: 1, mismatches: [] } as const;
  const report: RunbookReport = {
    ...place,
    sha256: '',
    startedAt: '',
    steps: [{ ...place, ...step, attempts: [attempt] }],
  };
  expect(maskRunbookReport(report, maskerOf(token)).steps[0]?.attempts).toEqual([
    { ...attempt, reason: 'Unexpected [secret S]' },
  ]);
});
