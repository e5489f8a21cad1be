// Addresses on the site, which may be published below a base path.

import { settings } from 'virtual:runbooks/settings';
import { addLocale, findRoute, type PluginRoute } from '../../runner/index.ts';
import { formatLink } from '../address.ts';

/** Of one of the plugin's own routes, wherever the site has put it. `locale` is its folder, and `rest` a path below it. */
export function routeUrl(route: PluginRoute, locale = '', rest = ''): string {
  return withBase(addLocale(locale, findRoute(settings.layout, route)) + rest);
}

/** For a path from the site's root, which is that of a page if it ends with a slash. Any other URL stays as it is. */
export function withBase(url: string): string {
  return formatLink(settings, url);
}

export function pageUrl(pageId: string): string {
  return withBase(pageId === 'index' ? '/' : `/${pageId}/`);
}

/** Of a page's Markdown source, for reading runbooks with `curl`. */
export function sourcePath(pageId: string): string {
  return withBase(`/${pageId}.md`);
}

/** Only a path if Astro's config has no `site`. */
export function absolute(path: string, site: URL | undefined): string {
  return site === undefined ? path : new URL(path, site).href;
}
