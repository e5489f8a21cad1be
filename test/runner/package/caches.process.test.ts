// The packed runner keeps parsed pages between runs, which must not change a result.
import { readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { counting, runbookPage } from '../../../scripts/bench/pages.ts';
import { bundleRunner } from '../../../scripts/bundle/runner.ts';
import { needsPrograms } from '../../support/needs.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { page, spawnCli } from '../cli/run-cli.ts';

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

test('a cache folder that cannot be entered is done without', async () => {
  const cwd = await scratchFolder({ 'page.md': runbookPage(counting(1)) });
  // Even root cannot enter a link that leads to itself.
  symlinkSync('cache', join(cwd, 'cache'));
  const ran = await spawnCli(cwd, ['run', 'page.md'], { XDG_CACHE_HOME: join(cwd, 'cache') });
  expect(ran).toMatchObject({ exitCode: 0 });
});

test(
  '`check` repeats its findings from the cache, and notices an edit of either end of a link',
  needsPrograms('shellcheck'),
  async () => {
    const writePage = (command: string) =>
      page(`See [the limits](/limits/#disks).\n\n## Steps\n\n\`\`\`bash\n${command}\n\`\`\`\n`);
    const writeLimits = (heading: string) => `---\ntitle: Limits\n---\n\n## ${heading}\n`;
    const cwd = await scratchFolder({
      'docs/page.md': writePage('ls $(pwd)'),
      'docs/limits.md': writeLimits('Disks'),
      'runbook.config.mjs':
        "export const config = { site: { folder: 'docs' }, rules: { 'check/shellcheck': 'warning' } };",
    });
    const listCodes = async (env = {}) => {
      const variables = { XDG_CACHE_HOME: join(cwd, 'cache'), ...env };
      const { stdout } = await spawnCli(cwd, ['check', 'docs/page.md', '--json'], variables);
      const codes = JSON.parse(stdout).diagnostics.map(({ code }) => code);
      return codes.filter((code) => /dead-link|shellcheck/.test(code));
    };
    expect(await listCodes()).toEqual(['check/shellcheck']);
    expect(await listCodes()).toEqual(['check/shellcheck']);
    expect(await listCodes({ SHELLCHECK_OPTS: '--exclude=SC2046' })).toEqual([]);

    writeFileSync(join(cwd, 'docs/limits.md'), writeLimits('Memory'));
    writeFileSync(join(cwd, 'docs/page.md'), writePage('ls "$(pwd)"'));
    expect(await listCodes()).toEqual(['check/dead-link']);
  },
);
