// Turns the path of a page, such as `/disk/`, into the address that it has with the site's settings, and back.
import type { AstroConfig } from 'astro';

export interface AddressStyle {
  /** Without the last slash. */
  readonly base: string;
  /** Whether a page is `disk.html`, and Starlight links to it by that name. */
  readonly isFileFormat: boolean;
  readonly trailingSlash: AstroConfig['trailingSlash'];
}

/** Returns the address as Starlight writes it in the sidebar. `path` ends with a slash, and has no base. */
export function formatAddress({ base, isFileFormat, trailingSlash }: AddressStyle, path: string) {
  if (path === '/') return trailingSlash === 'never' ? base || '/' : `${base}/`;
  if (isFileFormat) return `${base}${path.slice(0, -1)}.html`;
  return base + (trailingSlash === 'never' ? path.slice(0, -1) : path);
}

/** Does the same for any link from the site's root, which may lead to a file or have an anchor. Other URLs stay as they are. */
export function formatLink(style: AddressStyle, link: string): string {
  if (!/^\/(?!\/)/.test(link)) return link;
  const path = link.replace(/[?#].*/s, '');
  if (!path.endsWith('/')) return style.base + link;
  return formatAddress(style, path) + link.slice(path.length);
}

/** Returns `/disk/` for `/disk`, `/disk.html` and `/disk/index.html`. */
export function toPagePath(address: string): string {
  return `${address.replace(/(?:\/index)?\.html$|\/$/, '')}/`;
}
