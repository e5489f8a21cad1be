// Makes the search of the built site: an index of what Pagefind read, and our program in the place of Pagefind's.
import { mkdir, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { close, createIndex } from 'pagefind';
import { toPagePath } from '../address.ts';
import type { Options } from '../options.ts';
import { indexMessages } from '../search/messages.ts';
import { addPhrases } from '../search/phrases.ts';
import { buildIndex, type Filters, type SearchedPage } from '../search/ranking.ts';
import { scriptText } from './script.ts';

/** Pagefind takes the folder of its files from an address that begins like this. */
const original = 'pagefind.js.original.js';

/** `site` is the folder of the built site. Returns the pages that can be found. */
export async function writeSearch(
  site: string,
  search: NonNullable<Options['search']>,
): Promise<readonly SearchedPage[]> {
  const folder = join(site, 'pagefind');
  await writePagefindFiles(site, folder);
  const pages = addPhrases(await readPages(join(folder, 'fragment')), search.phrases?.() ?? {});
  await writeFile(join(folder, 'ranking.json'), JSON.stringify(buildIndex(pages)));
  await rename(join(folder, 'pagefind.js'), join(folder, original));
  await writeFile(
    join(folder, 'pagefind.js'),
    await scriptText('search/engine.ts', { SEARCH: search }),
  );
  await writeFile(
    join(folder, 'messages.json'),
    JSON.stringify(indexMessages(search.messages?.() ?? {}, pages)),
  );
  return pages;
}

/**
 * Starlight ends Pagefind as soon as it has answered, and a file that it was still writing stays cut off: a site
 * without a search. So the files are made and written here.
 */
async function writePagefindFiles(site: string, folder: string): Promise<void> {
  try {
    const { index, errors } = await createIndex();
    const added = await index?.addDirectory({ path: site });
    const made = await index?.getFiles();
    const problems = [...errors, ...(added?.errors ?? []), ...(made?.errors ?? [])];
    if (made === undefined || problems.length > 0)
      throw new Error(`Pagefind could not index the site: ${problems.join('; ')}`);
    await rm(folder, { recursive: true, force: true });
    for (const { path, content } of made.files) {
      await mkdir(dirname(join(folder, path)), { recursive: true });
      await writeFile(join(folder, path), content);
    }
  } finally {
    await close();
  }
}

/** What Pagefind keeps of a page. */
interface Fragment {
  readonly url: string;
  readonly content: string;
  readonly filters: Filters;
  readonly meta: Readonly<Record<string, string>>;
  readonly anchors: readonly { readonly element: string; readonly text: string }[];
}

export async function readPages(folder: string): Promise<readonly SearchedPage[]> {
  const names = await readdir(folder);
  return await Promise.all(
    names.toSorted().map(async (name) => {
      const text = gunzipSync(await readFile(join(folder, name))).toString();
      // Before the JSON stands a mark of Pagefind's.
      const { url, content, filters, meta, anchors } = JSON.parse(
        text.slice(text.indexOf('{')),
      ) as Fragment;
      return {
        id: name.replace(/\.[^.]*$/, ''),
        url: toPagePath(url),
        title: meta['title'] ?? '',
        description: meta['description'] ?? '',
        keywords: meta['keywords'] ?? '',
        alerts: meta['alerts'] ?? '',
        messages: meta['messages']?.split('…') ?? [],
        headings: anchors
          .filter(({ element }) => /^h[2-4]$/.test(element))
          .map((anchor) => anchor.text)
          .join('\n'),
        text: content,
        filters,
      };
    }),
  );
}
