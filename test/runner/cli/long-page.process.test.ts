import { truncateSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../support/scratch.ts';
import { page, runCli } from './run-cli.ts';

test.for(['check', 'run'])('%s refuses a page that is too long to read at all', async (command) => {
  const folder = await scratchFolder({ 'a.md': page('x'.repeat(4_000_000)) });
  // The rest is a hole, which takes no room on the disk. Node cannot read a file of this size at once.
  truncateSync(join(folder, 'a.md'), 3 * 2 ** 30);
  const { exitCode, stdout, stderr } = await runCli(folder, [command, 'a.md']);
  expect(stdout + stderr).toContain('Unexpected length of the page');
  expect(exitCode).toBe(2);
});
