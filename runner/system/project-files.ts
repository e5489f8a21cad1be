// Lists the files of a project that git does not ignore.
import { spawnSync } from 'node:child_process';
import { existsSync, lstatSync, readdirSync, readFileSync, type Stats, statSync } from 'node:fs';
import { join, relative } from 'node:path';
import ignore, { type Ignore } from 'ignore';
import { findRepository } from './repository.ts';
import { stateFolder } from './state-folder.ts';

/** What tools leave in any folder, and what differs from one computer to the next. */
export const toolLeftovers: ReadonlySet<string> = new Set([
  '.git',
  'node_modules',
  '__pycache__',
  '.DS_Store',
  '.astro',
  stateFolder,
]);

/** A folder that git does not look after may be no project at all, but a home or the root of a disk. */
const withoutGit = { entries: 5_000, bytes: 256 * 1024 * 1024 };

/**
 * Returns the absolute paths of the files in the repository of `folder`, or below `folder` if git does not look after it.
 * Undefined if there are too many to tell. A path may be that of a deleted file.
 */
export function listProjectFiles(folder: string): readonly string[] | undefined {
  const repository = findRepository(folder);
  const known = repository === undefined ? undefined : askGit(repository);
  if (known === undefined) return listWithoutGit(repository ?? folder);
  // Git lists nothing in a folder that it ignores as a whole.
  if (!known.some((file) => file.startsWith(join(folder, '/')))) return listWithoutGit(folder);
  return expandFolders(known);
}

/** Undefined if git is missing, or refuses the repository. */
function askGit(repository: string): readonly string[] | undefined {
  const { status, stdout } = spawnSync(
    'git',
    ['ls-files', '-z', '--cached', '--others', '--exclude-standard'],
    { cwd: repository, encoding: 'utf8', maxBuffer: Number.POSITIVE_INFINITY },
  );
  if (status !== 0) return undefined;
  return stdout
    .split('\0')
    .filter((name) => name !== '' && !name.split('/').some((part) => toolLeftovers.has(part)))
    .map((name) => join(repository, name));
}

/** Git names a submodule, or a link to a folder, but not its files. */
function expandFolders(paths: readonly string[]): readonly string[] | undefined {
  const lists = paths.map((path) => {
    if (!findEntry(path)?.isDirectory()) return [path];
    const isSubmodule = !lstatSync(path).isSymbolicLink() && existsSync(join(path, '.git'));
    const known = isSubmodule ? askGit(path) : undefined;
    return known === undefined ? listWithoutGit(path) : expandFolders(known);
  });
  return lists.every((list) => list !== undefined) ? lists.flat() : undefined;
}

function listWithoutGit(folder: string): readonly string[] | undefined {
  const files: string[] = [];
  let [entries, bytes] = [0, 0];
  for (const { path, found } of walk(folder, [])) {
    entries += 1;
    bytes += found.size;
    if (entries > withoutGit.entries || bytes > withoutGit.bytes) return undefined;
    if (found.isFile()) files.push(path);
  }
  return files;
}

/** Follows links. Undefined if the path leads nowhere. */
function findEntry(path: string): Stats | undefined {
  return existsSync(path) ? statSync(path) : undefined;
}

/** The rules of one `.gitignore`. */
interface IgnoreFile {
  readonly folder: string;
  readonly rules: Ignore;
}

/** `above` are the `.gitignore` files of the folders on the way here, the nearest first. */
function* walk(
  folder: string,
  above: readonly IgnoreFile[],
): Generator<{ readonly path: string; readonly found: Stats }> {
  const own = join(folder, '.gitignore');
  const ignoreFiles = existsSync(own)
    ? [{ folder, rules: ignore({ ignorecase: false }).add(readFileSync(own, 'utf8')) }, ...above]
    : above;
  for (const name of readdirSync(folder)) {
    const path = join(folder, name);
    const found = toolLeftovers.has(name) ? undefined : findEntry(path);
    if (found === undefined || isIgnored(path, found.isDirectory(), ignoreFiles)) continue;
    yield { path, found };
    if (found.isDirectory()) yield* walk(path, ignoreFiles);
  }
}

function isIgnored(path: string, isFolder: boolean, ignoreFiles: readonly IgnoreFile[]): boolean {
  for (const { folder, rules } of ignoreFiles) {
    const name = `${relative(folder, path)}${isFolder ? '/' : ''}`;
    if (!ignore.isPathValid(name)) return false;
    const { ignored, unignored } = rules.test(name);
    if (ignored || unignored) return ignored;
  }
  return false;
}
