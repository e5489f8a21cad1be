// The files that runs depend on: those that the config declares, and those beside fixtures and scenarios.
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { globSync } from 'glob';
import { UserError } from '../errors.ts';

/** Not entered below a declared folder. The store of verdicts is in the last one. */
const skippedFolders: ReadonlySet<string> = new Set(['.git', 'node_modules', '.runbook']);

export interface InputFiles {
  /** Of the names, contents and execute permissions of all files. */
  readonly hash: string;
  /** Whether a file was written, added or removed since the hash was made. */
  readonly haveChanged: () => boolean;
}

/** `patterns`: files, folders and patterns, relative to `folder`. Throws if one matches nothing, or cannot be read. */
export function readInputFiles(patterns: readonly string[], folder: string): InputFiles {
  return hashFiles(() => listFiles(patterns, folder), folder, 'of `inputs.files` in the config');
}

/**
 * The files below `_fixtures` and `_scenarios` in `folder`; undefined if it has neither. Fixtures and scenarios
 * themselves count only through the plans that have their steps.
 */
export function readTestFiles(folder: string): InputFiles | undefined {
  const roots = ['_fixtures', '_scenarios'].map((name) => join(folder, name)).filter(existsSync);
  if (roots.length === 0) return undefined;
  const listAll = () => roots.flatMap((root) => filesAt(root, [])).toSorted();
  const pages = new Set<string>();
  const isPage = (file: string): boolean => {
    if (
      !pages.has(file) &&
      /\.(?:mdx?|markdown)$/i.test(file) &&
      /^(?:fixture|scenario):/m.test(readFileSync(file, 'utf8'))
    )
      pages.add(file);
    return pages.has(file);
  };
  return hashFiles(() => listAll().filter((file) => !isPage(file)), folder, 'to reuse verdicts');
}

function hashFiles(list: () => readonly string[], folder: string, purpose: string): InputFiles {
  try {
    const files = list();
    const before = versionOf(files);
    const hash = createHash('sha256');
    for (const file of files) {
      const content = readFileSync(file);
      const isProgram = (statSync(file).mode & 0o100) !== 0;
      hash.update(JSON.stringify([relative(folder, file), isProgram, content.length]));
      hash.update(content);
    }
    const haveChanged = (): boolean => {
      try {
        return versionOf(list()) !== before;
      } catch {
        return true;
      }
    };
    return { hash: hash.digest('hex'), haveChanged };
  } catch (error) {
    const { code, path } = error as NodeJS.ErrnoException;
    if (path === undefined) throw error;
    throw new UserError(`Cannot read \`${path}\` ${purpose} (${code})`);
  }
}

function listFiles(patterns: readonly string[], folder: string): readonly string[] {
  const files = patterns.flatMap((pattern) => {
    const found = match(pattern, folder).flatMap((path) => filesAt(path, []));
    // A misspelt input would make every verdict last for ever.
    if (found.length > 0) return found;
    throw new UserError(
      `No file matches \`${pattern}\` of \`inputs.files\` in the config`,
      `paths are relative to \`${folder}\``,
    );
  });
  return [...new Set(files)].toSorted();
}

function match(pattern: string, folder: string): readonly string[] {
  const path = resolve(folder, pattern);
  if (existsSync(path)) return [path];
  return globSync(pattern, { cwd: folder })
    .filter((found) => !found.split('/').includes('.runbook'))
    .map((found) => resolve(folder, found));
}

/** Follows links. `above`: the real paths of the folders on the way here, to end a circle of links. */
function filesAt(path: string, above: readonly string[]): readonly string[] {
  const found = statSync(path, { throwIfNoEntry: false });
  if (found?.isFile()) return [path];
  if (!found?.isDirectory()) return [];
  const real = realpathSync(path);
  if (above.includes(real)) return [];
  return readdirSync(path)
    .filter((name) => !skippedFolders.has(name))
    .flatMap((name) => filesAt(join(path, name), [...above, real]));
}

function versionOf(files: readonly string[]): string {
  const versions = files.map((file) => {
    const { size, mtimeMs, mode } = statSync(file);
    return [file, size, mtimeMs, mode];
  });
  return JSON.stringify(versions);
}
