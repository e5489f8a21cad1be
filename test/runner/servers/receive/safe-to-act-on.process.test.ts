// What a reader of the chat may rely on: the state of the incident, the warning, and the command as it was tested.
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { awaitReceiver, patience, startChat } from '../../../support/chat.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { page, startCli } from '../../cli/run-cli.ts';
import { step } from '../../incident/guide/live-pages.ts';
import { table } from '../../plan/walk/walk-pages.ts';

const alert = (labels = {}, status = 'firing') => ({
  status,
  labels: { alertname: 'Queue is stuck', ...labels },
  startsAt: '2026-01-05T10:00:00Z',
});

interface Setup {
  readonly above?: string;
  readonly printed?: string;
  readonly prose?: string;
  readonly fix?: string;
  readonly args?: readonly string[];
  readonly env?: Record<string, string>;
  readonly url?: string;
}

async function receive({
  above = 'true',
  printed = 'echo stuck',
  prose = '',
  fix = 'sh tool.sh',
  args = [],
  env = {},
  url,
}: Setup = {}) {
  const body = [
    step('choose risk=read-only', above),
    step('diagnose risk=read-only', printed),
    table('`stuck` | [Fix](#fix)', 'anything else | Continue'),
    `### Fix\n\n${prose}\n\n${step('fix risk=mutating', fix)}`,
  ];
  const folder = await scratchFolder({
    'a.md': page(`## Steps\n\n${body.join('')}`, '  alerts: [Queue is stuck]\n'),
    'tool.sh': `echo "\${CLUSTER:-default}" >effects`,
    'b.env': 'export CLUSTER=b',
    'runbook.config.mjs':
      "export const config = { template: [], local: true, targets: { prod: { labels: { cluster: 'prod' } } } };",
  });
  const chat = await startChat();
  const words = ['receive', '--listen', '0', '--post-to', url ?? chat.url, ...args];
  const started = startCli(folder, words, { env });
  let log = '';
  started.stdout?.on('data', (chunk) => {
    log += chunk;
  });
  return { folder, chat, readLog: () => log, ...(await awaitReceiver(started)) };
}

/** A server on loopback that gives one answer, and keeps the requests. */
async function serve(status: number, answer: string) {
  const requests: { url: string; body: Record<string, unknown> }[] = [];
  const server = createServer(async (request, response) => {
    requests.push({
      url: request.url ?? '',
      body: JSON.parse(Buffer.concat(await request.toArray()).toString()),
    });
    response.writeHead(status).end(answer);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return { requests, url: `http://127.0.0.1:${(server.address() as { port: number }).port}` };
}

const readCommand = (text: string) => [...text.matchAll(/```\n(.*?)\n```/gs)].at(-1)?.[1] ?? '';

test('an incident is resolved only with its last alert', async () => {
  const { notify, chat } = await receive();
  const [warning, critical] = [{ severity: 'warning' }, { severity: 'critical' }];
  await notify([alert(warning), alert(critical)]);
  await chat.waitFor('tool.sh');
  await notify([alert(warning, 'resolved'), alert(critical)]);
  const text = await chat.waitFor('severity=warning');
  expect(text).toContain('other alerts of the same incident still fire');
  expect(text).not.toContain('Resolved');
  await notify([alert(critical, 'resolved')]);
  await chat.waitFor('Resolved');
});

test.each([
  'Never on the primary.\n\n```text\nrole: replica\n```\n\nThen run:',
  'Never on the primary.\n\n#### The command',
  '| Role | Rule |\n| --- | --- |\n| first | Never on the primary |',
  '<Aside type="danger">Never on the primary.</Aside>',
  `Never on the primary.\n\n${step('role risk=read-only', 'echo replica')}`,
])('the warning is posted with its command (%#)', async (prose) => {
  const { notify, chat } = await receive({ prose });
  await notify([alert()]);
  expect(await chat.waitFor('tool.sh')).toContain('Never on the primary');
});

test.each([
  ['export CLUSTER=staging', 'staging'],
  ['. ./b.env', 'b'],
  ['export CLUSTER=a; unset CLUSTER', 'default'],
])(
  'the posted command acts as it would after `%s`, and leaves the reader’s shell alone',
  async (above, cluster) => {
    const { notify, chat, folder } = await receive({
      above,
      fix: 'test 2 -gt 1 &&\n  sh tool.sh',
      args: ['--format', 'markdown'],
    });
    await notify([alert()]);
    const pasted = `${readCommand(await chat.waitFor('tool.sh'))}\necho "$CLUSTER"`;
    const { stdout } = await execa('bash', ['-c', pasted], {
      cwd: folder,
      env: { CLUSTER: 'mine' },
    });
    expect([readFileSync(join(folder, 'effects'), 'utf8').trim(), stdout]).toEqual([
      cluster,
      'mine',
    ]);
  },
);

test('an alert about another cluster is not diagnosed, and every message names its cluster', async () => {
  const { notify, chat } = await receive({ args: ['--target', 'prod'] });
  await notify([alert({ cluster: 'staging' }), alert({ cluster: 'prod' })]);
  expect(await chat.waitFor('Not diagnosed')).toContain('cluster=staging');
  expect(await chat.waitFor('tool.sh')).toContain('cluster=prod');
});

test('Discord gets a message within its limit, with the whole command and no mention', async () => {
  const { requests, url } = await serve(204, '');
  const printed = 'echo stuck @everyone; seq -f "%0100g" 24';
  const { notify } = await receive({
    url,
    printed,
    prose: 'Take care. '.repeat(200),
    fix: 'true && sh tool.sh',
    args: ['--format', 'discord'],
  });
  await notify([alert()]);
  await expect.poll(() => requests.length, patience).toBeGreaterThan(0);
  const { content, allowed_mentions } = requests.at(-1)?.body ?? {};
  expect(`${content}`.length).toBeLessThanOrEqual(1_900);
  expect([readCommand(`${content}`), allowed_mentions]).toEqual([
    'true && sh tool.sh',
    { parse: [] },
  ]);
  expect(content).toContain('Read its warnings on the page first');
});

test('the log has the reason of a chat that refuses, without its address', async () => {
  const { url } = await serve(404, 'channel_is_archived: /hooks/made-up-path');
  const { notify, readLog } = await receive({ url: `${url}/hooks/made-up-path` });
  await notify([alert()]);
  await expect.poll(readLog, patience).toContain('HTTP 404: channel_is_archived');
  expect(readLog()).not.toContain('made-up-path');
});

test('a message goes through the proxy, unless NO_PROXY names the chat', async () => {
  const proxy = await serve(200, 'ok');
  const through = await receive({ env: { HTTP_PROXY: proxy.url } });
  await through.notify([alert()]);
  await expect
    .poll(() => proxy.requests[0]?.url, patience)
    .toContain(new URL(through.chat.url).host);
  const direct = await receive({ env: { HTTP_PROXY: proxy.url, NO_PROXY: '127.0.0.1' } });
  await direct.notify([alert()]);
  await direct.chat.waitFor('tool.sh');
  expect(proxy.requests).toHaveLength(1);
});
