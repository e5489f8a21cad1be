// Makes every link that the runner accepts work on the site: `disk.md` as on GitHub, and `/disk/` below a base path.
// Links to other applications stay as they are, and on other pages so do all that work without the plugin.
import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path/posix';
import { unescape as decode } from 'node:querystring';
import type { Root } from 'mdast';
import { visit } from 'unist-util-visit';
import type { VFile } from 'vfile';
import {
  addLocale,
  findLinked,
  pagePath,
  removeBase,
  type SiteLayout,
  SiteMap,
  splitLocale,
} from '../../runner/index.ts';
import { type AddressStyle, formatAddress, formatLink } from '../address.ts';
import { isRunbookFile } from './is-runbook.ts';

type Site = SiteLayout & AddressStyle & { readonly everyPage: boolean };

export function siteLinks(site: Site) {
  return (tree: Root, { path: file }: VFile): void => {
    if (!file?.startsWith(`${site.folder}/`)) return;
    const { addBase, rewrite } = createRewriter(site, file);
    visit(tree, (node) => {
      if (node.type === 'html') node.value = node.value.replaceAll(addressInHtml, addBase);
      if ('url' in node && !/^(?:[a-z][\w+.-]*:|\/\/|[?#]|$)/i.test(node.url))
        node.url = rewrite(node.url);
    });
  };
}

function createRewriter(site: Site, file: string) {
  const { folder, base, locales, linksHaveBase } = site;
  const isOwn = site.everyPage || isRunbookFile(file);
  const locate = (page: string): string => pagePath(folder, page, readFileSync(page, 'utf8'));
  const cutPath = (url: string): string => url.replace(/[?#].*/s, '');
  let map: SiteMap | undefined;
  const addBase = (url: string): string => {
    const isOutside = /^\/(?!\/)/.test(url) && removeBase(base, cutPath(url)) === undefined;
    if (!isOutside || (linksHaveBase && !isOwn)) return url;
    map ??= new SiteMap(site);
    if (!map.claims(decode(cutPath(url)))) return url;
    return isOwn ? formatLink(site, url) : base + url;
  };
  const rewrite = (url: string): string => {
    const link = decode(cutPath(url));
    const page = findLinked({ ...site, file }, link, existsSync);
    if (page === undefined) return addBase(url);
    const written = resolve(base + locate(file), link).replace(/\/?$/, '/');
    const [locale] = splitLocale(
      locales,
      link.startsWith('/') ? (removeBase(base, written) ?? written) : locate(file),
    );
    const [own, rest] = splitLocale(locales, locate(page));
    // Starlight shows an untranslated page in every language.
    const path = addLocale(own === locales[0] && locales.includes(locale) ? locale : own, rest);
    const isFinal =
      written === base + path || (linksHaveBase && link.startsWith('/') && !/\.mdx?$/.test(link));
    return !isOwn && isFinal ? url : formatAddress(site, path) + url.slice(cutPath(url).length);
  };
  return { addBase, rewrite };
}

const addressInHtml = /(?<=<\w[^<>]*\s(?:href|src)=["'])[^"']*/g;
