// Journal files: one per guided run, with one entry per line. Each entry is synced to disk before the guide continues.

import {
  closeSync,
  fsyncSync,
  ftruncateSync,
  openSync,
  readdirSync,
  readFileSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { HostTrouble, UserError } from '../errors.ts';
import type { JournalEntry, NewEntry } from '../present/journal-entry.ts';
import { isCutOff, readJournal } from '../present/journal-schema.ts';
import { readProgress } from '../present/resume.ts';
import { readInput } from '../system/read-input.ts';
import { createOutputFolder, stateFolder } from '../system/state-folder.ts';
import { giveToCaller } from '../system/sudo-owner.ts';

export class JournalWriter {
  /** As given by the caller, or relative to the working directory. */
  readonly path: string;
  readonly #descriptor: number;
  readonly #entries: JournalEntry[];

  constructor(path: string, descriptor: number, entries: readonly JournalEntry[] = []) {
    this.path = path;
    this.#descriptor = descriptor;
    this.#entries = [...entries];
  }

  /** All of the file, also those of earlier processes. */
  get entries(): readonly JournalEntry[] {
    return this.#entries;
  }

  /** Creates a file that only this user can read. `hint`: what to do if that is not possible. */
  static create(path: string, cwd: string, hint = otherPlace): JournalWriter {
    const absolute = resolve(cwd, path);
    try {
      createOutputFolder(dirname(absolute), 0o700);
    } catch (error) {
      const { message } = new HostTrouble(
        `Cannot make the folder of the journal \`${path}\``,
        error,
      );
      throw new UserError(message, hint);
    }
    const writer = new JournalWriter(path, open(absolute, 'wx', path, hint));
    syncFolder(dirname(absolute));
    return writer;
  }

  /** Appends to an existing file. First removes an incomplete last line, or ends a complete one. */
  static reopen(path: string, cwd: string): JournalWriter {
    const absolute = resolve(cwd, path);
    const descriptor = open(absolute, 'r+', path, aCopy);
    const bytes = readFileSync(absolute);
    const text = bytes.toString();
    const end = isCutOff(text) ? bytes.lastIndexOf('\n') : Buffer.byteLength(text.trimEnd());
    writeSync(descriptor, '\n', end);
    ftruncateSync(descriptor, end + 1);
    closeSync(descriptor);
    return new JournalWriter(
      path,
      open(absolute, 'a', path, aCopy),
      openJournal(path, cwd).entries,
    );
  }

  /** The entry is on disk when this returns. */
  write(entry: NewEntry): void {
    const stamped = { at: new Date().toISOString(), ...entry };
    try {
      writeFileSync(this.#descriptor, `${JSON.stringify(stamped)}\n`);
      fsyncSync(this.#descriptor);
    } catch (error) {
      throw new HostTrouble(
        `Cannot write the journal \`${this.path}\`, so the run ends here`,
        error,
      );
    }
    this.#entries.push(stamped);
  }

  close(): void {
    closeSync(this.#descriptor);
  }
}

const otherPlace = 'use `--journal FILE` to write it in another place';
const aCopy = 'copy it to a place where you can write, and name the copy with `--journal FILE`';
const journalFolder = join(stateFolder, 'journal');

/** `.runbook/journal/20260105T031205Z-replace-a-disk.jsonl`, relative to the working directory. */
export function newJournalPath(page: string, cwd: string): string {
  const time = new Date().toISOString().replaceAll(/[-:]|\.\d+/g, '');
  const taken = new Set(fileNames(cwd));
  for (let count = 1; ; count += 1) {
    const name = `${time}-${slugOf(page)}${count === 1 ? '' : `-${count}`}.jsonl`;
    if (!taken.has(name)) return join(journalFolder, name);
  }
}

export interface StoredJournal {
  /** As given by the caller, or relative to the working directory. */
  readonly path: string;
  readonly entries: readonly JournalEntry[];
  /** Its last line is incomplete, and was left out. */
  readonly isCutOff?: boolean;
}

/** The journals of this page, newest first. Ignores files that are not journals. */
export function journalsOf(page: string, cwd: string): readonly StoredJournal[] {
  return fileNames(cwd)
    .filter((name) => name.includes(`-${slugOf(page)}`))
    .flatMap((name) => {
      const path = join(journalFolder, name);
      const text = readIfPossible(join(cwd, path));
      const read = readJournal(text);
      if (read.kind === 'damaged') return [];
      const [started] = read.entries;
      const isOfPage =
        started?.kind === 'started' && resolve(cwd, started.page) === resolve(cwd, page);
      return isOfPage ? [{ path, entries: read.entries, isCutOff: isCutOff(text) }] : [];
    })
    .toSorted((one, other) => startOf(other) - startOf(one));
}

export function describeCutOff(path: string): string {
  return `The last line of \`${path}\` is incomplete, and is left out. The run was probably killed while it wrote that line.`;
}

function startOf({ entries }: StoredJournal): number {
  return Date.parse(entries[0]?.at ?? '');
}

/** Milliseconds for which a run counts as part of the same incident. */
const recentMs = 24 * 60 * 60_000;

/** The other real runs of this page on the same target that are recent or unfinished, newest first. */
export function otherRunsOf(page: string, own: JournalWriter, cwd: string): StoredJournal[] {
  const [mine] = own.entries;
  if (mine?.kind !== 'started' || mine.practice) return [];
  return journalsOf(page, cwd).filter(({ path, entries }) => {
    const { started, isComplete } = readProgress(entries);
    if (resolve(cwd, path) === resolve(cwd, own.path) || started.practice) return false;
    const isRecent = Date.now() - Date.parse(entries.at(-1)?.at ?? '') < recentMs;
    return isSamePlace(started.target, mine.target) && (isRecent || !isComplete);
  });
}

/** `guide` and `mcp` have different names for the local shell. */
export function isSamePlace(one: string, other: string): boolean {
  return one === other || [one, other].every((name) => name === 'local' || name === 'local shell');
}

/** Empty for a file of another user, or a folder. */
function readIfPossible(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}

export function openJournal(path: string, cwd: string): StoredJournal {
  let text: string;
  try {
    text = readInput(path, cwd).toString();
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw new UserError(`The journal \`${path}\` could not be read (${code})`);
  }
  const read = readJournal(text);
  if (read.kind === 'journal') return { path, entries: read.entries, isCutOff: isCutOff(text) };
  throw new UserError(
    `Unexpected line ${read.line} of \`${path}\`, expected an entry of a journal: ${read.reason}`,
  );
}

function fileNames(cwd: string): readonly string[] {
  try {
    return readdirSync(join(cwd, journalFolder)).filter((name) => name.endsWith('.jsonl'));
  } catch {
    return [];
  }
}

function slugOf(page: string): string {
  return basename(page, '.md').replaceAll(/[^\w.-]+/g, '-');
}

function open(absolute: string, flags: string, path: string, hint: string): number {
  try {
    const descriptor = openSync(absolute, flags, 0o600);
    if (flags.includes('x')) giveToCaller(absolute);
    return descriptor;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    const wanted =
      code === 'EEXIST'
        ? 'expected a new file: to continue an existing journal, add `--resume`'
        : `expected to write it (${code})`;
    throw new UserError(
      `Unexpected path \`${path}\` of the journal, ${wanted}`,
      code === 'EEXIST' ? undefined : hint,
    );
  }
}

/** Syncs the folder, so that the new file name is on disk too. */
function syncFolder(folder: string): void {
  const descriptor = openSync(folder, 'r');
  fsyncSync(descriptor);
  closeSync(descriptor);
}
