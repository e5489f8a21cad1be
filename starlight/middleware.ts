// Adds data that Starlight cannot determine for pages outside of src/: the date of the last change, and the URL of the
// Markdown source. Stops the build if a page could not be rendered.
// Starlight's content folder is fixed: https://github.com/withastro/starlight/issues/2698

import { existsSync } from 'node:fs';
import { settings } from 'virtual:runbooks/settings';
import { stylesheet } from 'virtual:runbooks/styles';
import { defineRouteMiddleware, type StarlightRouteData } from '@astrojs/starlight/route-data';
import { sourcePath } from './data/addresses.ts';
import { behindEvent, hasLoaded } from './data/loaded-text.ts';
import { readLocale } from './data/locale.ts';
import { isOwnPage } from './data/own-pages.ts';
import { readPage, siteData } from './data/site-data.ts';
import { selectForBrowser } from './labels/catalog.ts';
import { wordingMeta } from './labels/translate.ts';

export const onRequest = defineRouteMiddleware((context) => {
  const route = context.locals.starlightRoute;
  const { filePath = '' } = route.entry;
  if (!isOwnPage(route.entry)) {
    const { description, keywords } = route.entry.data;
    for (const [name, content] of Object.entries({ description, keywords: keywords?.join(', ') }))
      if (settings.hasSearch && content)
        route.head.push({
          tag: 'meta',
          attrs: { name: `search-${name}`, content, 'data-pagefind-meta': `${name}[content]` },
        });
    return;
  }
  if (stylesheet) route.head.push({ tag: 'link', attrs: { rel: 'stylesheet', href: stylesheet } });
  // Astro only logs rendering errors, and would publish an empty page: https://github.com/withastro/astro/issues/18054
  if (filePath.endsWith('.md') && existsSync(filePath) && route.entry.rendered === undefined) {
    throw new Error(`\`${filePath}\` could not be rendered: see the reason above`);
  }
  const changed = siteData.git.dates.get(filePath);
  if (changed !== undefined) route.lastUpdated = changed;
  const { lang, overrides: all } = readLocale(context.url);
  const overrides = selectForBrowser(all);
  if (Object.keys(overrides).length > 0)
    route.head.push({
      tag: 'meta',
      attrs: { name: wordingMeta, content: JSON.stringify({ lang, overrides }) },
    });
  if (route.entry.data.runbook !== undefined) {
    if (!filePath.endsWith('.md'))
      throw new Error(
        `The runbook \`${filePath}\` cannot be published: rename it to end in \`.md\``,
      );
    if (import.meta.env.DEV && !hasLoaded(route.entry, readPage(filePath).text))
      return showAsLoading(route);
    const href = sourcePath(route.entry.id);
    route.head.push({
      tag: 'link',
      attrs: { rel: 'alternate', type: 'text/markdown', href },
      content: '',
    });
  }
});

/** The verdicts are those of the file on disk. So its earlier text is shown as a plain page, until Astro has the new one. */
function showAsLoading(route: StarlightRouteData): void {
  const content = 'Astro is loading your edit. If this message stays, its terminal says why.';
  route.entry.data = { ...route.entry.data, runbook: undefined, banner: { content } };
  route.head.push({ tag: 'meta', attrs: { 'http-equiv': 'refresh', content: '1' } });
  import.meta.hot?.send(behindEvent);
}
