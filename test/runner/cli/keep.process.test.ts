// `run --keep` leaves the system of a failed run up, with commands that work in another shell.
import { readdirSync, readFileSync } from 'node:fs';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { processesWith } from '../../support/find-processes.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { effect, fence } from './live-page.ts';
import { createProject, type Parts, step } from './scenario-project.ts';

const paste = (line = 'false', env = {}) =>
  execa('/bin/sh', ['-c', line], {
    cwd: '/',
    extendEnv: false,
    env,
    reject: false,
    stdin: 'ignore',
  });

const configWith = (keys: string) =>
  `export const config = { template: [], rules: { 'check/unverified-change': 'off' }, ${keys} };`;

async function keep(parts: Parts = {}, words = '', env = {}) {
  const project = await createProject({ page: step('false'), ...parts });
  const temporary = `${await scratchFolder({})}/it's here`;
  const ran = await project.runbook(`run . --keep${words}`, { TMPDIR: temporary, ...env });
  const ends = ran.stderr.match(/(?<=end it: {2}).*/g) ?? [];
  onTestFinished(async () => {
    for (const end of ends) await paste(`${end} --force`, env);
  });
  const listRuns = () => readdirSync(temporary).filter((name) => name.startsWith('runbook-'));
  const login = /(?<=log in: {2}).*/.exec(ran.stderr)?.[0];
  return { ...ran, ...project, temporary, ends, login, listRuns };
}

test('a kept system outlives later runs, lets the user in, and ends with its Teardowns', async () => {
  const daemon = 'KEPT_IN=$PWD setsid -f sleep 300 &>/dev/null';
  const kept = await keep(
    {
      fixture: 'shell: ENTER',
      setup:
        step(`${daemon}; NAME="a 'b'"; echo env PLACE=inside`) +
        fence('text expect', '<ENTER any>'),
      teardown: step('echo "$NAME $ZONE" >>effects'),
      more: `## Teardown\n\n${step('echo "$HIT" >>effects')}`,
      files: { 'runbook.config.mjs': configWith("passEnv: ['ZONE']") },
    },
    '',
    { ZONE: 'west' },
  );
  expect([kept.exitCode, kept.effects()]).toEqual([1, []]);
  await (await createProject()).runbook('run .', { TMPDIR: kept.temporary });
  expect(await processesWith('KEPT_IN', kept.folder)).toHaveLength(1);
  expect((await paste(`${kept.login} printenv PLACE`)).stdout).toBe('inside');
  expect((await paste(kept.ends[0])).exitCode).toBe(0);
  expect(kept.effects()).toEqual(['db-1', "a 'b' west"]);
  expect([await processesWith('KEPT_IN', kept.folder), kept.listRuns()]).toEqual([[], []]);
});

test.for<[string, number, number, Parts, string]>([
  ['a pass', 0, 1, { page: step('echo up >state') }, ''],
  ['a failed Outcome', 1, 0, { page: step('true') }, ''],
  ['a failed Cause', 1, 0, { cause: step('false') }, ''],
  ['a fixture that does not come up', 0, 1, { setup: step('false') }, ''],
  ['three attempts', 1, 2, {}, ' --retry 2'],
  ['five failures at once', 3, 2, { names: [...'abcde'] }, ' --jobs 5'],
])('after %s, %i systems are kept and %i torn down', async ([, kept, gone, parts, words]) => {
  const { ends, effects, listRuns } = await keep(parts, words);
  const teardowns = effects().filter((name) => name === 'teardown');
  expect([ends.length, listRuns().length, teardowns.length]).toEqual([kept, kept, gone]);
});

test('a Teardown that fails runs all its steps, and can be tried again', async () => {
  const teardown =
    step('false', 'exit=1') + step('grep -q last effects || exit 1') + effect('last');
  const { ends, listRuns } = await keep({ teardown });
  expect(await paste(ends[0])).toMatchObject({
    exitCode: 1,
    stderr: expect.stringContaining('end.log'),
  });
  expect([(await paste(ends[0])).exitCode, listRuns()]).toEqual([0, []]);
});

test("the caller's secrets are not stored, and Teardown asks for those that it uses", async () => {
  const env = { OWN: 'hunter2002', CLOUD_TOKEN: 'hunter2003', DB: 'pg://a:hunter2004@db' };
  const files = {
    'runbook.config.mjs': configWith("secrets: ['OWN'], passEnv: ['CLOUD_TOKEN', 'DB']"),
  };
  const kept = await keep({ files, teardown: step('echo "$OWN" | tee -a effects') }, '', env);
  const stored = readdirSync(kept.temporary, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => readFileSync(`${parentPath}/${name}`, 'utf8'));
  expect(stored.join()).not.toContain('hunter');
  expect((await paste(kept.ends[0])).stderr).toContain('OWN: export it first');
  expect((await paste(kept.ends[0], { OWN: env.OWN })).stdout).toBe('Ended.');
  expect(kept.effects()).toContain(env.OWN);
});
