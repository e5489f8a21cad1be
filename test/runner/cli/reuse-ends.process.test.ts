// A reused pass is one that would happen now.
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { scratchFolder } from '../../support/scratch.ts';
import { check } from './live-page.ts';
import { noTemplate, page, runCli, startCli } from './run-cli.ts';

async function passOnce() {
  const cwd = await scratchFolder({
    'runbook.config.mjs': noTemplate,
    '.gitignore': 'state\n_fixtures\n_scenarios\n',
    state: 'good',
    'p.md': page(check('look', '"$(cat state)"', 'good') + check('end', 'ok'), '  fixture: lab\n'),
    'other.md': page(check('look', 'ok')),
    '_fixtures/lab.md': `---\ntitle: Lab\nfixture: { requires: { SITE: Set it. } }\n---\n\n## Setup\n\n${check('up', 'ok')}`,
    '_fixtures/lab.yml': 'one',
    '_fixtures/files/motd.md': 'one',
    '_scenarios/break.sh': 'one',
  });
  const call = (words: string, SITE = 'a') => runCli(cwd, words.split(' '), { SITE });
  const listReused = async (site?: string): Promise<string[]> =>
    JSON.parse((await call('run . --reuse --json', site)).stdout).runbooks.flatMap(
      (run: { reused?: true; file: string }) => (run.reused ? run.file : []),
    );
  await listReused();
  expect(await listReused()).toEqual(['other.md', 'p.md']);
  return { cwd, call, listReused };
}

test.for(['_fixtures/lab.yml', '_fixtures/files/motd.md', '_fixtures/.env', '_scenarios/break.sh'])(
  'writing %s ends the reuse, without `inputs`',
  async (file) => {
    const { cwd, listReused } = await passOnce();
    writeFileSync(join(cwd, file), 'two');
    expect(await listReused()).not.toContain('p.md');
  },
);

test('removing a file of the fixture ends the reuse', async () => {
  const { cwd, listReused } = await passOnce();
  rmSync(join(cwd, '_fixtures/lab.yml'));
  expect(await listReused()).not.toContain('p.md');
});

test('another value of a variable that the fixture requires ends the reuse', async () => {
  expect(await (await passOnce()).listReused('b')).toEqual(['other.md']);
});

test.for([
  'run p.md',
  'run ./p.md --reuse',
  'run p.md --step look',
  'update p.md --check',
  'vacuity p.md',
])('a failure in `%s` removes the pass of that page only', async (words) => {
  const { cwd, call, listReused } = await passOnce();
  writeFileSync(join(cwd, 'state'), 'bad');
  expect((await call(words)).exitCode).not.toBe(0);
  expect(await listReused()).toEqual(['other.md']);
});

test('a failure in `watch` removes the pass', async () => {
  const { cwd, listReused } = await passOnce();
  writeFileSync(join(cwd, 'state'), 'bad');
  const watch = startCli(cwd, ['watch', 'p.md'], { env: { SITE: 'a' } });
  onTestFinished(async () => void (watch.kill('SIGINT') && (await watch)));
  await expect.poll(() => listReused()).toEqual(['other.md']);
});
