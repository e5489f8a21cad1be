// Finds the journal to resume, and checks that it can be resumed.

import { hostname } from 'node:os';
import { basename } from 'node:path';
import { UserError } from '../errors.ts';
import { readProcess } from '../execute/process-table.ts';
import { hasMask } from '../mask/secrets.ts';
import type { Runbook } from '../model/runbook.ts';
import { listUndoneSteps, splitUndoRuns } from '../present/changes.ts';
import { dropReusedNames } from '../present/renamed-parameters.ts';
import { type Progress, readProgress } from '../present/resume.ts';
import { standingsOf } from '../present/standing.ts';
import { readOuterValues } from './checkpoint-reader.ts';
import { isSamePlace, journalsOf, openJournal, type StoredJournal } from './journal-file.ts';

export interface Found extends StoredJournal {
  readonly progress: Progress;
  /** A new run of Rollback starts from this journal: it takes the variables, and writes a journal of its own. */
  readonly isUndone: boolean;
  /** A journal in which steps of Rollback have run since this one was last written. */
  readonly rolledBackIn?: string;
  /** For an undo or a rollback: what has happened since the run, each as a phrase. */
  readonly since?: readonly string[];
}

export interface Wanted {
  /** From `--journal`. */
  readonly named: string | undefined;
  readonly isRollback: boolean;
  readonly place: string;
  /** The parameters that the caller has given. */
  readonly values: Readonly<Record<string, string>>;
}

/** The named file, or the newest incomplete journal of this page. For Rollback, a complete main path will do too. */
export function findJournal(runbook: Runbook, wanted: Wanted, cwd: string): Found {
  const { named, isRollback } = wanted;
  const {
    path,
    entries,
    isCutOff = false,
  } = named === undefined ? newestOpen(runbook, wanted, cwd) : openJournal(named, cwd);
  const { forward, undoing } = splitUndoRuns(entries);
  if (!isRollback && undoing.some((entry) => 'undoes' in entry))
    throw new UserError(
      `Changes of \`${path}\` have been undone, so it cannot be resumed`,
      '`--undo` undoes the rest; without `--resume`, the page starts over',
    );
  const stored = { path, entries: forward, isCutOff };
  const progress = readOwnProgress(forward, runbook);
  const isOfRollback = progress.started.rollback === true;
  if (isOfRollback && !isRollback)
    throw new UserError(
      `The journal \`${path}\` is of a rollback`,
      'add `--rollback` to resume it',
    );
  const isUndone = isRollback && !isOfRollback;
  if (progress.isComplete && !isUndone) {
    throw new UserError(
      `The journal \`${path}\` is complete, so there is nothing to resume`,
      `\`runbook journal ${path}\` prints it`,
    );
  }
  if (progress.started.practice) {
    throw new UserError(
      `The journal \`${path}\` is from a practice run, which cannot be resumed: its fixture was removed`,
    );
  }
  refuseIfWritten(readProgress(entries), path);
  const rolledBackIn = isRollback ? undefined : rollbackSince(stored, runbook, cwd);
  const since = isUndone ? describeUndone(entries) : [];
  return { ...stored, progress, isUndone, since, ...(rolledBackIn && { rolledBackIn }) };
}

/** For a rollback without a journal: the newest real run of the page on this target. */
export function findLastRun(
  { file }: Runbook,
  wanted: Wanted,
  cwd: string,
): StoredJournal | undefined {
  return journalsOf(file, cwd).find(({ entries }) => {
    const { practice, rollback, target } = readProgress(entries).started;
    const isSameWork =
      isSamePlace(target, wanted.place) && listOtherValues(entries, wanted.values).length === 0;
    return !practice && !rollback && isSameWork && hasRun(entries);
  });
}

/** The named file, or the newest journal of this page in which a step may have changed something. */
export function findJournalToUndo(runbook: Runbook, wanted: Wanted, cwd: string): Found {
  const { named } = wanted;
  const changed = journalsOf(runbook.file, cwd).filter(
    ({ entries }) =>
      !readProgress(entries).started.practice &&
      entries.some(
        (entry) =>
          'change' in entry ||
          (entry.kind === 'finished' && !['read-only', 'unclassed'].includes(entry.risk)),
      ),
  );
  const stored = named === undefined ? chooseJournal(changed, wanted) : openJournal(named, cwd);
  if (stored === undefined)
    throw new UserError(
      `No journal of \`${runbook.file}\` has a change to undo`,
      '`guide` and `mcp` keep journals; use `--journal FILE` for one in another folder',
    );
  const progress = readOwnProgress(splitUndoRuns(stored.entries).forward, runbook);
  if (progress.started.practice || basename(progress.started.page) !== basename(runbook.file))
    throw new UserError(
      `The journal \`${stored.path}\` is not of a real run of \`${runbook.file}\``,
    );
  refuseIfWritten(readProgress(stored.entries), stored.path);
  const rolledBackIn = rollbackSince(stored, runbook, cwd);
  const since = describeLaterRun(stored, progress, changed);
  return { ...stored, progress, isUndone: false, since, ...(rolledBackIn && { rolledBackIn }) };
}

