// Writes /runbooks.html: all runbooks in one file, to carry into a machine room. It needs nothing beside it.

import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { toPagePath } from '../address.ts';
import { useHtmlLabels } from '../labels/html.ts';
import { siteLabels } from '../labels/site.ts';
import { type Wording, wordingMeta } from '../labels/translate.ts';
import type { Options } from '../options.ts';
import { buildIndex, type SearchedPage, type SearchSettings } from '../search/ranking.ts';
import { escapeHtml } from '../text/html.ts';
import { scriptText } from './script.ts';
import { filesOf, findPageFile } from './site-files.ts';
import {
  applyEdits,
  type Edit,
  findAttribute,
  hasClass,
  listTags,
  sliceElement,
  sliceMain,
  type Tag,
} from './tags.ts';

export const oneFileName = 'runbooks.html';

interface OneFileOptions extends NonNullable<Options['oneFile']> {
  readonly search: SearchSettings;
  readonly base: string;
  readonly wording: Wording;
}

/** `pages` are those of the search. */
export async function writeOneFile(
  site: string,
  pages: readonly SearchedPage[],
  { search, base, wording, ...oneFile }: OneFileOptions,
): Promise<void> {
  const runbooks = pages
    .filter(
      ({ url, filters }) =>
        (isBelowOperations(url) || 'risk' in filters) && !oneFile.exclude.includes(url),
    )
    .toSorted((left, right) => left.url.localeCompare(right.url));
  const inside = new Set(runbooks.map(({ url }) => url));
  const articles = await Promise.all(
    runbooks.map(async ({ url }) => {
      const html = await readFile(join(site, findPageFile(site, url) ?? url), 'utf8');
      return `<article id="${nameOf(url)}">${await embedPictures(ownPart(html, url, inside, base), site, base)}</article>`;
    }),
  );
  const [styles, copying, finding, library] = await Promise.all([
    contentOf(site, '_astro/*.css'),
    contentOf(site, '_astro/ec.*.js'),
    scriptText('browser/one-file.ts', { SEARCH: search }),
    contentOf(site, '_runbooks/library.json'),
  ]);
  const list = runbooks.map(
    ({ url, title }) =>
      `<li data-url="${url}"><a href="#${nameOf(url)}">${escapeHtml(title)}</a></li>`,
  );
  // Without texts: the reader's browser can find words on a page.
  const index = buildIndex(runbooks.map((page) => ({ ...page, text: '' })));
  const t = useHtmlLabels(siteLabels, wording);
  await writeFile(
    join(site, oneFileName),
    `<!doctype html>
<html lang="${wording.lang}" data-theme="light">
<head><meta charset="utf-8"><meta name="viewport" content="width=device-width"><meta name="robots" content="noindex">
<meta name="${wordingMeta}" content="${escapeHtml(JSON.stringify(wording))}">
<title>${escapeHtml(oneFile.title)}</title><style>${omitFontFiles(styles)}</style></head>
<body class="one-file">
<header><p class="offline">${t('oneFile.offline')}</p><h1>${escapeHtml(oneFile.title)}</h1>
<p>${t('oneFile.made', { day: new Date().toISOString().slice(0, 10) })}</p>
<label>${t('oneFile.search')} <input type="search" id="query" autofocus></label>
<ul id="pages">${list.join('\n')}</ul></header>
<main class="sl-markdown-content">${articles.join('\n')}</main>
<script type="application/json" id="ranking">${JSON.stringify(index).replaceAll('<', '\\u003c')}</script>
<script type="application/json" id="library">${library.replaceAll('<', '\\u003c')}</script>
<script type="module">${copying}</script>
<script type="module">${finding.replaceAll('</script', '<\\/script')}</script>
</body></html>
`,
  );
}

