// Finds the journal to resume, and checks that it can be resumed.

import { existsSync } from 'node:fs';
import { hostname } from 'node:os';
import { basename, resolve } from 'node:path';
import { UserError } from '../../../errors.ts';
import { hasMask } from '../../../mask/secrets.ts';
import type { Runbook } from '../../../model/runbook.ts';
import { readProcess } from '../../../shell/process-table.ts';
import { type Journal, relocateEntries } from '../../log/journal.ts';
import type { PageLibrary } from '../../log/library.ts';
import { listUndoneSteps, splitUndoRuns } from './changes.ts';
import { openProjectJournal, type StoredJournal } from './file.ts';
import { findBase, type JournalHome } from './home.ts';
import { compareJournals, isSameTarget, journalsOf, refuseUnreadable } from './list.ts';
import { type JournalProgress, readProgress } from './progress.ts';
import { dropReusedNames } from './renamed-parameters.ts';
import { readSavedShell, type SavedShell } from './replay.ts';
import { listStepEntries } from './step-entries.ts';
import { hasRun } from './step-history.ts';

export interface Found extends StoredJournal {
  readonly progress: JournalProgress;
  readonly shell: SavedShell;
  /** A new run of Rollback starts from this journal: it takes the variables, and writes a journal of its own. */
  readonly isUndone: boolean;
  /** A journal in which steps of Rollback have run since this one was last written. */
  readonly rolledBackIn?: string;
  /** The folder in which its steps began, if that is another one of this project than the working directory. */
  readonly firstFolder?: string | undefined;
  /** For an undo or a rollback: what has happened since the run, each as a phrase. */
  readonly since?: readonly string[];
  /** The times at which others have gone on with the run, if a person has chosen to do without what they did. */
  readonly despite?: readonly string[] | undefined;
}

export interface Wanted {
  /** From `--journal`. */
  readonly named: string | undefined;
  readonly isRollback: boolean;
  readonly place: string;
  /** The page, and those that its rows lead to. */
  readonly pages: PageLibrary;
  /** The parameters that the caller has given. */
  readonly values: Readonly<Record<string, string>>;
}

/** The named file, or the newest incomplete journal of this page. For Rollback, a complete main path will do too. */
export function findJournal(runbook: Runbook, wanted: Wanted, home: JournalHome): Found {
  const { named, isRollback } = wanted;
  const opened =
    named === undefined ? newestOpen(runbook, wanted, home) : openProjectJournal(named, home);
  const stored = relocate(opened, runbook, wanted);
  const { path, start } = stored;
  const { forward, undoing } = splitUndoRuns(stored);
  if (!isRollback && listStepEntries(undoing).some(({ undoes }) => undoes !== undefined))
    throw new UserError(
      `Changes of \`${path}\` have been undone, so it cannot be resumed`,
      '`--undo` undoes the rest, and then the page can start over',
    );
  const progress = readProgress(forward);
  const isOfRollback = start.rollback === true;
  if (isOfRollback && !isRollback)
    throw new UserError(
      `The journal \`${path}\` is of a rollback`,
      'add `--rollback` to resume it',
    );
  const isUndone = isRollback && !isOfRollback;
  if (progress.isComplete && !progress.hasStoppedEarly && !isUndone) {
    throw new UserError(
      `The journal \`${path}\` is complete, so there is nothing to resume`,
      `\`runbook journal ${path}\` prints it`,
    );
  }
  if (start.practice) {
    throw new UserError(
      `The journal \`${path}\` is from a practice run, which cannot be resumed: its fixture was removed`,
    );
  }
  refuseIfWritten(stored);
  const rolledBackIn = isRollback ? undefined : rollbackSince(stored, runbook, home);
  const since = isUndone ? describeUndone(stored) : [];
  const shell = readShell(forward, runbook, wanted);
  const firstFolder = findFirstFolder(stored, home);
  const found = { ...stored, progress, shell, isUndone, since, firstFolder };
  return { ...found, ...(rolledBackIn && { rolledBackIn }) };
}

/** Commands may have relative paths, so a run goes on in the folder in which it began. */
function findFirstFolder({ path, start }: StoredJournal, home: JournalHome): string | undefined {
  const base = start.folder === undefined ? findBase(path, home) : home.root;
  const folder = resolve(base, start.folder ?? '.');
  return folder !== home.cwd && existsSync(folder) ? folder : undefined;
}

/** Its writer may have had another working directory. */
function relocate(stored: StoredJournal, { file }: Runbook, { pages }: Wanted): StoredJournal {
  const { path, start } = stored;
  if (basename(start.file) !== basename(file))
    throw new UserError(`The journal \`${path}\` is of \`${start.file}\`, not of \`${file}\``);
  const first = { from: start.file, to: file };
  const entries = relocateEntries(stored.entries, [...pages.pages.keys()], first);
  return { ...stored, start: { ...start, file }, entries };
}

/** For a rollback without a journal: the newest real run of the page on this target. */
export function findLastRun(
  { file }: Runbook,
  wanted: Wanted,
  home: JournalHome,
): StoredJournal | undefined {
  return journalsOf(file, home).find((journal) => {
    const { practice, rollback, target } = journal.start;
    const isSameWork =
      isSameTarget(target, wanted.place) && listOtherValues(journal, wanted.values).length === 0;
    return !practice && !rollback && isSameWork && hasRun(journal);
  });
}

