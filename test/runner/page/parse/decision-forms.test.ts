// A decision and a loop mean the same however the file is saved or indented.
import { expect, test } from 'vitest';
import { describeWhen } from '../../../../runner/model/decision.ts';
import { allSteps } from '../../../../runner/model/outline.ts';
import { parseRunbook } from '../../../../runner/page/parse/parse-runbook.ts';
import { page } from '../../cli/run-cli.ts';

const lines = [
  ...['```bash', 'look', '```', ''],
  ...['| If it reports | Why | Then |', '| :-- | --- | --: |'],
  ...['| `a \\| b` | x \\| y | Continue |', '| anything else | | Stop |'],
];
const withBody = (body: readonly string[]) =>
  page(`## Steps\n\n<!-- each=HOST -->\n\n${body.join('\n')}\n`);
const plain = withBody(lines);

test.each([
  ['LF', plain],
  ['CRLF', plain.replaceAll('\n', '\r\n')],
  ['CR', plain.replaceAll('\n', '\r')],
  ['a byte order mark', `\ufeff${plain}`],
  ['no final newline', plain.trimEnd()],
  ['spaces at the ends of lines', plain.replaceAll(/(\||-->)\n/g, '$1  \n')],
  ['no empty lines', plain.replaceAll(/(Steps|-->|```)\n\n/g, '$1\n')],
  ['no outer pipes', plain.replaceAll(/^\| | \|$/gm, '')],
  ['a list', withBody(['1. Look.', '', ...lines.map((line) => `   ${line}`)])],
  ['a quote', withBody(lines.map((line) => `> ${line}`))],
])('with %s', (_, text) => {
  const { runbook, diagnostics } = parseRunbook({ path: 'a.md', text: Buffer.from(text) });
  const [step] = allSteps(runbook);
  expect(diagnostics).toEqual([]);
  expect(step?.each).toMatchObject([{ element: 'HOST', list: 'HOSTS' }]);
  expect(step?.decision?.rows.map((row) => [describeWhen(row), row.action])).toEqual([
    ['`a | b`', 'continue'],
    ['anything else', 'stop'],
  ]);
});

test('a row with more cells than the header is refused, because a site cuts it off', () => {
  const text = plain.replace('| | Stop |', '| | Continue | Stop |');
  expect(parseRunbook({ path: 'a.md', text }).diagnostics).toMatchObject([
    { code: 'parse/decision-row', message: expect.stringContaining('4 cells, expected 3') },
  ]);
});
