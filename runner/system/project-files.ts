// Lists the files of a project that git does not ignore.
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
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

/** A folder outside a repository may be no project at all, but a home or the root of a disk. */
const entriesWithoutGit = 5_000;

/**
 * Returns the absolute paths of the files in the repository of `folder`, or below `folder` if git does not look after it.
 * Undefined if there are too many to tell.
 */
export function listProjectFiles(folder: string): readonly string[] | undefined {
  const repository = findRepository(folder);
  const known = repository === undefined ? undefined : askGit(repository);
  // Git lists nothing in a folder that it ignores as a whole.
  if (known?.some((file) => file.startsWith(join(folder, '/')))) return known;
  const top = known === undefined ? (repository ?? folder) : folder;
  const files: string[] = [];
  let entries = 0;
  for (const { path, isFolder } of walk(top, [])) {
    entries += 1;
    if (entries > entriesWithoutGit) return undefined;
    if (!isFolder) files.push(path);
  }
  return files;
}

/** Undefined if git is missing, or refuses the repository. A path may be that of a link or of a deleted file. */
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
    .flatMap((name) => {
      const path = join(repository, name);
      // Git names a submodule, but not its files.
      const isRepository = isFolder(path) && existsSync(join(path, '.git'));
      return (isRepository ? askGit(path) : undefined) ?? path;
    });
}

function isFolder(path: string): boolean {
  return existsSync(path) && statSync(path).isDirectory();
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
): Generator<{ readonly path: string; readonly isFolder: boolean }> {
  const own = join(folder, '.gitignore');
  const ignoreFiles = existsSync(own)
    ? [{ folder, rules: ignore({ ignorecase: false }).add(readFileSync(own, 'utf8')) }, ...above]
    : above;
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const found = { path: join(folder, entry.name), isFolder: entry.isDirectory() };
    if (toolLeftovers.has(entry.name) || isIgnored(found.path, found.isFolder, ignoreFiles))
      continue;
    yield found;
    if (found.isFolder) yield* walk(found.path, ignoreFiles);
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
