// Finds the journal to resume, and checks that it can be resumed.

import { hostname } from 'node:os';
import { basename } from 'node:path';
import { UserError } from '../../errors.ts';
import { readProcess } from '../../execute/process-table.ts';
import type { Runbook, Step } from '../../model/runbook.ts';
import { count } from '../../report/format-time.ts';
import { safeLine } from '../../report/safe-lines.ts';
import { readOuterValues } from './checkpoint-reader.ts';
import { isSamePlace, journalsOf, openJournal, type StoredJournal } from './journal-file.ts';
import { splitUndoRuns } from './page/changes.ts';
import { renameParameters } from './page/renamed-parameters.ts';
import { describeChanges, type Progress, readProgress } from './page/resume.ts';
import { standingsOf } from './page/standing.ts';
import { type Asking, askYesOrNo, LeftAtStart } from './questions.ts';
import { stepDigests } from './step-digests.ts';

export interface Found {
  readonly path: string;
  readonly entries: StoredJournal['entries'];
  readonly progress: Progress;
  /** A new run of Rollback starts from this journal: it takes the variables, and writes a journal of its own. */
  readonly isUndone: boolean;
  /** A journal in which steps of Rollback have run since this one was last written. */
  readonly rolledBackIn?: string;
}

export interface Wanted {
  /** From `--journal`. */
  readonly named: string | undefined;
  readonly isRollback: boolean;
  readonly place: string;
}

/** The named file, or the newest incomplete journal of this page. For Rollback, a complete main path will do too. */
export function findJournal(runbook: Runbook, wanted: Wanted, cwd: string): Found {
  const { named, isRollback } = wanted;
  const { path, entries } =
    named === undefined ? newestOpen(runbook, wanted, cwd) : openJournal(named, cwd);
  const { forward, undoing } = splitUndoRuns(entries);
  if (!isRollback && undoing.some((entry) => 'undoes' in entry))
    throw new UserError(
      `Changes of \`${path}\` have been undone, so it cannot be resumed`,
      '`--undo` undoes the rest; without `--resume`, the page starts over',
    );
  const stored = { path, entries: forward };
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
  return { ...stored, progress, isUndone, ...(rolledBackIn !== undefined && { rolledBackIn }) };
}

/** The named file, or the newest journal of this page in which a step may have changed something. */
export function findJournalToUndo(runbook: Runbook, { named, place }: Wanted, cwd: string): Found {
  const changed = journalsOf(runbook.file, cwd).filter(
    ({ entries }) =>
      !readProgress(entries).started.practice &&
      entries.some(
        (entry) => 'change' in entry || (entry.kind === 'finished' && entry.risk !== 'read-only'),
      ),
  );
  const newest = changed.find(({ entries }) =>
    isSamePlace(readProgress(entries).started.target, place),
  );
  const stored = named === undefined ? (newest ?? changed[0]) : openJournal(named, cwd);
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
  return { ...stored, progress, isUndone: false, ...(rolledBackIn && { rolledBackIn }) };
}

function readOwnProgress(entries: StoredJournal['entries'], { runbook }: Runbook): Progress {
  const progress = readProgress(entries);
  const outer = Object.entries(readOuterValues(entries)).filter(
    ([name]) => Object.hasOwn(progress.variables, name) || progress.lost.variables.includes(name),
  );
  const variables = { ...progress.variables, ...Object.fromEntries(outer) };
  return renameParameters({ ...progress, variables }, entries, runbook?.parameters ?? []);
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

/** One of this target if there is any. */
function newestOpen({ file }: Runbook, { isRollback, place }: Wanted, cwd: string): StoredJournal {
  const open = journalsOf(file, cwd).filter(({ entries }) => {
    const { isComplete, started } = readProgress(entries);
    if (started.practice) return false;
    // A run that was left before its first step has nothing to undo, and no values.
    if (isRollback && !hasRun(entries)) return false;
    return started.rollback === true ? isRollback && !isComplete : isRollback || !isComplete;
  });
  const found =
    open.find(({ entries }) => isSamePlace(readProgress(entries).started.target, place)) ?? open[0];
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

/** Lists the page's changes since then, and asks whether to continue. */
export async function acceptChanges(
  { progress, path, isUndone }: Found,
  { runbook, steps }: { readonly runbook: Runbook; readonly steps: readonly Step[] },
  asking: Asking,
): Promise<void> {
  if (progress.sha256 === runbook.sha256) return;
  const changes = isUndone
    ? ['Rollback may not fit what the steps did then']
    : describeChanges(progress.started.steps, stepDigests(steps), progress.done);
  const shown = changes.slice(0, 10).map((change) => `  • ${safeLine(change)}`);
  const rest = changes.length - shown.length;
  const list = [
    ...(changes.length === 0 ? ['  • only the text has changed; the steps are the same'] : shown),
    ...(rest > 0 ? [`  … and ${count(rest, 'more change')}`] : []),
  ];
  await asking.terminal.print(
    `\`${runbook.file}\` has changed since \`${path}\` was written:\n${list.join('\n')}\n`,
  );
  if (!(await askYesOrNo('Continue with the page as it is now?', asking))) throw new LeftAtStart();
}
