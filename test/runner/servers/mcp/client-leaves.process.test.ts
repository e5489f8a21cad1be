// The server follows its client: it reports progress, stops what is cancelled, and ends when the client does.
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { waitUntil } from '../../../../scripts/processes/wait-until.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { cliEnvironment, main, node, readIfThere } from '../../cli/run-cli.ts';
import { readJournal, storyOf } from '../../incident/guide/guide-page.ts';
import {
  change,
  effectsIn,
  livePage,
  shellOf,
  step,
  untilGone,
} from '../../incident/guide/live-pages.ts';
import { connect } from './assistant.ts';

const files = livePage([
  step('slow risk=read-only timeout=5m', 'echo $$ >shell.pid; sleep 200'),
  '## Teardown\n\n',
  change('tidied'),
]);

async function untilBegun(folder: string): Promise<void> {
  await waitUntil(() => Boolean(readIfThere(join(folder, 'shell.pid'))), 30_000, 'the step');
}

test('a step reports progress, and stops when its call is cancelled', async () => {
  const folder = await scratchFolder(files);
  const { client, start } = await connect(folder);
  const page = await start('page');
  const messages: unknown[] = [];
  const cancel = new AbortController();
  const call = client.callTool(
    { name: 'run_step', arguments: { run: page.data['run'], step: 'slow' } },
    { signal: cancel.signal, onprogress: ({ message }) => messages.push(message) },
  );
  await untilBegun(folder);
  await waitUntil(() => messages.length > 0, 20_000, 'progress');
  expect(messages[0]).toContain('`slow` is running');
  cancel.abort();
  await expect(call).rejects.toThrow();
  await untilGone(shellOf(folder));
  await page.end();
  expect(storyOf(readJournal(folder))).toContain('slow unjudged: Interrupted');
});

test.each([
  ['closes its input', 0],
  ['sends TERM', 130],
])('the server ends with its shell when the client %s during a step', async (how, exitCode) => {
  const folder = await scratchFolder(files);
  const server = spawn(node, [main, 'mcp', 'docs'], { cwd: folder, env: cliEnvironment });
  onTestFinished(() => void server.kill('SIGKILL'));
  let output = '';
  server.stdout.on('data', (text) => {
    output += text;
  });
  const send = (id: number, method: string, params: unknown) =>
    server.stdin.write(`${JSON.stringify({ jsonrpc: '2.0', id, method, params })}\n`);
  const clientInfo = { name: 'assistant', version: '1' };
  send(1, 'initialize', { protocolVersion: '2025-06-18', capabilities: {}, clientInfo });
  send(2, 'tools/call', { name: 'start_runbook', arguments: { page: 'docs/page.md' } });
  const runOf = () => /"run":"([^"]+)"/.exec(output)?.[1];
  await waitUntil(() => runOf() !== undefined, 30_000, 'the run');
  send(3, 'tools/call', { name: 'run_step', arguments: { run: runOf(), step: 'slow' } });
  await untilBegun(folder);
  if (how === 'sends TERM') server.kill('SIGTERM');
  else server.stdin.end();
  await waitUntil(() => server.exitCode !== null, 20_000, 'the end of the server');
  expect(server.exitCode).toBe(exitCode);
  await untilGone(shellOf(folder));
  expect(storyOf(readJournal(folder)).slice(-2)).toEqual([
    'slow unjudged: Interrupted',
    'ended interrupted at slow',
  ]);
  expect(effectsIn(folder)).toBeUndefined();
});
