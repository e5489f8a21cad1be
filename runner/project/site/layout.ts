// The layout of a site, from the config.
import { existsSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { locateOriginal, type SiteLayout, splitLocale } from '../../model/site.ts';

interface SiteConfig extends Partial<Pick<SiteLayout, 'base' | 'locales' | 'routes' | 'move'>> {
  readonly folder: string;
  readonly format?: string;
}

/** `root`: the folder of the config file. Undefined without `site`. */
export function readLayout(
  {
    site,
    alerts,
  }: { readonly site?: SiteConfig; readonly alerts?: readonly string[] | { readonly url: string } },
  root: string,
): SiteLayout | undefined {
  if (site === undefined) return undefined;
  const published = alerts && 'url' in alerts ? new URL(alerts.url).pathname : '';
  const base = (site.base ?? published).replace(/\/$/, '');
  return {
    root,
    folder: resolve(root, site.folder),
    base,
    linksHaveBase: site.base !== undefined && base !== '',
    isFileFormat: site.format === 'file',
    locales: (site.locales ?? ['root']).map((locale) => (locale === 'root' ? '' : locale)),
    routes: site.routes ?? [],
    move: site.move ?? {},
  };
}

/** Undefined unless the file is a translation. Both files are absolute. */
export function findOriginal(layout: SiteLayout | undefined, file: string): string | undefined {
  const original = layout && locateOriginal(layout, file);
  return original !== undefined && existsSync(original) ? original : undefined;
}

/**
 * Returns whether starlight-versions has copied the file for an earlier version. It keeps each in a folder of the pages, or
 * of a locale, and describes it in `versions/NAME.json` beside them. The file is absolute.
 */
function isArchived(layout: SiteLayout | undefined, file: string): boolean {
  if (layout === undefined || !file.startsWith(`${layout.folder}/`)) return false;
  const [, path] = splitLocale(layout.locales, `/${relative(layout.folder, file)}`);
  const [, version, rest] = path.split('/');
  return rest !== undefined && existsSync(join(layout.folder, '../versions', `${version}.json`));
}

/** Returns whether the file repeats another page, to which its alerts belong. */
export function isCopy(layout: SiteLayout | undefined, file: string): boolean {
  return findOriginal(layout, file) !== undefined || isArchived(layout, file);
}
