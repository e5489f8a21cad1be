// Every command of the packed `runbook` on the oldest Node, and what the package says of its contents.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { execa } from 'execa';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { createMessageConnection } from 'vscode-jsonrpc/node';
import { awaitReceiver, startChat } from '../support/chat.ts';
import { openTerminal } from '../support/terminal.ts';
import { type Call, installOnOldestNode } from './oldest-node.ts';

const step = (code: string, risk = 'read-only') =>
  `\n\`\`\`bash risk=${risk}\n${code}; echo '{"n":4}'\n\`\`\`\n\n\`\`\`jq expect\n.n == 4\n\`\`\`\n`;
const page = (facts: string, body: string) =>
  `---\ntitle: Full\nrunbook: { risk: low, duration: 1m, prerequisites: [], rollback: None.${facts} }\n---\n## Steps\n${body}`;
const notify = (status: string) =>
  step(
    `printf '{"at":%s,"receiver":"chat","status":"${status}","link":"https://sre.example/full.md","labels":{"alertname":"Full"}}\\n' "$(date +%s%3N)" >> "\${RUNBOOK_DRILL:-.}/notifications.jsonl"`,
    'mutating',
  );
const files = {
  'runbook.config.mjs': `export const config = { template: [], local: true, pages: ['docs'], inputs: { files: ['*.yml'] }, targets: { prod: {} },
    alerts: { rules: ['rul*.yml'], folder: 'docs', url: 'https://sre.example/', generator: 'none' } }`,
  'rules.yml':
    'groups: [{ rules: [{ alert: Full, expr: up, annotations: { runbook_url: "https://sre.example/full.md" } }] }]',
  'alert.json': '{ "alertname": "Full" }',
  'docs/full.md': page(', alerts: [Full]', step(':')),
  'docs/_fixtures/own.md': `---\ntitle: Own\nfixture: {}\n---\n## Setup\n${step(`touch "\${RUNBOOK_DRILL:-.}/notifications.jsonl"`, 'mutating')}\n## Teardown\n${step(':')}`,
  'docs/_scenarios/s.md': `---\ntitle: S\nscenario: { fixture: own, alert: Full }\n---\n## Cause\n${notify('firing')}\n## Outcome\n${notify('resolved')}`,
  'change.md': page('', step(':', 'mutating') + step(':')),
  'stale.md': page('', '\n```bash\necho new\n```\n\n```text expect\nold\n```\n'),
  'wiki/disk.md': '# Disk\n\n```bash\ndf -h\n```\n',
  'wiki/node_modules/other.md': '# Not ours\n',
};

const calls: readonly Call[] = [
  [
    'mkdir "$TMPDIR/new"; cd "$TMPDIR/new"; runbook init --lab --site --ci github; runbook check --strict src/content/docs',
    'no diagnostics',
  ],
  ['runbook import wiki --to new; ls new', /\ndisk.md$/],
  ['runbook check docs', 'no diagnostics'],
  ["runbook list 'docs/**/*.md'", 'docs/full.md'],
  ['runbook plan docs/full.md', '1 jq filter'],
  [
    'runbook run docs --reuse --shard 1/1 --report r.json --reporter={junit:a,tap:b,github:c,markdown:d,brief:e}',
    '✓ 5 passed',
  ],
  ['runbook run docs --reuse', 'unchanged'],
  ['runbook run --alert alert.json --target prod', '{"n":4}'],
  ['runbook merge r.json', '✓ 5 passed'],
  [
    `echo 'export const config = { template: [], local: true, site: { folder: "docs" } }' > site.mjs; runbook record r.json --config site.mjs`,
    'Recorded 1 run',
  ],
  [
    `echo 'export const config = { template: [], local: true, record: "runbook-record.json", inputs: { files: ["*.yml"] } }' > own.mjs; runbook judge docs --config own.mjs`,
    'The record',
  ],
  [
    'git init -q; git -c user.name=a -c user.email=a@example.com commit -q --allow-empty -m a; touch new.yml; runbook run docs --config own.mjs --changed HEAD --budget 1m',
    '1 of 1 affected tests and edits passed',
  ],
  ['runbook drill', /Full .*passed/],
  ['runbook train', '✓ Passed: fixed'],
  ['runbook update stale.md; cat stale.md', 'expect\nnew\n'],
  ['runbook vacuity stale.md', '✓'],
  ['runbook completion bash', 'complete '],
  ['runbook explain runbook-format', '# The runbook format'],
  [
    `node -p 'Object.keys({ ...require("engram-runbooks"), ...require("engram-runbooks/lab") })'`,
    /parseRunbook.*LabError/s,
  ],
];

