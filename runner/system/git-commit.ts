// Reads the current commit from the `.git` folder. Running `git` would cost a child process per run.
import { readFileSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';

/** Full object name. Undefined outside a repository, before the first commit, or for an unsupported storage format. */
export function findCommit(folder: string): string | undefined {
  const git = findGitFolder(folder);
  if (git === undefined) return undefined;
  const head = read(join(git, 'HEAD'))?.trim();
  if (head === undefined) return undefined;
  const ref = /^ref: (?<name>\S+)$/.exec(head)?.groups?.['name'];
  return objectName(ref === undefined ? head : findRef(git, ref));
}

/** The branches of a linked worktree are stored in the main repository's folder. */
function findRef(git: string, ref: string): string | undefined {
  const shared = read(join(git, 'commondir'))?.trim();
  const folders = shared === undefined ? [git] : [git, resolve(git, shared)];
  for (const folder of folders) {
    const loose = read(join(folder, ref))?.trim();
    if (loose !== undefined) return loose;
    const packed = read(join(folder, 'packed-refs'))
      ?.split('\n')
      .find((line) => line.endsWith(` ${ref}`));
    if (packed !== undefined) return packed.split(' ')[0];
  }
  return undefined;
}

function objectName(text: string | undefined): string | undefined {
  return text !== undefined && /^(?:[0-9a-f]{40}|[0-9a-f]{64})$/.test(text) ? text : undefined;
}

/** In a worktree or submodule `.git` is a file with the path of the folder. */
function findGitFolder(start: string): string | undefined {
  for (let folder = start; ; folder = dirname(folder)) {
    const path = join(folder, '.git');
    const kind = kindOf(path);
    if (kind === 'folder') return path;
    if (kind === 'file') {
      const place = /^gitdir: (?<path>.+)$/m.exec(read(path) ?? '')?.groups?.['path'];
      return place === undefined ? undefined : resolve(folder, place.trim());
    }
    if (dirname(folder) === folder) return undefined;
  }
}

function kindOf(path: string): 'folder' | 'file' | undefined {
  const found = statSync(path, { throwIfNoEntry: false });
  if (found === undefined) return undefined;
  return found.isDirectory() ? 'folder' : 'file';
}

function read(path: string): string | undefined {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return undefined;
  }
}
