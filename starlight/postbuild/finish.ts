// What the built site gets after Astro: its search, one file with all runbooks, a strict content policy, and the program
// that keeps it readable without a network.

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { splitLocale } from '../../runner/index.ts';
import type { Options } from '../options.ts';
import type { Project } from '../project.ts';
import { writeContentPolicy } from './content-policy.ts';
import { writeOfflinePage } from './offline-page.ts';
import { writeOneFile } from './one-file.ts';
import { writeSearch } from './search.ts';
import { writeServiceWorker } from './service-worker.ts';
import { shareStyles } from './shared-styles.ts';

/** `site` is the folder of the built site. */
export async function finishSite(
  site: string,
  { base, layout, locales }: Project,
  options: Options,
): Promise<void> {
  const { search, oneFile, offline, contentPolicy } = options;
  const found = search ? await writeSearch(site, search) : [];
  const pages = found.filter(
    ({ url }) => splitLocale(layout.locales, url)[0] === layout.locales[0],
  );
  if (contentPolicy) await shareStyles(site, base);
  if (oneFile && search)
    await writeOneFile(site, pages, { ...oneFile, search, base, wording: locales[0] });
  for (const [path, render] of Object.entries(options.standalonePages))
    await writeFile(join(site, path), await render(site));
  if (offline) await writeOfflinePage(site, base, locales[0]);
  if (contentPolicy) await writeContentPolicy(site);
  if (offline) await writeServiceWorker(site, base, offline);
}
