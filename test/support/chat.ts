// Both sides of `runbook receive`, on loopback: a chat, and a sender of alerts.
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Readable } from 'node:stream';
import { json } from 'node:stream/consumers';
import { expect, onTestFinished } from 'vitest';

export const patience = { timeout: 50_000, interval: 100 };

/** `refusals`: the statuses of its next answers. */
export async function startChat(refusals: number[] = []) {
  const texts: string[] = [];
  const times: number[] = [];
  const server = createServer(async (request, response) => {
    const { text } = (await json(request)) as { text: string };
    const status = refusals.shift() ?? 200;
    times.push(Date.now());
    if (status === 200) texts.push(text);
    response.writeHead(status, status === 429 ? { 'retry-after': '2' } : {}).end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const waitFor = async (part: string): Promise<string> => {
    await expect.poll(() => texts.join('\n'), patience).toContain(part);
    return texts.find((text) => text.includes(part)) ?? '';
  };
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/hook`,
    texts,
    times,
    refusals,
    waitFor,
  };
}

type Started = PromiseLike<unknown> &
  Record<'stdout' | 'stderr', Readable | null> & { kill(signal?: NodeJS.Signals): boolean };

export async function awaitReceiver(child: Started) {
  let log = '';
  for (const stream of [child.stdout, child.stderr])
    stream?.on('data', (chunk) => {
      log += chunk;
    });
  const stop = async () => {
    child.kill();
    return await child;
  };
  onTestFinished(async () => void (await stop()));
  await expect.poll(() => log, patience).toContain('listening: ');
  const url = /listening: (\S+)/.exec(log)?.[1] ?? '';
  const post = async (init: RequestInit) => (await fetch(url, { method: 'POST', ...init })).status;
  const tokenFile = /token: senders need the one in (.+)/.exec(log)?.[1] ?? '';
  const headers = { authorization: `Bearer ${readFileSync(tokenFile, 'utf8').trim()}` };
  return {
    post,
    stop,
    tokenFile,
    crash: async () => {
      child.kill('SIGKILL');
      await child;
    },
    notify: (alerts: readonly object[], more = {}) =>
      post({ headers, body: JSON.stringify({ version: '4', alerts, ...more }) }),
    get: async (path: string) => await (await fetch(new URL(path, url))).text(),
  };
}