/** The newest one of this target with the caller's values, or else of this target, or else of any. */
function chooseJournal(
  journals: readonly StoredJournal[],
  { place, values }: Pick<Wanted, 'place' | 'values'>,
): StoredJournal | undefined {
  const here = journals.filter(({ entries }) =>
    isSamePlace(readProgress(entries).started.target, place),
  );
  const fitting = here.find(({ entries }) => listOtherValues(entries, values).length === 0);
  return fitting ?? here[0] ?? journals[0];
}

/** The names of those parameters that the run of the journal had, but never with these values. */
export function listOtherValues(
  entries: StoredJournal['entries'],
  values: Wanted['values'],
): readonly string[] {
  const set = entries.filter((entry) => entry.kind === 'variable');
  return Object.keys(values).filter((name) => {
    const had = set.filter((entry) => entry.name === name && entry.source !== 'capture');
    const isKnown = had.some(({ value }) => value !== undefined && !hasMask(value));
    return isKnown && had.every(({ value }) => value !== values[name]);
  });
}

/** For a rollback that would take the same changes back a second time. */
export function describeUndone(entries: StoredJournal['entries']): readonly string[] {
  const steps = listUndoneSteps(entries).map((name) => `\`${name}\``);
  if (steps.length === 0) return [];
  return [
    `the changes of ${steps.join(', ')} are already undone, so Rollback may take back too much`,
  ];
}

/** An undo puts back what was there before its own change, and so also takes back what a later run has done. */
function describeLaterRun(
  { entries }: StoredJournal,
  { started, variables }: Progress,
  changed: readonly StoredJournal[],
): readonly string[] {
  const later = changed.find((other) => {
    const own = readProgress(other.entries).started;
    const isSameWork =
      isSamePlace(own.target, started.target) &&
      listOtherValues(other.entries, variables).length === 0;
    const isOpen = !own.rollback && listUndoneSteps(other.entries).length === 0;
    return own.at > (entries[0]?.at ?? '') && isSameWork && isOpen;
  });
  return later ? [`a later run has made changes with the same values, see \`${later.path}\``] : [];
}

function readOwnProgress(entries: StoredJournal['entries'], page: Runbook): Progress {
  const progress = readProgress(entries);
  const outer = Object.entries(readOuterValues(entries)).filter(
    ([name]) => Object.hasOwn(progress.variables, name) || progress.lost.variables.includes(name),
  );
  const variables = { ...progress.variables, ...Object.fromEntries(outer) };
  return dropReusedNames({ ...progress, variables }, entries, page);
}

function rollbackSince(stored: StoredJournal, { file }: Runbook, cwd: string): string | undefined {
  const { target } = readProgress(stored.entries).started;
  const lastAt = ({ entries }: StoredJournal): string => entries.at(-1)?.at ?? '';
  return journalsOf(file, cwd).find((other) => {
    const { started } = readProgress(other.entries);
    const isSince = lastAt(other) > lastAt(stored) && isSamePlace(started.target, target);
    return started.rollback === true && hasRun(other.entries) && isSince;
  })?.path;
}

function hasRun(entries: StoredJournal['entries']): boolean {
  return [...standingsOf(entries).values()].some(({ begunAt }) => begunAt.length > 0);
}

function newestOpen({ file }: Runbook, wanted: Wanted, cwd: string): StoredJournal {
  const { isRollback } = wanted;
  const open = journalsOf(file, cwd).filter(({ entries }) => {
    const { isComplete, started } = readProgress(entries);
    if (started.practice) return false;
    // A run that was left before its first step has nothing to undo, and no values.
    if (isRollback && !hasRun(entries)) return false;
    return started.rollback === true ? isRollback && !isComplete : isRollback || !isComplete;
  });
  const found = chooseJournal(open, wanted);
  if (found !== undefined) return found;
  throw new UserError(
    `There is no unfinished journal of \`${file}\` to resume`,
    'use `--journal FILE` for a journal in another folder',
  );
}

/** Refuses a journal that another process is still writing. */
function refuseIfWritten({ witness }: Progress, path: string): void {
  if (witness.host !== hostname() || witness.pid === process.pid) return;
  const writer = readProcess(witness.pid);
  if (writer === undefined || writer.state === 'Z') return;
  if (writer.startedAt !== witness.processStartedAt) return;
  throw new UserError(
    `The journal \`${path}\` is in use: process ${witness.pid} of ${witness.who} is still writing to it`,
  );
}
