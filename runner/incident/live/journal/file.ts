// Journal files: one for each live run, with one entry on each line. Each is on the disk before the run goes on.

import {
  closeSync,
  fstatSync,
  fsyncSync,
  ftruncateSync,
  openSync,
  readdirSync,
  readFileSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { HostTrouble, UserError } from '../../../errors.ts';
import { readInput } from '../../../system/read-input.ts';
import { createOutputFolder, stateFolder } from '../../../system/state-folder.ts';
import { giveToCaller } from '../../../system/sudo-owner.ts';
import type { Entry, Start } from '../../log/entries.ts';
import {
  DamagedJournal,
  isCutOff,
  type Journal,
  parseJournal,
  splitJournal,
} from '../../log/journal.ts';
import { readProgress } from './progress.ts';
import { RepeatedValues } from './repeated-values.ts';
import { upgradeJournal } from './upgrade.ts';

/** An entry gets its time when it is written, unless it has one. */
type NewEntry<Each = Entry> = Each extends Entry ? Omit<Each, 'at'> & { at?: string } : never;

export class JournalWriter implements Journal {
  /** As given by the caller, or relative to the working directory. */
  readonly path: string;
  readonly start: Start;
  /** All entries of the file, also those of earlier processes. */
  readonly entries: Entry[];
  readonly #descriptor: number;
  readonly #repeated = new RepeatedValues();

  private constructor({ path, start, entries }: StoredJournal, descriptor: number) {
    this.path = path;
    this.start = start;
    this.entries = [...entries];
    this.#descriptor = descriptor;
  }

  /** Creates a file that only this user can read. `hint` says what to do if that is not possible. */
  static create(path: string, cwd: string, start: Start, hint = otherPlace): JournalWriter {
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
    const writer = new JournalWriter(
      { path, start, entries: [] },
      open(absolute, 'ax', path, hint),
    );
    writer.#append(start);
    syncFolder(dirname(absolute));
    return writer;
  }

  /** Appends to an existing file. First removes an incomplete last line, or ends a complete one. */
  static reopen(journal: StoredJournal, cwd: string): JournalWriter {
    const { path } = journal;
    const absolute = resolve(cwd, path);
    const descriptor = open(absolute, 'r+', path, aCopy);
    const bytes = readFileSync(absolute);
    const text = bytes.toString();
    const end = isCutOff(text) ? bytes.lastIndexOf('\n') : Buffer.byteLength(text.trimEnd());
    writeSync(descriptor, '\n', end);
    ftruncateSync(descriptor, end + 1);
    closeSync(descriptor);
    return new JournalWriter(journal, open(absolute, 'a', path, aCopy));
  }

  /** The entry is on the disk when this returns. */
  write(entry: NewEntry): void {
    const stamped = { at: new Date().toISOString(), ...entry };
    this.#append(this.#repeated.omit(stamped));
    this.#repeated.note(stamped);
    this.entries.push(stamped);
  }

  #append(line: Start | Entry): void {
    const { size } = fstatSync(this.#descriptor);
    try {
      writeFileSync(this.#descriptor, `${JSON.stringify(line)}\n`);
      fsyncSync(this.#descriptor);
    } catch (error) {
      // A later entry must not follow half a line.
      if (fstatSync(this.#descriptor).size > size) ftruncateSync(this.#descriptor, size);
      throw new HostTrouble(
        `Cannot write the journal \`${this.path}\`, so the run ends here`,
        error,
      );
    }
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

export interface StoredJournal extends Journal {
  /** As given by the caller, or relative to the working directory. */
  readonly path: string;
  /** Its last line is incomplete, and was left out. */
  readonly isCutOff?: boolean;
}

/** The journals of this page, newest first. Ignores files that are not journals. */
export function journalsOf(page: string, cwd: string): readonly StoredJournal[] {
  return listJournals(cwd, `-${slugOf(page)}`).filter(
    ({ start }) => resolve(cwd, start.file) === resolve(cwd, page),
  );
}

/** The journals whose file names contain `part`, newest first. */
export function listJournals(cwd: string, part = ''): readonly StoredJournal[] {
  return fileNames(cwd)
    .filter((name) => name.includes(part))
    .flatMap((name) => readIfPossible(join(journalFolder, name), cwd) ?? [])
    .toSorted((one, other) => startOf(other) - startOf(one));
}

/**
 * Throws if a journal of this page cannot be read, unless one that began later has been `chosen`. Otherwise an undo would
 * take an older run for the last one, or say that there is none.
 */
export function refuseUnreadable(page: string, cwd: string, chosen?: StoredJournal): void {
  const ofPage = new RegExp(`^\\w+-${RegExp.escape(slugOf(page))}(?:-\\d+)?\\.jsonl$`);
  const since = basename(chosen?.path ?? '').split('-')[0] ?? '';
  try {
    const names = readdirSync(join(cwd, journalFolder)).filter((name) => ofPage.test(name));
    for (const path of names
      .filter((name) => name > since)
      .map((name) => join(journalFolder, name))) {
      // A run that was killed before its first line has done nothing.
      const text = readJournalFile(path, cwd);
      if (text !== '') parseJournalFile(path, text);
    }
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT') return;
    if (code === undefined && !(error instanceof UserError)) throw error;
    throw new UserError(
      code ? `The folder \`${journalFolder}\` could not be read (${code})` : message,
      'it may have the last run: use the account that has written it, or name a journal with `--journal FILE`',
    );
  }
}

export function describeCutOff(path: string): string {
  return `The last line of \`${path}\` is incomplete, and is left out. The run was probably killed while it wrote that line.`;
}

function startOf({ start }: StoredJournal): number {
  return Date.parse(start.at);
}

/** Milliseconds for which a run counts as part of the same incident. */
const recentMs = 24 * 60 * 60_000;

/** The other real runs of this page on the same target that are recent or unfinished, newest first. */
export function otherRunsOf(page: string, own: JournalWriter, cwd: string): StoredJournal[] {
  if (own.start.practice) return [];
  return journalsOf(page, cwd).filter((other) => {
    const { path, start, entries } = other;
    if (resolve(cwd, path) === resolve(cwd, own.path) || start.practice) return false;
    const isRecent = Date.now() - Date.parse((entries.at(-1) ?? start).at) < recentMs;
    const isOpen = !readProgress(other).isComplete;
    return isSamePlace(start.target, own.start.target) && (isRecent || isOpen);
  });
}

/** `guide` and `mcp` have different names for the local shell. */
export function isSamePlace(one: string, other: string): boolean {
  return one === other || [one, other].every((name) => name === 'local' || name === 'local shell');
}

/** Returns undefined for a file of another user, a folder, or a file that is no journal. */
function readIfPossible(path: string, cwd: string): StoredJournal | undefined {
  try {
    return openJournal(path, cwd);
  } catch (error) {
    if (error instanceof UserError) return undefined;
    throw error;
  }
}

export function openJournal(path: string, cwd: string): StoredJournal {
  return parseJournalFile(path, readJournalFile(path, cwd));
}

export function readJournalFile(path: string, cwd: string): string {
  try {
    return readInput(path, cwd).toString();
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw new UserError(`The journal \`${path}\` could not be read (${code})`);
  }
}

function parseJournalFile(path: string, text: string): StoredJournal {
  try {
    const { start, entries: stored } = parseJournal(upgradeJournal(splitJournal(text)));
    const repeated = new RepeatedValues();
    const entries = stored.map((entry) => repeated.restore(entry));
    return { path, start, entries, isCutOff: isCutOff(text) };
  } catch (error) {
    if (!(error instanceof DamagedJournal)) throw error;
    throw new UserError(
      `Unexpected line ${error.line} of \`${path}\`, expected an entry of a journal: ${error.message}`,
    );
  }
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
export function syncFolder(folder: string): void {
  const descriptor = openSync(folder, 'r');
  fsyncSync(descriptor);
  closeSync(descriptor);
}
