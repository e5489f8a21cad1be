// Where the working directory is in its repository.
import { existsSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import type { Io } from './io.ts';

/** The nearest folder with `.git`; undefined outside a repository. */
export function findRepository(cwd: string): string | undefined {
  for (let folder = cwd; ; folder = dirname(folder)) {
    if (existsSync(join(folder, '.git'))) return folder;
    if (dirname(folder) === folder) return undefined;
  }
}

/** Where the paths in annotations begin: the workspace of a GitHub job, the repository, or the working directory. */
export function annotationRoot({ cwd, env }: Pick<Io, 'cwd' | 'env'>): string {
  const workspace = env['GITHUB_WORKSPACE'];
  if (workspace && !isOutside(relative(workspace, cwd))) return workspace;
  return findRepository(cwd) ?? cwd;
}

export function isOutside(relativePath: string): boolean {
  return relativePath === '..' || relativePath.startsWith('../');
}
