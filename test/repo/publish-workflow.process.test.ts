// The steps of the publishing workflow that choose what to run, with real git, and stand-ins for `gh` and `npm`.
import { chmodSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { scratchFolder } from '../support/scratch.ts';

type Job = { readonly steps?: readonly { readonly name?: string; readonly run?: string }[] };

const steps = ['publish', 'verify']
  .map((name) => parse(readFileSync(`.github/workflows/${name}.yml`, 'utf8')))
  .flatMap(({ jobs }) => Object.values<Job>(jobs))
  .flatMap((job) => job.steps ?? []);

/** A repository with three commits on `main`, and one that a force push has dropped. */
async function createRepository() {
  const cwd = await scratchFolder({
    'bin/gh': '#!/bin/sh\neval "$ANSWER"\n',
    'bin/npm': '#!/bin/sh\necho "$@"\n',
    output: '',
  });
  for (const name of ['gh', 'npm']) chmodSync(join(cwd, 'bin', name), 0o755);
  const env = { PATH: `${cwd}/bin:${process.env['PATH']}`, HOME: cwd, GITHUB_OUTPUT: 'output' };
  const shell = (code: string, more: Readonly<Record<string, string>> = {}) =>
    execa('sh', ['-ec', code], { cwd, extendEnv: false, env: { ...env, ...more } });
  await shell(`git init --quiet --initial-branch main
    git config user.name test && git config user.email test@example.com
    for name in first second third dropped; do git commit --quiet --allow-empty --message $name; git tag $name; done
    git reset --quiet --hard third`);
  const runStep = (name: string, more: Readonly<Record<string, string>>) =>
    shell(steps.find((step) => step.name === name)?.run ?? 'exit 99', more);

  /** Returns the command that a shard runs. `answer` is the shell code with which `gh` answers. */
  async function push(answer: string): Promise<string> {
    await runStep('Find the last commit that has passed', { ANSWER: answer });
    const since = /^commit=(.*)/.exec(readFileSync(join(cwd, 'output'), 'utf8'))?.[1] ?? '';
    return (await runStep('Run the scenarios', { SINCE: since, SHARD: '1', SHARDS: '8' })).stdout;
  }
  return { push, shell };
}

test('changes count from the last commit that has passed, and not from the push before', async () => {
  const { push, shell } = await createRepository();
  const { stdout: first } = await shell('git rev-parse first');
  const answer = `case "$*" in *'--status success'*) git rev-parse first ;; *) git rev-parse second ;; esac`;
  expect(await push(answer)).toContain(`--strict --changed ${first} --sample 8m --shard 1/8`);
});

test.for([
  ['no run has passed', 'true'],
  ['a force push has dropped the commit that passed', 'git rev-parse dropped'],
  ['the commit that passed was not fetched', `echo ${'1'.repeat(40)}`],
] as const)('every scenario runs if %s', async ([, answer]) => {
  const { push } = await createRepository();
  expect(await push(answer)).toContain('--strict --fresh --shard 1/8');
});

test('the workflow fails if GitHub does not say what has passed', async () => {
  const { push } = await createRepository();
  await expect(push('exit 4')).rejects.toMatchObject({ exitCode: 4 });
});
