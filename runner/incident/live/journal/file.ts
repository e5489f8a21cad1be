// Journal files: one for each live run, with one entry on each line. Each is on the disk before the run goes on.

import {
  closeSync,
  fstatSync,
  fsyncSync,
  ftruncateSync,
  openSync,
  readFileSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { dirname, resolve } from 'node:path';
import { HostTrouble, UserError } from '../../../errors.ts';
import { readInput } from '../../../system/read-input.ts';
import { createOutputFolder } from '../../../system/state-folder.ts';
import { giveToCaller } from '../../../system/sudo-owner.ts';
import type { Entry, Start } from '../../log/entries.ts';
import {
  DamagedJournal,
  isCutOff,
  type Journal,
  parseJournal,
  splitJournal,
} from '../../log/journal.ts';
import { findBase, type JournalHome, rebase } from './home.ts';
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
  readonly #home: JournalHome;
  readonly #repeated = new RepeatedValues();

  private constructor(
    { path, start, entries }: StoredJournal,
    descriptor: number,
    home: JournalHome,
  ) {
    this.#home = home;
    this.path = path;
    this.start = start;
    this.entries = [...entries];
    this.#descriptor = descriptor;
  }

  /** Creates a file that only this user can read. `hint` says what to do if that is not possible. */
  static create(path: string, home: JournalHome, start: Start, hint = otherPlace): JournalWriter {
    const absolute = resolve(home.cwd, path);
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
      home,
    );
    writer.#append(start);
    syncFolder(dirname(absolute));
    return writer;
  }

  /** Appends to an existing file. First removes an incomplete last line, or ends a complete one. */
  static reopen(journal: StoredJournal, home: JournalHome): JournalWriter {
    const { path } = journal;
    const absolute = resolve(home.cwd, path);
    const descriptor = open(absolute, 'r+', path, aCopy);
    const bytes = readFileSync(absolute);
    const text = bytes.toString();
    const end = isCutOff(text) ? bytes.lastIndexOf('\n') : Buffer.byteLength(text.trimEnd());
    writeSync(descriptor, '\n', end);
    ftruncateSync(descriptor, end + 1);
    closeSync(descriptor);
    return new JournalWriter(journal, open(absolute, 'a', path, aCopy), home);
  }

  /** The entry is on the disk when this returns. */
  write(entry: NewEntry): void {
    const stamped = { at: new Date().toISOString(), ...entry };
    this.#append(this.#repeated.omit(stamped));
    this.#repeated.note(stamped);
    this.entries.push(stamped);
  }

  #append(line: Start | Entry): void {
    const stored = rebase(line, this.#home.cwd, findBase(this.path, this.#home));
    const { size } = fstatSync(this.#descriptor);
    try {
      writeFileSync(this.#descriptor, `${JSON.stringify(stored)}\n`);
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

export interface StoredJournal extends Journal {
  /** As given by the caller, or relative to the working directory. */
  readonly path: string;
  /** Its last line is incomplete, and was left out. */
  readonly isCutOff?: boolean;
}

export function describeCutOff(path: string): string {
  return `The last line of \`${path}\` is incomplete, and is left out. The run was probably killed while it wrote that line.`;
}

export function openJournal(path: string, cwd: string): StoredJournal {
  return parseJournalFile(path, readJournalFile(path, cwd));
}

/** Its paths lead from the working directory, also if its run has begun in another folder of the project. */
export function openProjectJournal(path: string, home: JournalHome): StoredJournal {
  const { start, entries, ...stored } = openJournal(path, home.cwd);
  const base = findBase(path, home);
  return {
    ...stored,
    start: rebase(start, base, home.cwd),
    entries: entries.map((entry) => rebase(entry, base, home.cwd)),
  };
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
