// What a row calls a secret stays out of every output, whichever row is followed.
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { connect } from '../servers/mcp/assistant.ts';
import { fence, livePage } from './live-page.ts';
import { page } from './run-cli.ts';

const tableOf = (row: string): string =>
  `| If it reports | Then |\n| --- | --- |\n| \`expired\` | Stop |\n| \`${row}\` | Continue |\n`;
const usual = tableOf('token <TOKEN secret>');

function writePage(below: string, output: string) {
  const body = `## Steps\n\n${fence('bash name=look risk=read-only', 'cat output')}${below}`;
  return livePage('', '', {
    'docs/p.md': page(body, '  alerts: [Down]\n'),
    'a.json': '{"alertname":"Down"}',
    output,
  });
}

test.each([
  ['token zqx-98765 expired', usual],
  ['token zqx expired', usual],
  ['token first-12345\ntoken zqx-98765', usual],
  ['token first-12345 token zqx-98765', usual],
  ['token \x1b[1mzqx-98765\x1b[0m expired', usual],
  ['token first-12345\ntoken zqxabcdef\r\x1b[Kexpired', usual],
  ['Token=zqx-98765 expired', usual],
  ['unknown zqx', usual],
  ['token zqx-98765', tableOf('token <secret>')],
  ['token zqxabcdef expired', tableOf('token <TOKEN secret> valid')],
  ['zqx-98765 expired', tableOf('<TOKEN secret> valid')],
  ['token first-12345\ntoken zqx-98765', fence('text expect', 'token <TOKEN secret>\n...')],
  [
    '[{"key":"first-12345"},{"key":"zqx-98765"}]',
    fence('json expect', '[{"key":"<KEY secret>"}, "..."]'),
  ],
])('the secret in %j is in neither the ticket nor the report', async (output, below) => {
  const { runbook, folder } = await writePage(below, output);
  const { stdout, stderr } = await runbook('run --alert a.json --target here --report r.json');
  expect(stdout).toContain('cat output');
  expect(stdout + stderr + readFileSync(resolve(folder, 'r.json'))).not.toContain('zqx');
});

test('output without a secret is still shown', async () => {
  const { runbook } = await writePage(usual, 'your token expired yesterday');
  expect((await runbook('run --alert a.json')).stdout).toContain('your token expired yesterday');
});

test('neither an assistant nor the journal gets the secret of another row', async () => {
  const { folder } = await writePage(usual, 'token zqx-98765 expired');
  const run = await (await connect(folder)).start('p');
  const answer = await run.run('look');
  expect(answer.data['stdout']).toBe('token [secret] expired');
  const journal = resolve(folder, String((await run.end()).data['journal']));
  expect(answer.text + readFileSync(journal)).not.toContain('zqx');
});
