// A folder of pages may be a symbolic link, as `src/content/docs` is in a project that keeps its pages elsewhere.
import { existsSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { publishedPages } from '../../../runner/project/pages/published-pages.ts';
import { readLayout } from '../../../runner/project/site/layout.ts';
import { SiteMap } from '../../../runner/project/site/site-map.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { runCli } from '../cli/run-cli.ts';

async function createProject(): Promise<string> {
  const text = '---\ntitle: Restart\n---\n\nRestart the service.\n';
  const root = await scratchFolder({
    'pages/web/restart.md': text,
    'pages/.drafts/stop.md': text,
    'pages/node_modules/tool/README.md': text,
  });
  symlinkSync('pages', join(root, 'docs'));
  return root;
}

test('a site has the pages of a linked folder', async () => {
  const root = await createProject();
  const site = new SiteMap(readLayout({ site: { folder: 'docs' } }, root));
  expect(site.findPage('/web/restart/')).toBe(join(root, 'docs/web/restart.md'));
});

test('alerts can lead to the pages of a linked folder', async () => {
  const pages = publishedPages({ folder: 'docs', generator: 'starlight' }, await createProject());
  expect(pages).toHaveLength(1);
});

test('the import reads a linked folder, and names what it leaves out', async () => {
  const root = await createProject();
  const { exitCode, stdout, stderr } = await runCli(root, ['import', 'docs', '--to', 'new']);
  expect(exitCode).toBe(0);
  expect(existsSync(join(root, 'new/web/restart.md'))).toBe(true);
  expect(stdout + stderr).toContain('docs/.drafts');
});
