// Finds the files that runs depend on, and digests them by their content.
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, realpathSync, type Stats, statSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { globSync } from 'glob';
import { UserError } from '../../errors.ts';
import { toolLeftovers } from '../../system/project-files.ts';
import { stateFolder } from '../../system/state-folder.ts';
import { isRecordOrReport } from './own-outputs.ts';

/** Returns the files that a path or pattern means, which is relative to `root`. */
export function listFiles(pattern: string, root: string): readonly string[] {
  const path = resolve(root, pattern);
  if (existsSync(path)) return listBelow(path, []);
  // Unlike a shell and this library, `fs.globSync` matches nothing in a linked folder that a wildcard stands for.
  return globSync(pattern, { cwd: root, ignore: `**/${stateFolder}/**` }).flatMap((found) =>
    listBelow(resolve(root, found), []),
  );
}

/** A misspelled input would make every verdict last forever. `key` is its place in the config. */
export function listDeclared(patterns: readonly string[], root: string, key: string) {
  return patterns.flatMap((pattern) => {
    const found = listFiles(pattern, root);
    if (found.length > 0) return found;
    throw new UserError(
      `No file matches \`${pattern}\` of \`${key}\` in the config`,
      `paths are relative to \`${root}\``,
    );
  });
}

/** Returns the files below `_fixtures` and `_scenarios` in `folder`, and those that a lab's file there refers to. */
export function listTestFiles(folder: string): readonly string[] {
  const own = ['_fixtures', '_scenarios'].flatMap((name) => listBelow(join(folder, name), []));
  const referred = own
    .filter((file) => /\.ya?ml$/.test(file))
    .flatMap((file) => listOuterPaths(file).flatMap((path) => listFiles(path, dirname(file))));
  return [...own, ...referred];
}

/** A path that leads out of a YAML file's folder, such as `../../deploy/db.conf` or `"../my files"`. */
const outerPath =
  /"(\.\.(?:\/[^"\n]*)?)"|'(\.\.(?:\/[^'\n]*)?)'|[\s[,](\.\.(?:\/[^\n,\]}#]*)?)(?![^\s,\]}])/g;

function listOuterPaths(file: string): readonly string[] {
  const found = readFileSync(file, 'utf8').matchAll(outerPath);
  return [...found].map(([, double, single, plain = '']) => double ?? single ?? plain.trim());
}

/** Follows links. `above` has the real paths of the folders on the way here, to end a circle of links. */
function listBelow(path: string, above: readonly string[]): readonly string[] {
  const found = existsSync(path) ? statSync(path) : undefined;
  if (found?.isFile()) return [path];
  if (!found?.isDirectory()) return [];
  const real = realpathSync(path);
  if (above.includes(real)) return [];
  return readdirSync(path, { withFileTypes: true })
    .filter(({ name }) => !toolLeftovers.has(name))
    .flatMap((entry) => {
      const below = `${path}/${entry.name}`;
      return entry.isFile() ? below : listBelow(below, [...above, real]);
    });
}

/** Every run waits for the digests, so a larger file counts by its size and time, which differ in another checkout. */
const bytesRead = 64 * 1024 * 1024;

/** Reads a file again only after it has been written. */
export class FileDigests {
  readonly #root: string;
  readonly #known = new Map<string, { readonly version: string; readonly digest: string }>();

  constructor(root: string) {
    this.#root = root;
  }

  /** Of the names, contents and execute permissions. Runbooks, fixtures and scenarios count by their steps instead. */
  digest(files: readonly string[]): string {
    const digests = [...new Set(files)].toSorted().map((file) => this.#digestOne(file));
    return createHash('sha256').update(digests.join('')).digest('hex').slice(0, 16);
  }

  #digestOne(file: string): string {
    const found = existsSync(file) ? statSync(file) : undefined;
    // Git also lists deleted files, and links that lead nowhere.
    if (!found?.isFile()) return '';
    const version = `${found.size} ${found.mtimeMs} ${found.ctimeMs}`;
    const known = this.#known.get(file);
    if (known?.version === version) return known.digest;
    const content = found.size > bytesRead ? Buffer.from(version) : readFileSync(file);
    const digest = this.#digestContent(file, found, content);
    this.#known.set(file, { version, digest });
    return digest;
  }

  #digestContent(file: string, { mode }: Stats, content: Buffer): string {
    if (isTestedPage(file, content) || isRecordOrReport(content)) return '';
    const facts = JSON.stringify([relative(this.#root, file), (mode & 0o100) !== 0]);
    return createHash('sha256').update(facts).update(content).digest('hex');
  }
}

export function isMarkdown(file: string): boolean {
  return /\.(?:mdx?|markdown)$/i.test(file);
}

function isTestedPage(file: string, content: Buffer): boolean {
  if (!isMarkdown(file)) return false;
  const [frontMatter = ''] = /^\uFEFF?---\r?\n.*?\n---/s.exec(`${content}`) ?? [];
  return /^(?:runbook|fixture|scenario):/m.test(frontMatter);
}
