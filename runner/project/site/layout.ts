// The layout of a site, from the config.
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { locateOriginal, type SiteLayout } from '../../model/site.ts';

interface SiteConfig extends Partial<Pick<SiteLayout, 'base' | 'locales' | 'routes' | 'move'>> {
  readonly folder: string;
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
