// Writes /service-worker.js, with a list of all that an incident needs: runbooks, the pages that they link to, alerts, and the search.

import { createHash } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { toPagePath } from '../address.ts';
import type { Options } from '../options.ts';
import { offlinePageName } from './offline-page.ts';
import { oneFileName } from './one-file.ts';
import { scriptText } from './script.ts';
import { filesOf, findPageFile } from './site-files.ts';
import { findAttribute, listTags, sliceMain } from './tags.ts';

const needed = [
  '_astro/*',
  '_runbooks/*',
  'favicon.svg',
  'pagefind/{pagefind.js,pagefind.js.original.js,pagefind-worker.js,ranking.json,messages.json,pagefind-entry.json}',
  'pagefind/*.{pf_meta,pagefind}',
  'pagefind/{index,fragment,filter}/*',
];

export async function writeServiceWorker(
  site: string,
  base: string,
  { pages, exclude }: NonNullable<Options['offline']>,
): Promise<void> {
  const chosen = await filesOf(site, [...needed, ...pages], exclude);
  const linked = await filesOf(site, await listLinkedPages(site, base, chosen), exclude);
  const files = [...new Set([...chosen, ...linked])];
  const manifest = await Promise.all(
    files.map(async (path) => ({
      url: `${base}/${path.replace(/(^|\/)index\.html$/, '$1')}`,
      revision: createHash('sha256')
        .update(await readFile(join(site, path)))
        .digest('hex')
        .slice(0, 8),
    })),
  );
  await writeFile(
    join(site, 'service-worker.js'),
    await scriptText('browser/service-worker.ts', {
      MANIFEST: manifest,
      OFFLINE_PAGE: `${base}/${offlinePageName}`,
    }),
  );
}

/** Returns the files of the pages that the runbooks among `files` link to. */
async function listLinkedPages(
  site: string,
  base: string,
  files: readonly string[],
): Promise<readonly string[]> {
  const linked = new Set<string>();
  for (const file of files.filter((each) => each.endsWith('.html') && each !== oneFileName)) {
    const html = await readFile(join(site, file), 'utf8');
    if (!html.includes('class="page-tests')) continue;
    for (const link of sliceMain(listTags(html)).filter(({ name }) => name === 'a')) {
      const path = findAttribute(link, 'href')?.value.replace(/[?#].*/, '') ?? '';
      if (!path.startsWith(`${base}/`)) continue;
      const page = findPageFile(site, toPagePath(decodeURI(path.slice(base.length))));
      if (page !== undefined) linked.add(page);
    }
  }
  return [...linked];
}