let installed: Awaited<ReturnType<typeof installOnOldestNode>>;
beforeAll(async () => {
  installed = await installOnOldestNode(files);
}, 300_000);

test('the commands that end by themselves work', async () => {
  await installed.expectCalls(calls);
  expect(await installed.findUncalled('runbook', calls)).toEqual([
    'watch',
    'guide',
    'journal',
    'receive',
    'lsp',
    'mcp',
    'approve',
  ]);
});

test('`receive` posts a diagnosis', async () => {
  const { cwd, env } = installed;
  const chat = await startChat();
  const words = ['receive', '--listen', '0', '--post-to', chat.url];
  const { notify } = await awaitReceiver(execa('runbook', words, { cwd, env, reject: false }));
  await notify([{ labels: { alertname: 'Full' } }]);
  await chat.waitFor('{"n":4}');
});

test('`watch` runs a page again when it changes', async () => {
  const terminal = openTerminal(['runbook', 'watch', 'change.md'], installed);
  await terminal.waitFor(/2 passed.*[Ww]a(?:it|tch)ing/s);
  await installed.shell('echo >> change.md');
  await terminal.waitFor('2 passed');
  terminal.type('\u0003');
  expect([0, 130]).toContain(await terminal.exit);
});

test('`guide` follows a link, and `journal` prints what it did', async () => {
  const words =
    'runbook guide https://sre.example/Full --target prod --yes-read-only --journal j.jsonl';
  const terminal = openTerminal(words.split(' '), installed);
  await terminal.waitFor('of 1 step, 1 passed');
  expect(await terminal.exit).toBe(0);
  await installed.expectCalls([['runbook journal j.jsonl', '{"n":4}']]);
});

test('`lsp` reports a mistake', async () => {
  const { cwd, env } = installed;
  const server = execa('runbook', ['lsp', '--stdio'], { cwd, env, reject: false, buffer: false });
  onTestFinished(() => void server.kill());
  const editor = createMessageConnection(server.stdout, server.stdin);
  const published: unknown[] = [];
  editor.onNotification('textDocument/publishDiagnostics', (found) => void published.push(found));
  editor.listen();
  await editor.sendRequest('initialize', { processId: null, rootUri: null, capabilities: {} });
  const textDocument = {
    uri: `file://${cwd}/docs/a.md`,
    languageId: 'markdown',
    version: 1,
    text: page(', nope: 1', ''),
  };
  await editor.sendNotification('textDocument/didOpen', { textDocument });
  await expect.poll(() => JSON.stringify(published)).toContain('parse/unknown-key');
});

test('`mcp` runs a change once `approve` has allowed it', async () => {
  const { cwd, env } = installed;
  const client = new Client({ name: 'assistant', version: '1' });
  await client.connect(
    new StdioClientTransport({ command: 'runbook', args: ['mcp', 'change.md'], cwd, env }),
  );
  onTestFinished(() => client.close());
  const call = async (name: string, given: Record<string, unknown>) =>
    (await client.callTool({ name, arguments: given })).structuredContent as Record<string, string>;
  const { run } = await call('start_runbook', { page: 'change.md' });
  const runStep = () => call('run_step', { run, step: 'step-1' });
  const terminal = openTerminal(
    ['runbook', 'approve', `${(await runStep())['command']?.split(' ').at(-1)}`],
    installed,
  );
  await terminal.waitFor('let it run once: ');
  terminal.type('local\r');
  expect(await terminal.exit).toBe(0);
  expect(await runStep()).toMatchObject({ outcome: 'pass' });
});

test('each component of the CycloneDX list has its license text, those inside other packages too', () => {
  const read = (name: string) =>
    readFileSync(join(installed.cwd, 'node_modules/engram-runbooks/build', name), 'utf8');
  const components: { name: string; version?: string }[] = JSON.parse(
    read('sbom.cdx.json'),
  ).components;
  const entries = read('THIRD-PARTY-NOTICES.md').split(/^## /m).slice(1);
  expect(entries.map((entry) => entry.split(' (')[0])).toEqual(
    components.map(({ name, version = '' }) => `${name} ${version}`.trim()),
  );
  expect(entries.filter((entry) => !/permi(?:ssion|tted)/i.test(entry))).toEqual([]);
  expect(components.filter(({ version }) => !version).map(({ name }) => name)).toEqual([
    'oniguruma',
  ]);
  expect(components.map(({ name }) => name)).toEqual(
    expect.arrayContaining(['zod', 'jq', 'ajv', 'minimatch', 'gitleaks']),
  );
});
