// The packed runner keeps parsed pages between runs, which must not change a result.
import { readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { counting, runbookPage } from '../../../scripts/bench/pages.ts';
import { bundleRunner } from '../../../scripts/bundle/runner.ts';
import { scratchFolder } from '../../support/scratch.ts';

const root = resolve(import.meta.dirname, '../../..');

test('parsed pages are never shared with another build', async () => {
  const cwd = await scratchFolder({
    'page.md': runbookPage([...counting(1), ['echo $WORD', 'configured']]),
    'runbook.config.mjs': "export const config = { env: { WORD: 'configured' } };",
  });
  const env = { XDG_CACHE_HOME: join(cwd, 'pages') };
  const run = (bundle = join(root, 'node_modules/.cache/runbook')) =>
    execa({ cwd, env })(process.execPath, [join(bundle, 'bin/runbook.cjs'), 'run', 'page.md']);
  await run();

  const target = join(cwd, 'other');
  await bundleRunner({
    root,
    target,
    packageName: 'other',
    pages: './',
  });
  await run(target);
  expect(readdirSync(join(cwd, 'pages/runbook'))).toHaveLength(2);
});
