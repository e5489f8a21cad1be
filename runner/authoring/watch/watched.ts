// Determines the watched pages, their dependencies, and the folders that contain them.
import { existsSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { isUserError } from '../../errors.ts';
import type { Runbook } from '../../model/runbook.ts';
import { type Library, outgoingLinks } from '../../plan/library.ts';
import { resolveFixture } from '../../plan/resolve-fixture.ts';
import { foldersUpwards, linkCandidates } from '../../plan/resolve-link.ts';
import { configFileNames } from '../../project/config/config.ts';
import { collectFiles, collectFolders, type PageFile } from '../../project/pages/collect-files.ts';
import { scenarioFolder } from '../../project/pages/load-scenarios.ts';
import type { OpenedPages } from '../../project/pages/open-pages.ts';

/** By absolute path of a file, the pages and scenarios that depend on it. */
export type Dependents = ReadonlyMap<string, ReadonlySet<string> | 'all'>;

/** Arguments without a match are ignored, because a file may briefly be missing while it is saved. */
export function findPages(paths: readonly string[], cwd: string): readonly PageFile[] {
  const pages = paths.flatMap((path) => {
    try {
      return collectFiles([path], cwd);
    } catch (error) {
      if (isUserError(error)) return [];
      throw error;
    }
  });
  return [...new Map(pages.map((page) => [page.absolute, page])).values()];
}

/** Absolute paths of all possible config files, including missing ones. */
export function configFiles(
  given: string | undefined,
  found: string | undefined,
  cwd: string,
): readonly string[] {
  if (given !== undefined) return [resolve(cwd, given)];
  const here = configFileNames.map((name) => join(cwd, name));
  return found === undefined ? here : [...new Set([found, ...here])];
}

/** Every folder that may have scenarios of the pages, including missing ones. */
function scenarioFolders(pages: readonly PageFile[]): readonly string[] {
  const above = new Set(pages.flatMap(({ absolute }) => [...foldersUpwards(dirname(absolute))]));
  return [...above].map((folder) => join(folder, scenarioFolder));
}

export function findScenarios(pages: readonly PageFile[], cwd: string): readonly PageFile[] {
  return findPages(scenarioFolders(pages).filter(existsSync), cwd).map(({ absolute }) => ({
    absolute,
    path: relative(cwd, absolute),
  }));
}

/** Includes the places where a closer fixture, or a page that a link means, could be added. */
export async function findDependents(
  { pages }: OpenedPages,
  configs: readonly string[],
  cwd: string,
): Promise<Dependents> {
  const dependents = new Map<string, Set<string>>();
  const linked = new Map<Library, ReadonlySet<string>>();
  const note = (path: string, { file }: Runbook): void =>
    void dependents.set(path, (dependents.get(path) ?? new Set<string>()).add(file));
  for (const { runbook: page, library, scenarios = [] } of pages) {
    if (library && !linked.has(library)) linked.set(library, listLinkedPaths(library, cwd));
    for (const path of (library && linked.get(library)) ?? []) note(path, page);
    for (const own of [page, ...scenarios.map(({ scenario }) => scenario)]) {
      note(resolve(cwd, own.file), own);
      const name = (own.runbook ?? own.scenario)?.fixture;
      if (name === undefined) continue;
      await resolveFixture(resolve(cwd, own.file), name, async (path) => {
        note(path, own);
        return existsSync(path) ? new Uint8Array() : undefined;
      });
    }
  }
  return new Map<string, ReadonlySet<string> | 'all'>([
    ...dependents,
    ...configs.map((file) => [file, 'all'] as const),
  ]);
}

function listLinkedPaths({ pages }: Library, cwd: string): ReadonlySet<string> {
  const paths = [...pages.values()].flatMap((from) =>
    outgoingLinks(from).flatMap((link) => linkCandidates(resolve(cwd, from.file), link)),
  );
  return new Set(paths.filter((path) => path.startsWith(`${cwd}${sep}`) || existsSync(path)));
}

/** All folders in which a relevant file can change. */
export function foldersToWatch(
  paths: readonly string[],
  files: Iterable<string>,
  cwd: string,
): ReadonlySet<string> {
  const folders = new Set(collectFolders(paths, cwd));
  for (const file of files) folders.add(nearestFolder(dirname(file)));
  for (const folder of scenarioFolders(findPages(paths, cwd))) {
    if (existsSync(folder)) for (const each of collectFolders([folder], cwd)) folders.add(each);
    else if (folder.startsWith(`${cwd}${sep}`)) folders.add(dirname(folder));
  }
  return folders;
}

/** The creation of a folder is visible in its parent. */
function nearestFolder(path: string): string {
  for (let folder = path; ; folder = dirname(folder))
    if (existsSync(folder) || dirname(folder) === folder) return folder;
}
