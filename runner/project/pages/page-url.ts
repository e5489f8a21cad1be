// The address at which a page is published.
import { relative, resolve } from 'node:path';
import type { Runbook } from '../../model/runbook.ts';
import { alertSlug, runbookUrlPath } from '../../page/parse/alert-slug.ts';
import { pagePath } from '../../plan/site-paths.ts';
import { readSitePage } from '../alerts/generators.ts';
import type { OpenedPages } from './open-pages.ts';

/** Undefined if the config does not tell. `site`: the address of another copy of the site. */
export function findPageUrl(
  page: Runbook,
  { settings: { config, folder }, sources }: OpenedPages,
  cwd: string,
  site?: string,
): URL | undefined {
  const published = config.alerts && 'url' in config.alerts ? config.alerts : undefined;
  const base = site ?? published?.url ?? config.docs;
  const top = published?.folder ?? config.site?.folder;
  const [slug] = [...(page.runbook?.alerts ?? []).map(alertSlug), ...(page.runbook?.aliases ?? [])];
  const { generator = 'starlight' } = published ?? {};
  const text = sources.get(page.file) ?? '';
  // `readSitePage` parses the page again, which a diagnosis has no time for on a busy host.
  const findPath = (root: string) => {
    const file = relative(root, resolve(cwd, page.file));
    return generator === 'starlight'
      ? pagePath('/', `/${file}`, text)
      : readSitePage(root, file, text, generator).paths[0];
  };
  const path = top === undefined ? slug && runbookUrlPath(slug) : findPath(resolve(folder, top));
  return base && path ? new URL(`${base.replace(/\/$/, '')}${path}`) : undefined;
}
