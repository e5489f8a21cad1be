// Finds the fixture of a runbook: the nearest `_fixtures/NAME.md` in the runbook's folder or its parents.
import { dirname, join } from 'node:path';
import { foldersUpwards } from './resolve-link.ts';

/** Resolves to undefined if the file does not exist. Throws on other errors. */
export type ReadFile = (path: string) => Promise<Uint8Array | undefined>;

export type ResolvedFixture =
  | { readonly path: string; readonly text: Uint8Array }
  /** Not found; `tried` contains all checked paths, nearest first. */
  | { readonly tried: readonly string[] };

/** `file` is absolute; the search ends at the root folder. */
export async function resolveFixture(
  file: string,
  name: string,
  readFile: ReadFile,
): Promise<ResolvedFixture> {
  const tried: string[] = [];
  for (const folder of foldersUpwards(dirname(file))) {
    const path = join(folder, '_fixtures', `${name}.md`);
    const text = await readFile(path);
    if (text !== undefined) return { path, text };
    tried.push(path);
  }
  return { tried };
}
