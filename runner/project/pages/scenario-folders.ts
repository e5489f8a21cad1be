// Tells whether a page belongs to a project with scenarios.

import { type Dirent, existsSync, readdirSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { foldersUpwards } from '../../plan/resolve-link.ts';
import { readPageBytes } from '../../site/page-bytes.ts';
import { isOutside } from '../../system/repository.ts';
import { configFileNames } from '../config/config.ts';
import { collectFiles, isLeftOut } from './collect-files.ts';

export const scenarioFolder = '_scenarios';

/** A config may be at the root of a huge repository. The folders nearest to it are searched first. */
const mostFolders = 2_000;

export class ScenarioFolders {
  readonly #roots: readonly string[];
  readonly #known = new Map<string, boolean>();
  #isInProject: boolean | undefined;

  /** `roots`: absolute paths of the folders with the project's pages. */
  constructor(roots: readonly string[] = []) {
    this.#roots = roots;
  }

  /** Whether there is a scenario beside or above the page, or elsewhere in its project. `page` is absolute. */
  surround(page: string): boolean {
    if (this.#searchUpwards(dirname(page))) return true;
    if (this.#roots.every((root) => isOutside(relative(root, page)))) return false;
    this.#isInProject ??= this.#roots.some(
      (root) => this.#searchUpwards(root) || this.#searchDownwards(root),
    );
    return this.#isInProject;
  }

  #searchUpwards(start: string): boolean {
    return [...foldersUpwards(start)].some((folder) => this.#hasScenario(folder));
  }

  #searchDownwards(root: string): boolean {
    const queue = [root];
    for (const folder of queue) {
      const entries = listEntries(folder);
      if (folder !== root && entries.some(({ name }) => configFileNames.includes(name))) continue;
      if (this.#hasScenario(folder)) return true;
      for (const entry of entries)
        if (entry.isDirectory() && !isLeftOut(entry.name) && queue.length < mostFolders)
          queue.push(join(folder, entry.name));
    }
    return false;
  }

  #hasScenario(parent: string): boolean {
    const folder = join(parent, scenarioFolder);
    const found =
      this.#known.get(folder) ??
      (existsSync(folder) &&
        collectFiles([folder], parent).some(({ absolute }) =>
          /^\uFEFF?---\s.*^["']?scenario["']?\s*:|^#+ (?:Cause|Outcome)\s*$/ms.test(
            readPageBytes(absolute).toString(),
          ),
        ));
    this.#known.set(folder, found);
    return found;
  }
}

/** None for the folder of another user, such as the data of a database. */
function listEntries(folder: string): readonly Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true });
  } catch {
    return [];
  }
}
