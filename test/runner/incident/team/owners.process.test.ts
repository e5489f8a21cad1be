// A broken page reaches its owner, through every report and through the chat.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { reporters } from '../../../../runner/results/report/reporters.ts';
import { startChat } from '../../../support/chat.ts';
import { runCli } from '../../cli/run-cli.ts';
import { step } from '../guide/live-pages.ts';
import { live, openTeam } from './team.ts';

const facts = '  owner: Data team\n  alerts: [Down]\n';
const ping = step('ping risk=read-only', 'cat answer');
const rows =
  '| If it reports | Then |\n| --- | --- |\n| `PONG` | Done |\n| anything else | Stop: call them |\n';
const check = ['run', ...live, '--read-only'];

async function open(body: string, config: object = {}) {
  const folder = (await openTeam(body, { facts, config })).folders.alice;
  const run = (answer: string, args: readonly string[], env = {}) => {
    writeFileSync(join(folder, 'answer'), `${answer}\n`);
    return runCli(folder, args, env);
  };
  return { run, read: (name: string) => readFileSync(join(folder, name), 'utf8') };
}

const names = Object.keys(reporters);
const everyReport = names.flatMap((name) => ['--reporter', `${name}:${name}.txt`]);

test('every report names the owner of a page that has failed', async () => {
  const { run, read } = await open(step('ping risk=read-only', 'cat answer', 'PONG'));
  await run('PANG', ['run', 'a.md', ...everyReport]);
  expect(names.filter((name) => !read(`${name}.txt`).includes('Data team'))).toEqual([]);
});

test('no report shows a page as passed that the check could not judge', async () => {
  const { run, read } = await open(ping + rows);
  const { exitCode, stdout } = await run('NOPERM', [...check, ...everyReport]);
  expect([exitCode, stdout]).toEqual([3, expect.stringContaining('owner: Data team')]);
  expect(JSON.parse(read('json.txt'))).toMatchObject({ outcome: 'error', totals: { passed: 0 } });
  expect(read('junit.txt')).toContain('<error');
  expect(read('tap.txt')).toMatch(/^not ok 1/m);
  expect(read('github.txt')).toContain('::error');
  expect(read('markdown.txt')).not.toContain('✅');
  expect(read('brief.txt') + read('pretty.txt')).not.toContain('✓');
});

test.for([
  { kind: 'check', args: [...check, '--scheduled'], env: {}, own: check },
  {
    kind: 'test',
    args: ['run', 'a.md'],
    env: { GITHUB_EVENT_NAME: 'schedule' },
    own: ['run', 'a.md'],
  },
])(
  'a scheduled $kind posts once when a page breaks, and once when it recovers',
  async ({ args, env, own }) => {
    const chat = await startChat();
    const { run } = await open(step('ping risk=read-only', 'cat answer', 'PONG'), {
      chat: { webhook: chat.url },
    });
    await run('PONG', args, env);
    await run('PANG', own);
    expect(chat.texts).toEqual([]);
    chat.refusals.push(400);
    expect((await run('PANG', args, env)).stderr).toContain('the next run tries again');
    for (const answer of ['PANG', 'PANG', 'PONG', 'PONG']) await run(answer, args, env);
    expect(chat.texts).toEqual([
      expect.stringMatching(/is broken.*`a\.md:17`, step `ping`\. Owner: Data team$/),
      expect.stringMatching(/works again.*Owner: Data team$/),
    ]);
  },
);
