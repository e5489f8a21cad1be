// Before process tests: the runner as users have it, in a few files. It starts with a tenth of the sources' work.
import { existsSync } from 'node:fs';
import { rm, utimes, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import type { TestProject } from 'vitest/node';

const root = resolve(import.meta.dirname, '../..');
const bundledRunner = resolve(root, 'node_modules/.cache/runbook');
/** It exists once the bundle is whole, and has the time at which the sources were read. */
const stamp = join(bundledRunner, '.bundled');

export async function setup({ vitest }: TestProject): Promise<void> {
  const isNeeded = vitest.state.getPaths().some((file) => file.endsWith('.process.test.ts'));
  if (!isNeeded || (await isCurrent())) return;
  const startedAt = new Date();
  const { bundleRunner } = await import('../../scripts/bundle/runner.ts');
  await rm(bundledRunner, { recursive: true, force: true });
  await bundleRunner({
    root,
    target: bundledRunner,
    packageName: 'engram-runbooks',
    pages: '../../../../content/',
  });
  await writeFile(stamp, '');
  await utimes(stamp, startedAt, startedAt);
}

async function isCurrent(): Promise<boolean> {
  if (!existsSync(stamp)) return false;
  const sources = ['runner', 'scripts/bundle', 'package.json', 'package-lock.json'];
  const { stdout } = await execa({ cwd: root })`find ${sources} -newer ${stamp} -print -quit`;
  return stdout === '';
}
