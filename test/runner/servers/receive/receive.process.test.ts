// `runbook receive` between a sender of alerts and a chat, both on loopback.
import { globSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { offerStep, Replay, SiteLibrary } from '../../../../runner/incident/log/index.ts';
import { decodeIncident } from '../../../../runner/incident/log/link.ts';
import { parseRunbook, publishPage } from '../../../../runner/index.ts';
import { awaitReceiver, patience, startChat } from '../../../support/chat.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { page, runCli, startCli } from '../../cli/run-cli.ts';
import { effectsIn, step } from '../../incident/guide/live-pages.ts';
import { routedFiles } from '../../incident/guide/routed-pages.ts';

const down = (node: string, more = {}) => ({
  labels: { alertname: 'NodeDown', node },
  startsAt: '2026-01-05T10:00:00Z',
  ...more,
});
const token = 'made-up-word-for-a-test';
const slow = { labels: { alertname: 'Slow' } };
const steps = [
  step('list risk=read-only', 'echo "release 7, brief $RUNBOOK_BRIEF"'),
  step('wait risk=read-only within=2m', 'cat go', 'go'),
  'Never during a **backup**.\n\n',
  step('unclassed', 'sh ./touch-effects'),
];

function writeProject(state: string, changes = 'list') {
  return scratchFolder({
    ...routedFiles(state, `whatChanged: 'docs/slow.md#${changes}'`),
    'docs/slow.md': page(`## Steps\n\n${steps.join('')}`, '  alerts: [Slow]\n'),
    'touch-effects': ': >effects',
    token: `\ufeff${token}\r\n`,
  });
}

async function receive(state: string, ...args: string[]) {
  const [folder, chat] = [await writeProject(state), await startChat()];
  const words = ['receive', '--listen', '0', '--post-to', chat.url, ...args];
  const start = () =>
    awaitReceiver(startCli(folder, words, { env: { DB_PASSWORD: 'zqx-from-the-environment' } }));
  return { folder, chat, start, ...(await start()) };
}

const openLink = (text: string) => decodeIncident(/#incident=[\w-]+/.exec(text)?.[0] ?? '');

test('a message has the finding, what changed, the next command and a link, and nothing is changed', async () => {
  const { notify, chat, folder, get } = await receive('full on sdb');
  expect(await notify([down('db-a')])).toBe(202);
  const text = await chat.waitFor('DISK=sdb');
  expect(text).toMatch(
    /^\*Finding\*: `full on sdb`.*node=db-a.*What changed.*release 7, brief 1.*Free space.*DISK=sdb.*<https:\/\/docs.example/s,
  );
  expect(await openLink(text)).toMatchObject({
    alert: 'NodeDown',
    values: { NODE: 'db-a' },
    entries: [{ step: 'diagnose', captured: { DISK: 'sdb' } }],
  });
  expect(effectsIn(folder)).toBeUndefined();
  expect(await get('/healthz')).toBe('ok\n');
});

test('the link continues at the next step, on another page and with its values', async () => {
  const { notify, chat } = await receive('full on sdb');
  await notify([down('db-a')]);
  const incident = { ...(await openLink(await chat.waitFor('DISK=sdb'))), file: 'down.md' };
  const pages = ['down.md', 'disk.md'].map((path) => {
    const { runbook } = parseRunbook({ path, text: routedFiles('')[`docs/${path}`] ?? '' });
    return publishPage(runbook, `/${path}`, (link) => link);
  });
  const replay = new Replay(new SiteLibrary(pages), incident);
  const { position } = replay.cursor;
  expect(position).toMatchObject({ file: 'disk.md', step: { id: 'start' } });
  expect(position && offerStep(replay, position.file, [position.step]).values).toMatchObject({
    DISK: 'sdb',
  });
});

test('each alert of a growing group is diagnosed once, and again after it was resolved', async () => {
  const { notify, chat, stop } = await receive('stopped');
  await notify([down('a')]);
  await notify([down('a'), down('b')]);
  await Promise.all(['NODE=a\n', 'NODE=b\n'].map(chat.waitFor));
  await notify([down('a', { status: 'resolved' }), down('b')]);
  await notify([down('a'), down('b')]);
  await expect.poll(() => chat.texts.length, patience).toBe(4);
  await stop();
  expect(chat.texts.slice(2)).toEqual([
    '*Resolved*: 1 alert\n`NodeDown node=a`',
    expect.stringContaining('NODE=a\n'),
  ]);
});

test('1,000 alerts cause five diagnoses each time, leave room for another page, and are counted once', async () => {
  const { notify, chat, get, stop } = await receive('stopped');
  const storm = Array.from({ length: 1_000 }, (_, at) => down(`db-${at}`));
  await notify([...storm, slow, { labels: { alertname: 'Other' } }], { truncatedAlerts: 7 });
  expect(await chat.waitFor('995 alerts')).toMatch(/no page.*Other.*truncated.*7 alerts/s);
  expect(await get('/metrics')).toContain('alerts_total{result="accepted"} 6\n');
  await expect.poll(() => get('/metrics'), patience).toContain('diagnosis_seconds_count 5\n');
  await notify(storm);
  expect(await get('/metrics')).toContain('alerts_total{result="accepted"} 11\n');
  await expect.poll(() => get('/metrics'), patience).toContain('diagnosis_seconds_count 10\n');
  await stop();
  const countWith = (part: string) => chat.texts.filter((text) => text.includes(part)).length;
  expect([countWith('NODE=db-'), countWith('too many at once')]).toEqual([10, 1]);
});

test('labels and output stay text, and secrets are in neither the message nor its link', async () => {
  const { notify, chat, folder } = await receive(
    `stopped \`\`\` <!channel> @here\npassword=zqx12345\nzqx-from-the-environment\n${`${'<'.repeat(300)}\n`.repeat(50)}`,
  );
  await notify([down('a'), down('`touch effects` <!here>')]);
  const text = await chat.waitFor('NODE=a\n');
  await chat.waitFor('expected plain text');
  expect(chat.texts.join()).not.toMatch(/<!|@here|zqx|stopped ```|`touch/);
  expect(JSON.stringify(await openLink(text))).not.toContain('zqx');
  expect(text.length).toBeLessThan(4_000);
  expect(effectsIn(folder)).toBeUndefined();
});

test('a slow page posts what it knows within 15 s, and the rest later', {
  tags: ['full'],
}, async () => {
  const { notify, chat, folder } = await receive('');
  const start = Date.now();
  await notify([slow]);
  expect(await chat.waitFor('more follows')).toMatch(/release 7.*Running now.*cat go/s);
  expect(Date.now() - start).toBeLessThan(15_000);
  writeFileSync(join(folder, 'go'), 'go\n');
  await chat.waitFor('(unclassed)');
  expect(effectsIn(folder)).toBeUndefined();
});

test('an alert that is resolved during its diagnosis gets no command', async () => {
  const { notify, chat, stop } = await receive('');
  await notify([slow]);
  await notify([{ ...slow, status: 'resolved' }]);
  await stop();
  expect(chat.texts).toEqual([expect.stringContaining('Resolved')]);
});

test('a message waits as long as a 429 asks, and survives a restart', async () => {
  const { notify, chat, stop, start } = await receive('stopped');
  chat.refusals.push(429, 503, 503, 503);
  await notify([down('a')]);
  await expect.poll(() => chat.times.length, patience).toBeGreaterThan(1);
  expect(Number(chat.times[1]) - Number(chat.times[0])).toBeGreaterThan(1_900);
  expect(await stop()).toMatchObject({ exitCode: 0 });
  chat.refusals.length = 0;
  await start();
  await chat.waitFor('NODE=a\n');
});

test('a message that the chat refuses is kept and counted, and does not block the next', async () => {
  const { notify, chat, get, folder } = await receive('stopped');
  chat.refusals.push(404);
  await notify([down('a'), down('b')]);
  await chat.waitFor('NODE=');
  expect(await get('/metrics')).toContain('messages_undelivered 1\n');
  const [kept = ''] = globSync(join(folder, '.runbook/receiver/undelivered/*.json'));
  expect(JSON.parse(readFileSync(kept, 'utf8')).body.text).toContain('stopped');
});

test('without `--token-file`, it creates a private token, asks for it, and keeps it', async () => {
  const { post, tokenFile, stop, start } = await receive('stopped');
  expect(await post({ body: JSON.stringify({ alerts: [down('a')] }) })).toBe(401);
  expect(statSync(tokenFile).mode & 0o777).toBe(0o600);
  const created = readFileSync(tokenFile, 'utf8');
  await stop();
  expect(readFileSync((await start()).tokenFile, 'utf8')).toBe(created);
});

test('an accepted alert is diagnosed after a crash, and is then no longer kept', async () => {
  const { notify, crash, start, chat, folder } = await receive('');
  expect(await notify([slow])).toBe(202);
  await crash();
  writeFileSync(join(folder, 'go'), 'go\n');
  await start();
  await chat.waitFor('(unclassed)');
  const listKept = () => globSync(join(folder, '.runbook/receiver/accepted/*.json'));
  await expect.poll(listKept, patience).toEqual([]);
});

test('an alert that cannot be saved is diagnosed, and its sender is asked to repeat it', async () => {
  const { notify, chat, folder } = await receive('stopped');
  rmSync(join(folder, '.runbook/receiver/accepted'), { recursive: true });
  expect(await notify([down('a')])).toBe(503);
  await chat.waitFor('NODE=a\n');
  await expect.poll(() => notify([down('a')]), patience).toBe(202);
});

test('an alert that was left out is diagnosed when it comes again, and the others are not', async () => {
  const { notify, chat, get } = await receive('stopped');
  const alerts = ['a', 'b', 'c', 'd', 'e', 'f'].map((node) => down(node));
  await notify(alerts);
  await expect.poll(() => get('/metrics'), patience).toContain('diagnosis_seconds_count 5\n');
  await notify(alerts);
  await chat.waitFor('NODE=f\n');
  expect(await get('/metrics')).toContain('alerts_total{result="accepted"} 6\n');
});

test('requests without the token, from a browser, too large or without alerts are refused', async () => {
  const { post } = await receive('stopped', '--token-file', 'token');
  const headers = { authorization: `Bearer ${token}` };
  const [body, huge] = [JSON.stringify({ alerts: [down('a')] }), ' '.repeat(5_000_000)];
  const endless = new ReadableStream({ start: (stream) => stream.enqueue(Buffer.from(huge)) });
  const requests = [
    { body },
    { body, headers: { authorization: 'Bearer other' } },
    { body, headers: { ...headers, origin: 'https://other.example' } },
    { body: huge, headers },
    { body: endless, headers, duplex: 'half' as const },
    ...['{', '{}', '{"alerts":[3]}', body].map((text) => ({ body: text, headers })),
  ];
  expect(await Promise.all(requests.map(post))).toEqual([
    401, 401, 403, 413, 413, 400, 400, 400, 202,
  ]);
});

test.for([
  ['expected HOST:PORT', 'nowhere', 'list'],
  ['expected a step with `risk=read-only`', '0', 'unclassed'],
] as const)('it does not start, and says "%s"', async ([text, listen, changes]) => {
  const words = ['receive', '--post-to', (await startChat()).url, '--listen', listen];
  expect(await runCli(await writeProject('', changes), words)).toMatchObject({
    exitCode: 2,
    stderr: expect.stringContaining(text),
  });
});

test('a command comes with the warning above it', async () => {
  const { notify, chat, folder } = await receive('stopped');
  writeFileSync(join(folder, 'go'), 'go');
  await notify([slow]);
  expect(await chat.waitFor('touch-effects')).toContain('\nNever during a backup.\n```');
});

test('a finding comes with the lines before it', async () => {
  const { notify, chat } = await receive(`unknown setting\nstopped\n${'noise\n'.repeat(20)}`);
  await notify([down('a')]);
  expect(await chat.waitFor('NODE=a')).toContain('unknown setting');
});

test('a message begins with the whole first screen, and has its finding once', async () => {
  const screen = `still wrong\n\n${'  ┆ a line of the log\n'.repeat(15)}\nstopped`;
  const { notify, chat } = await receive(screen);
  await notify([down('a')]);
  expect(await chat.waitFor('NODE=a')).toContain(
    `node=a\`\n\`\`\`\nasking a\n${screen}\n\`\`\`\n*What changed*`,
  );
});