/** The file has no font files beside it, so its text is set in the fonts of the reader's system. */
function omitFontFiles(styles: string): string {
  return styles.replaceAll(/@font-face\s*\{[^}]*\}/g, (rule) =>
    /url\((?!["']?data:)/.test(rule) ? '' : rule,
  );
}

/** The list of all runbooks is no runbook. */
function isBelowOperations(url: string): boolean {
  return url.startsWith('/operations/') && url !== '/operations/';
}

/** The content of a page, with names and links that are unique among all pages. */
function ownPart(html: string, url: string, inside: ReadonlySet<string>, base: string): string {
  const main = sliceMain(listTags(html));
  const [first, last] = [main[0], main.at(-1)];
  if (first === undefined || last === undefined)
    throw new Error(`The page ${url} has no \`main\` element`);
  const content = main.slice(1, -1);
  const cuts = listCuts(content);
  const renames = content
    .filter((tag) => !cuts.some(({ start, end }) => start <= tag.start && tag.end <= end))
    .flatMap((tag) => [...renameIds(tag, url), ...pointIntoFile(tag, url, inside, base)]);
  const outside = [
    { start: 0, end: first.end, text: '' },
    { start: last.start, end: html.length, text: '' },
  ];
  return applyEdits(html, [...outside, ...cuts, ...renames]);
}

/** Removes what needs other files, and the lists of scenarios, which are long. */
function listCuts(tags: readonly Tag[]): readonly Edit[] {
  const cuts: Edit[] = [];
  const findEnd = (index: number): number => sliceElement(tags, index).at(-1)?.end ?? 0;
  let endOfTests = 0;
  for (const [index, tag] of tags.entries()) {
    if (tag.start < (cuts.at(-1)?.end ?? 0)) continue;
    if (hasClass(tag, 'page-tests')) endOfTests = findEnd(index);
    const isLong = tag.name === 'details' && tag.start < endOfTests;
    const needsFiles =
      tag.name === 'script' ||
      hasClass(tag, 'offline') ||
      (tag.name === 'details' && hasClass(tag, 'alert-pictures'));
    // The file has all styles in its head.
    if (tag.name === 'link') cuts.push({ start: tag.start, end: tag.end, text: '' });
    if (isLong || needsFiles) cuts.push({ start: tag.start, end: findEnd(index), text: '' });
  }
  return cuts;
}

function renameIds(tag: Tag, url: string): readonly Edit[] {
  return ['id', 'for'].flatMap((name) => {
    const old = findAttribute(tag, name);
    return old ? { ...old, text: `${name}="${escapeHtml(`${nameOf(url)}--${old.value}`)}"` } : [];
  });
}

function pointIntoFile(
  tag: Tag,
  url: string,
  inside: ReadonlySet<string>,
  base: string,
): readonly Edit[] {
  const href = findAttribute(tag, 'href');
  if (href === undefined) return [];
  // A query cannot reach a page within the file.
  const [path, anchor] = href.value.replace(/\?[^#]*/, '').split('#');
  const target = toPagePath(
    path?.startsWith('.') ? join(url, path) : path?.slice(base.length) || url,
  );
  if (!inside.has(target)) return [];
  const place = `#${nameOf(target)}${anchor === undefined ? '' : `--${anchor}`}`;
  return [{ ...href, text: `href="${escapeHtml(place)}"` }];
}

async function embedPictures(html: string, site: string, base: string): Promise<string> {
  let embedded = html;
  for (const [, src = '', ending] of html.matchAll(/ src="(\/[^"]+\.(webp|png|jpeg|gif|avif))"/g)) {
    const file = join(site, decodeURI(src.slice(base.length)));
    if (!existsSync(file)) continue;
    const data = `data:image/${ending};base64,${await readFile(file, 'base64')}`;
    embedded = embedded.replace(` src="${src}"`, ` src="${data}"`);
  }
  return embedded;
}

/** `/operations/x/y/` is `x-y`. */
function nameOf(url: string): string {
  return url
    .replace(/^\/operations/, '')
    .split('/')
    .slice(1, -1)
    .join('-');
}

async function contentOf(site: string, pattern: string): Promise<string> {
  const paths = await filesOf(site, pattern);
  const texts = await Promise.all(paths.map((path) => readFile(join(site, path), 'utf8')));
  return texts.join('\n');
}
