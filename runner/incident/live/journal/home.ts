// Says where the journals of a project are, whichever of its folders a run begins in.
import { accessSync, constants, existsSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, resolve } from 'node:path';
import type { OpenedPages } from '../../../project/pages/open-pages.ts';
import type { Io } from '../../../system/io.ts';
import { findRepository } from '../../../system/repository.ts';
import { stateFolder } from '../../../system/state-folder.ts';
import type { Entry, Start } from '../../log/entries.ts';

export const journalFolder = join(stateFolder, 'journal');

/** In memory, the paths of a journal lead from `cwd`. In its file, they lead from the folder that has `.runbook`. */
export interface JournalHome {
  readonly cwd: string;
  /** The folder of the config, or else that of the repository. */
  readonly root: string;
}

export function findJournalHome({
  opened: { settings },
  io: { cwd },
}: {
  readonly opened: OpenedPages;
  readonly io: Io;
}): JournalHome {
  const root = settings.file === undefined ? (findRepository(cwd) ?? cwd) : settings.folder;
  return { cwd, root };
}

/** Relative to the working directory, which has the journals of earlier releases and of a project that is read-only. */
export function listJournalFolders({ cwd, root }: JournalHome): readonly string[] {
  return [...new Set([relative(cwd, join(root, journalFolder)), journalFolder])];
}

/** Returns the folder for a new journal, relative to the working directory. */
export function chooseJournalFolder({ cwd, root }: JournalHome): string {
  const folder = join(root, journalFolder);
  return mayCreate(folder) ? relative(cwd, folder) : journalFolder;
}

function mayCreate(folder: string): boolean {
  if (!existsSync(folder)) return mayCreate(dirname(folder));
  try {
    accessSync(folder, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

/** Returns the folder from which the paths in this journal's file lead. */
export function findBase(path: string, { cwd, root }: JournalHome): string {
  return dirname(resolve(cwd, path)) === join(root, journalFolder) ? root : cwd;
}

/** Returns the line with paths that lead from `to`, and no longer from `from`. */
export function rebase<Line extends Start | Entry>(line: Line, from: string, to: string): Line {
  if (from === to) return line;
  const move = (path: string) => (isAbsolute(path) ? path : relative(to, resolve(from, path)));
  const linked = 'witness' in line && line.witness?.linked;
  const moved = Object.entries(linked || {}).map(([file, hash]) => [move(file), hash]);
  return {
    ...line,
    ...('file' in line && line.file !== undefined && { file: move(line.file) }),
    ...(linked && { witness: { ...line.witness, linked: Object.fromEntries(moved) } }),
  };
}
