// The files that a link of a decision may mean. Links are written for GitHub (`disk.md`) or for a site (`../disk/`).
import { dirname, extname, join } from 'node:path';

/** The likeliest first. `file` is absolute; `link` is the part of a link before `#`. */
export function linkCandidates(file: string, link: string): readonly string[] {
  const isFile = /\.(?:mdx?|markdown)$/i.test(link);
  const folder = dirname(file);
  // On a site, a page is a folder of its own.
  const asFolder = file.slice(0, file.length - extname(file).length);
  const relative = isFile ? [folder] : [asFolder, folder];
  const bases = link.startsWith('/') ? [...foldersUpwards(folder)] : relative;
  const endings = isFile ? [''] : ['.md', '.mdx', '/index.md', '/index.mdx'];
  return bases.flatMap((base) =>
    endings.map((ending) => `${join(base, link).replace(/\/$/, '')}${ending}`),
  );
}

export function* foldersUpwards(start: string): Iterable<string> {
  let folder = start;
  for (;;) {
    yield folder;
    const above = dirname(folder);
    if (above === folder) return;
    folder = above;
  }
}
