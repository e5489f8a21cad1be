// The addresses that a site has: its pages in all languages, the plugin's routes, and its other files.

import { existsSync, globSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Runbook } from '../../model/runbook.ts';
import {
  findOriginalPath,
  findRoute,
  type PluginRoute,
  pluginRoutes,
  type SiteLayout,
  splitLocale,
} from '../../model/site.ts';
import { readPageBytes } from '../../page/page-bytes.ts';
import { alertSlug, runbookUrlPath } from '../../page/parse/alert-slug.ts';
import { pagePath } from '../../plan/site-paths.ts';
import { readUnchecked } from '../pages/cached-readers.ts';
import { findOriginal, isCopy } from './layout.ts';

export interface RouteClash {
  /** Absolute. */
  readonly file: string;
  readonly message: string;
  readonly hint: string;
}

/** The plugin's routes that are one address, and not a folder of many. */
const singleRoutes = pluginRoutes.filter(
  (route) => route !== '/badges/' && route !== '/operations/runbooks/',
);

/** Paths have no base, and end with a slash. Files are absolute. */
export class SiteMap {
  readonly texts = new Map<string, string>();
  readonly #site: SiteLayout;
  readonly #byPath = new Map<string, string>();
  #bySlug: ReadonlyMap<string, string> | undefined;

  constructor(site: SiteLayout) {
    this.#site = site;
    for (const name of globSync('**/*.{md,mdx,mdoc}', { cwd: site.folder }).sort()) {
      if (/(?:^|\/)_/.test(name)) continue;
      const file = join(site.folder, name);
      const text = readPageBytes(file).toString();
      this.texts.set(file, text);
      this.#byPath.set(pagePath(site.folder, file, text), file);
    }
  }

  /** The page that a reader gets there. */
  findPage(path: string): string | undefined {
    return (
      this.#byPath.get(path) ??
      this.#byPath.get(findOriginalPath(this.#site.locales, path) ?? '') ??
      this.#findAlertPage(path)
    );
  }

  hasPluginRoute(path: string): boolean {
    return this.#findRoute(path) !== undefined;
  }

  /** Whether the site has something other than a page there. */
  hasOther(path: string): boolean {
    return (
      this.hasPluginRoute(path) ||
      path === '/runbooks.html/' ||
      (path.startsWith(findRoute(this.#site, '/badges/')) && path.endsWith('.svg/')) ||
      this.#site.routes.map(withSlash).includes(path) ||
      existsSync(join(this.#site.root, 'public', path.slice(0, -1))) ||
      this.#findOwnFile(path) !== undefined
    );
  }

  /** Whether `site.routes` gives the path to another application. */
  isForeign(path: string): boolean {
    return this.#site.routes.some(
      (route) => route.endsWith('*') && path.startsWith(route.slice(0, -1)),
    );
  }

  /** Whether a link without the base means this site: its first part is that of one of the site's addresses. */
  claims(path: string): boolean {
    const { root, routes, locales } = this.#site;
    const findStart = (address: string) => /^\/?([^/.]*)/.exec(address)?.[1];
    const own = [
      ...['/', '/runbooks.html', ...this.#byPath.keys(), ...routes, ...locales],
      ...pluginRoutes.map((route) => findRoute(this.#site, route)),
      ...['public', 'src/pages'].flatMap((folder) =>
        existsSync(join(root, folder)) ? readdirSync(join(root, folder)) : [],
      ),
    ];
    return !this.isForeign(path) && own.map(findStart).includes(findStart(path));
  }

  /** Pages at an address that the plugin needs. */
  listPageClashes(): readonly RouteClash[] {
    return [...this.#byPath].flatMap(([path, file]) => {
      const route = this.#findRoute(path);
      if (route !== undefined) return describeClash(file, path, route);
      const owner = this.#findAlertPage(path) ?? file;
      return [file, findOriginal(this.#site, file)].includes(owner)
        ? []
        : describeClash(file, path, '/operations/runbooks/');
    });
  }

  /** The same for files in `public/` and `src/pages/`. */
  listFileClashes(): readonly RouteClash[] {
    return singleRoutes.flatMap((route) => {
      const path = findRoute(this.#site, route);
      const file = this.#findOwnFile(withSlash(path));
      return file === undefined ? [] : describeClash(file, path, route);
    });
  }

  parse(file: string): Runbook {
    return readUnchecked(file, this.texts.get(file) ?? '');
  }

  #findOwnFile(path: string): string | undefined {
    const stem = path.slice(0, -1);
    return [
      /\.\w+$/.test(stem) ? `public${stem}` : `public${path}index.html`,
      ...['astro', 'md', 'mdx', 'html', 'js', 'ts'].flatMap((ending) => [
        `src/pages${stem}.${ending}`,
        `src/pages${path}index.${ending}`,
      ]),
    ]
      .map((file) => join(this.#site.root, file))
      .find(existsSync);
  }

  /** The lists exist in each language. */
  #findRoute(path: string): PluginRoute | undefined {
    const [, rest] = splitLocale(this.#site.locales, path);
    return singleRoutes.find(
      (route) => withSlash(findRoute(this.#site, route)) === (route.endsWith('/') ? rest : path),
    );
  }

  #findAlertPage(path: string): string | undefined {
    const slug = path.split('/').at(-2) ?? '';
    const [, rest] = splitLocale(this.#site.locales, path);
    if (rest !== runbookUrlPath(slug, findRoute(this.#site, '/operations/runbooks/')))
      return undefined;
    this.#bySlug ??= new Map(
      [...this.texts.keys()]
        .filter((file) => !isCopy(this.#site, file))
        .toReversed()
        .flatMap((file) => {
          const { alerts = [], aliases = [] } = this.parse(file).runbook ?? {};
          return [...alerts, ...alerts.map(alertSlug), ...aliases].map((name) => [name, file]);
        }),
    );
    return this.#bySlug.get(slug);
  }
}

function describeClash(file: string, path: string, route: PluginRoute): RouteClash {
  return {
    file,
    message: `The runbooks plugin also publishes \`${path}\``,
    hint: `add \`move: { '${route}': '/runbooks${route}' }\` to \`site\` in the runbook config, or rename this file`,
  };
}

export function withSlash(path: string): string {
  return path.replace(/\/?$/, '/');
}
