// Where a Starlight site keeps its pages, and the addresses that the plugin adds to it.

/** Their default addresses, by which `site.move` names them. */
export const pluginRoutes = [
  '/alerts/',
  '/alerts.json',
  '/badges/',
  '/llms.txt',
  '/operations/',
  '/operations/runbooks/',
  '/runs.json',
  '/status/',
] as const;

export type PluginRoute = (typeof pluginRoutes)[number];

/** Folders are absolute. */
export interface SiteLayout {
  /** The folder with `public/` and `src/pages/`. */
  readonly root: string;
  /** Of the pages. */
  readonly folder: string;
  /** Without the last slash: empty at the root of a host. */
  readonly base: string;
  /** Whether writers put the base into links, so that a path without it may be another application's. */
  readonly linksHaveBase: boolean;
  /** Whether the address of a page may end in `.html`. Absent: no. */
  readonly isFileFormat?: boolean;
  /** The folder of each language, that of the originals first. Empty for the root locale. */
  readonly locales: readonly string[];
  /** `site.routes` of the config. */
  readonly routes: readonly string[];
  readonly move: Readonly<Partial<Record<PluginRoute, string>>>;
}

/** Without base and locale. */
export function findRoute({ move }: Pick<SiteLayout, 'move'>, route: PluginRoute): string {
  return move[route] ?? route;
}

/** `['de', '/disk/']` for `/de/disk/`. */
export function splitLocale(
  locales: readonly string[],
  path: string,
): readonly [locale: string, rest: string] {
  const locale = locales.find((each) => each !== '' && path.startsWith(`/${each}/`));
  return locale === undefined ? ['', path] : [locale, path.slice(locale.length + 1)];
}

export function addLocale(locale: string, path: string): string {
  return locale === '' ? path : `/${locale}${path}`;
}

/** The same path in the language of the originals. Undefined unless it is in another language. */
export function findOriginalPath(locales: readonly string[], path: string): string | undefined {
  const [locale, rest] = splitLocale(locales, path);
  return locales.indexOf(locale) > 0 ? addLocale(locales[0] ?? '', rest) : undefined;
}

/** Where the original of a translation would be. Both files are absolute. */
export function locateOriginal(
  { folder, locales }: Pick<SiteLayout, 'folder' | 'locales'>,
  file: string,
): string | undefined {
  if (!file.startsWith(`${folder}/`)) return undefined;
  const path = findOriginalPath(locales, file.slice(folder.length));
  return path && folder + path;
}

/** Undefined unless the path begins with the base. */
export function removeBase(base: string, path: string): string | undefined {
  return `${path}/`.startsWith(`${base}/`) ? path.slice(base.length) || '/' : undefined;
}
