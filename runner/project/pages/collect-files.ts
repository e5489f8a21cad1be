// Resolves arguments to Markdown files: a file itself, all pages below a folder, or the matches of a pattern,
// sorted by path. Synchronous, because listing takes microseconds and loading `node:fs/promises` a millisecond.

import { readdirSync, statSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, resolve } from 'node:path';
import { globSync, type Path } from 'glob';
import { UserError } from '../../errors.ts';
import { readPageBytes } from '../../page/page-bytes.ts';

/** Third-party folders. Also skipped: `_…` (fixtures and drafts) and `.…` (files of tools). */
const foreignFolders: ReadonlySet<string> = new Set(['node_modules']);

export interface PageFile {
  /** Starts with the argument as the caller gave it. */
  readonly path: string;
  readonly absolute: string;
}

/** Returns each file once, even if several arguments match it. */
export function collectFiles(paths: readonly string[], cwd: string): readonly PageFile[] {
  const found = new Map<string, PageFile>();
  for (const given of paths) {
    for (const path of expand(given, cwd)) {
      const absolute = resolve(cwd, path);
      if (!found.has(absolute)) found.set(absolute, { path, absolute });
    }
  }
  return [...found.values()];
}

/** Absolute paths of all folders in which the arguments could match a new page. Missing folders are left out. */
export function collectFolders(paths: readonly string[], cwd: string): readonly string[] {
  return paths.flatMap((path) => {
    const kind = kindOf(resolve(cwd, path));
    if (kind === 'folder') return walkFolders(resolve(cwd, path), new Set());
    const isPattern = kind === 'none' && isMagic(path);
    if (!isPattern) return [dirname(resolve(cwd, path))];
    const parts = path.split('/');
    const fixed = parts.slice(0, parts.findIndex(isMagic)).join('/');
    return walkFolders(resolve(cwd, path.startsWith('/') ? `/${fixed}` : fixed), new Set(parts));
  });
}

/** The arguments that are folders or patterns. */
export function listCollections(paths: readonly string[], cwd: string): readonly string[] {
  return paths.filter((path) => kindOf(resolve(cwd, path)) !== 'file');
}

function isMagic(text: string): boolean {
  return /[*?[\]{}]/.test(text);
}

/** Includes the folder itself. `spelled`: names that are searched although they are normally skipped. */
function walkFolders(folder: string, spelled: ReadonlySet<string>): string[] {
  if (kindOf(folder) !== 'folder') return [];
  const below = readdirSync(folder, { withFileTypes: true }).filter(
    (entry) => entry.isDirectory() && (!isLeftOut(entry.name) || spelled.has(entry.name)),
  );
  return [folder, ...below.flatMap(({ name }) => walkFolders(join(folder, name), spelled))];
}

function expand(path: string, cwd: string): readonly string[] {
  const kind = kindOf(resolve(cwd, path));
  if (kind === 'folder') return walk(path, cwd).toSorted(byPath);
  if (kind === 'file') return [path];
  // A file may be called `[slug].md`, so an existing path is never treated as a pattern.
  if (kind === 'none' && isMagic(path)) return match(path, cwd);
  if (kind !== 'none') throw new UserError(`\`${path}\` is neither a Markdown file nor a folder`);
  throw new UserError(
    `Cannot find \`${path}\`: specify a Markdown file, a folder or a pattern`,
    `there is nothing at \`${resolve(cwd, path)}\``,
  );
}

/** Wildcards skip the same folders as `walk`, unless the pattern contains their name. */
function match(pattern: string, cwd: string): readonly string[] {
  const spelled = new Set(pattern.split('/'));
  const pages = new Set<string>();
  // The working folder and those above it may have any name.
  const isSkipped = (entry: Path): boolean =>
    isLeftOut(entry.name) &&
    !spelled.has(entry.name) &&
    !`${cwd}/`.startsWith(`${entry.fullpath()}/`);
  const ignore = { ignored: isSkipped, childrenIgnored: isSkipped };
  for (const absolute of globSync(pattern, { cwd, absolute: true, ignore })) {
    const path = isAbsolute(pattern) ? absolute : relative(cwd, absolute) || '.';
    const kind = kindOf(absolute);
    if (kind === 'folder') for (const page of walk(path, cwd)) pages.add(page);
    else if (kind === 'file' && isPage(absolute)) pages.add(path);
  }
  if (pages.size > 0) return [...pages].toSorted(byPath);
  throw new UserError(
    `No \`.md\` file matches the pattern \`${pattern}\``,
    `patterns are relative to \`${cwd}\``,
  );
}

export function isLeftOut(folder: string): boolean {
  return (/^[_.]/.test(folder) && !/^\.+$/.test(folder)) || foreignFolders.has(folder);
}

function walk(folder: string, cwd: string): string[] {
  const pages: string[] = [];
  for (const entry of readdirSync(resolve(cwd, folder), { withFileTypes: true })) {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) {
      if (!isLeftOut(entry.name)) {
        for (const page of walk(path, cwd)) pages.push(page);
      }
    } else if (entry.isFile() || kindOf(resolve(cwd, path)) === 'file') {
      // Links to folders are not followed, because they may be circular.
      if (isPage(resolve(cwd, path))) pages.push(path);
    } else if (
      /\.md$/i.test(path) &&
      !entry.name.startsWith('.') &&
      kindOf(resolve(cwd, path)) === 'none'
    )
      throw new UserError(
        `\`${path}\` is a link to a file that is missing`,
        'repair the link, or delete it',
      );
  }
  return pages;
}

/** `.mdx` files count if they say that they run; most of them are pages of a site with components. */
function isPage(file: string): boolean {
  if (/\.(?:md|markdown)$/i.test(file)) return true;
  return (
    /\.mdx$/i.test(file) && /^(?:runbook|fixture|scenario):/m.test(readPageBytes(file).toString())
  );
}

function kindOf(path: string): 'file' | 'folder' | 'other' | 'none' {
  try {
    const found = statSync(path);
    if (found.isDirectory()) return 'folder';
    return found.isFile() ? 'file' : 'other';
  } catch {
    return 'none';
  }
}

function byPath(a: string, b: string): number {
  return a < b ? -1 : Number(a > b);
}
