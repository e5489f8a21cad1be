// Reads the pages that the links of alerts may lead to.

import { globSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { UserError } from '../../errors.ts';
import type { SiteLayout } from '../../model/site.ts';
import { readPageBytes } from '../../page/page-bytes.ts';
import { isHidden, readSitePage, type SitePage } from '../alerts/generators.ts';
import type { AlertsConfig } from '../config/runbook-config.ts';
import { isCopy } from '../site/layout.ts';

export function publishedPages(
  { folder, generator }: Pick<AlertsConfig, 'folder' | 'generator'>,
  root: string,
  site?: SiteLayout,
): readonly SitePage[] {
  const cwd = resolve(root, folder);
  const files = globSync('**/*.{md,mdx,markdown}', { cwd, exclude: ['**/node_modules'] });
  if (files.length === 0)
    throw new UserError(
      `Cannot find a page in \`${folder}\`, which is \`alerts.folder\` in the config`,
    );
  return files
    .filter((file) => !isHidden(file, generator) && !isCopy(site, join(cwd, file)))
    .sort()
    .map((file) => {
      const text = readPageBytes(join(cwd, file)).toString();
      return readSitePage(cwd, file, text, generator, site);
    })
    .filter(({ paths }) => paths.length > 0);
}
