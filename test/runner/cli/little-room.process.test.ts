// A full temporary folder or a large variable does not stop the next step of a live run, or else the run names it.
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, test } from 'vitest';
import { needs } from '../../support/needs.ts';
import { effect, fence, livePage } from './live-page.ts';
import { cliEnvironment, main, node } from './run-cli.ts';

const mayMount = !(await execa('unshare', ['-rm', 'true'], { reject: false })).failed;

describe('a temporary folder that is full', needs('user namespaces', mayMount), () => {
  /** The small disks exist only in a mount namespace of this run. */
  async function runOnSmallDisks(body: string, { before = 'true' } = {}) {
    const config = `export const config = { template: [], targets: { small: { policy: 'open', shell: 'env TMPDIR=small' } } };`;
    const { folder, effects } = await livePage(body, '', { 'runbook.config.mjs': config });
    mkdirSync(join(folder, 'small'));
    const mount = (path: string) => `mount -t tmpfs -o size=1m none ${path}`;
    const script = `${mount('small')} && ${mount('/dev/shm')} && { ${before}; exec "$@"; }`;
    const command = [node, main, 'run', 'a.md', '--target', 'small'];
    const { all } = await execa('unshare', ['-rm', 'bash', '-c', script, '-', ...command], {
      cwd: folder,
      env: cliEnvironment,
      extendEnv: false,
      reject: false,
      all: true,
    });
    return { output: all, effects: effects() };
  }
  const fill = (path: string) => `cat /dev/zero >${path}/dump 2>/dev/null || true`;
  /** It is longer than the room that a file's last block may have left. */
  const free = fence('bash risk=mutating', `: ${'x'.repeat(5000)}\necho freed >>effects`);

  test('does not stop the step that frees it', async () => {
    const { effects } = await runOnSmallDisks(fence('bash risk=mutating', fill('small')) + free);
    expect(effects).toEqual(['freed']);
  });

  test('does not keep a shell from starting', async () => {
    expect(await runOnSmallDisks(free, { before: fill('small') })).toMatchObject({
      effects: ['freed'],
    });
  });

  test('is named if the memory for files is full too', async () => {
    const body = fence('bash risk=mutating', fill('/dev/shm')) + free;
    const { output, effects } = await runOnSmallDisks(body);
    expect(output).toMatch(/temporary\s+folder\s+on\s+its\s+host\s+is\s+full/);
    expect(effects).toEqual([]);
  });
});

const load = (bytes: number) =>
  fence('bash risk=read-only', `PODS=$(head -c ${bytes} /dev/zero | tr '\\0' x)`);

test('a variable that is larger than any output does not stop the next change', async () => {
  const { runbook } = await livePage(load(9_000_000) + effect('change'));
  expect(await runbook('run a.md --target here')).toMatchObject({
    exitCode: 0,
    effects: ['change'],
  });
});

test('variables that are too large to be read are named as the reason', async () => {
  const { runbook } = await livePage(load(70_000_000) + effect('change'));
  const { stdout, effects } = await runbook('run a.md --target here');
  expect(stdout).toMatch(/Keep\s+large\s+data\s+in\s+a\s+file/);
  expect(effects).toEqual([]);
});
