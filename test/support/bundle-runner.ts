// Before process tests: the runner as users have it, in a few files. It starts with a tenth of the sources' work.
import { rm } from 'node:fs/promises';
import { resolve } from 'node:path';
import type { TestProject } from 'vitest/node';

const root = resolve(import.meta.dirname, '../..');
const bundledRunner = resolve(root, 'node_modules/.cache/runbook');

export async function setup({ vitest }: TestProject): Promise<void> {
  const isNeeded = vitest.state.getPaths().some((file) => file.endsWith('.process.test.ts'));
  if (!isNeeded) return;
  const { bundleRunner } = await import('../../scripts/bundle/runner.ts');
  await rm(bundledRunner, { recursive: true, force: true });
  await bundleRunner({
    root,
    target: bundledRunner,
    packageName: 'engram-runbooks',
    pages: '../../../../content/',
  });
}