/** The named file, or the newest journal of this page in which a step may have changed something. */
export function findJournalToUndo(runbook: Runbook, wanted: Wanted, home: JournalHome): Found {
  const { named } = wanted;
  const changed = journalsOf(runbook.file, home).filter(
    (journal) => !journal.start.practice && listStepEntries(journal).some(({ change }) => change),
  );
  const opened =
    named === undefined ? chooseJournal(changed, wanted) : openProjectJournal(named, home);
  if (named === undefined) refuseUnreadable(runbook.file, home, opened);
  if (opened === undefined)
    throw new UserError(
      `No journal of \`${runbook.file}\` has a change to undo`,
      'use `--journal FILE` for a journal in another folder',
    );
  const stored = relocate(opened, runbook, wanted);
  if (stored.start.practice)
    throw new UserError(
      `The journal \`${stored.path}\` is not of a real run of \`${runbook.file}\``,
    );
  refuseIfWritten(stored);
  const { forward } = splitUndoRuns(stored);
  const shell = readShell(forward, runbook, wanted);
  const rolledBackIn = rollbackSince(stored, runbook, home);
  return {
    ...stored,
    progress: readProgress(forward),
    shell,
    isUndone: false,
    firstFolder: findFirstFolder(stored, home),
    since: describeLaterRun(stored, shell, changed),
    ...(rolledBackIn && { rolledBackIn }),
  };
}

/** The newest one of this target with the caller's values, or else of this target, or else of any. */
function chooseJournal(
  journals: readonly StoredJournal[],
  { place, values }: Pick<Wanted, 'place' | 'values'>,
): StoredJournal | undefined {
  const here = journals.filter(({ start }) => isSameTarget(start.target, place));
  const fitting = here.find((journal) => listOtherValues(journal, values).length === 0);
  return fitting ?? here[0] ?? journals[0];
}

/** The names of those parameters that the run of the journal had, but never with these values. */
export function listOtherValues({ entries }: Journal, values: Wanted['values']): readonly string[] {
  const set = entries.filter((entry) => entry.kind === 'value');
  return Object.keys(values).filter((name) => {
    const had = set.filter((entry) => entry.name === name);
    const isKnown = had.some(({ value }) => !hasMask(value));
    return isKnown && had.every(({ value }) => value !== values[name]);
  });
}

/** For a rollback that would take the same changes back a second time. */
export function describeUndone(journal: Journal): readonly string[] {
  const steps = listUndoneSteps(journal).map((name) => `\`${name}\``);
  if (steps.length === 0) return [];
  return [
    `the changes of ${steps.join(', ')} are already undone, so Rollback may take back too much`,
  ];
}

/** An undo puts back what was there before its own change, and so also takes back what a later run has done. */
function describeLaterRun(
  stored: StoredJournal,
  { variables }: SavedShell,
  changed: readonly StoredJournal[],
): readonly string[] {
  const later = changed.find((other) => {
    const isSameWork =
      isSameTarget(other.start.target, stored.start.target) &&
      listOtherValues(other, variables).length === 0;
    const isOpen = !other.start.rollback && listUndoneSteps(other).length === 0;
    return compareJournals(other, stored) > 0 && isSameWork && isOpen;
  });
  return later ? [`a later run has made changes with the same values, see \`${later.path}\``] : [];
}

function readShell(journal: Journal, page: Runbook, { pages }: Wanted): SavedShell {
  return dropReusedNames(readSavedShell(pages, journal), journal, page);
}

function rollbackSince(
  stored: StoredJournal,
  { file }: Runbook,
  home: JournalHome,
): string | undefined {
  const lastAt = ({ start, entries }: Journal): string => (entries.at(-1) ?? start).at;
  return journalsOf(file, home).find((other) => {
    const { rollback, target } = other.start;
    // Their times say nothing if the clock was set back between them.
    const isSetBack = compareJournals(other, stored) > 0 && other.start.at < stored.start.at;
    const isSince = isSetBack || lastAt(other) > lastAt(stored);
    return rollback && hasRun(other) && isSince && isSameTarget(target, stored.start.target);
  })?.path;
}

function newestOpen({ file }: Runbook, wanted: Wanted, home: JournalHome): StoredJournal {
  const { isRollback } = wanted;
  const open = journalsOf(file, home).filter((journal) => {
    const { practice, rollback } = journal.start;
    // A run that was left before its first step has nothing to undo, and no values.
    if (practice || (isRollback && !hasRun(journal))) return false;
    const { isComplete } = readProgress(splitUndoRuns(journal).forward);
    return rollback ? isRollback && !isComplete : isRollback || !isComplete;
  });
  // A later run that was stopped before its first change has seen the new state, and has nothing to take back.
  const changed = open.filter(
    (journal) =>
      isSameTarget(journal.start.target, wanted.place) &&
      listOtherValues(journal, wanted.values).length === 0 &&
      (journal.start.rollback || listStepEntries(journal).some(({ change }) => change)),
  );
  const found = (isRollback && changed[0]) || chooseJournal(open, wanted);
  refuseUnreadable(file, home, found);
  if (found !== undefined) return found;
  throw new UserError(
    `There is no unfinished journal of \`${file}\` to resume`,
    'use `--journal FILE` for a journal in another folder',
  );
}

/** Refuses a journal that another process is still writing. */
export function refuseIfWritten(journal: StoredJournal): void {
  const { path } = journal;
  const { witness } = readProgress(journal);
  // A server for assistants lives longer than its runs.
  if (journal.entries.findLast(({ kind }) => kind !== 'import')?.kind === 'close') return;
  if (witness.host !== hostname() || witness.pid === process.pid) return;
  const writer = readProcess(witness.pid);
  if (writer === undefined || writer.state === 'Z') return;
  if (writer.startedAt !== witness.processStartedAt) return;
  throw new UserError(
    `The journal \`${path}\` is in use: process ${witness.pid} of ${witness.who} is still writing to it`,
  );
}
