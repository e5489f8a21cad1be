// Lists and rewrites the files of the built site.
import { existsSync } from 'node:fs';
import { glob, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';

/** Replaces every page of the site by what `change` makes of it. */
export async function changePages(
  site: string,
  change: (html: string, path: string) => string,
): Promise<void> {
  for await (const path of glob('**/*.html', { cwd: site })) {
    const before = await readFile(join(site, path), 'utf8');
    const after = change(before, path);
    if (after !== before) await writeFile(join(site, path), after);
  }
}

/** Paths below the site's folder that match a pattern, in order. */
export async function filesOf(
  site: string,
  pattern: string | readonly string[],
  exclude: readonly string[] = [],
): Promise<readonly string[]> {
  const paths: string[] = [];
  for await (const path of glob(pattern, { cwd: site, exclude })) paths.push(path);
  return paths.sort();
}

/** Returns the file of the page at a path such as `/disk/`, from the site's folder. It depends on Astro's `build.format`. */
export function findPageFile(site: string, path: string): string | undefined {
  const files = [join('.', path, 'index.html'), join('.', `${path.slice(0, -1)}.html`)];
  return files.find((file) => existsSync(join(site, file)));
}
