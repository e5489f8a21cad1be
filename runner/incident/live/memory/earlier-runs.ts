// Joins what the project's journals and the target's marks say about the runs that have not ended well.
import type { StoredJournal } from '../journal/file.ts';
import { listStepEntries } from '../journal/step-entries.ts';
import { type Closure, type LeftRun, listSettled, omitChanges } from './left-changes.ts';
import type { OwnedMark } from './marks.ts';
import {
  hasEndedWell,
  identifyRun,
  type Locate,
  readAccomplished,
  readLeftRun,
} from './read-journal.ts';

export interface EarlierRun extends LeftRun {
  /** Absent: only a mark tells of the run. */
  readonly journal?: StoredJournal | undefined;
  /** The account that owns its mark, if it has one. */
  readonly owner?: string | undefined;
}

export interface EarlierRuns {
  /** Those of the journals come first, the newest first. Each has a change. */
  readonly open: readonly EarlierRun[];
  /** The runs of the journals with those changes that only a mark has closed. */
  readonly closed: readonly ClosedRun[];
}

export interface ClosedRun extends EarlierRun {
  readonly closure: Closure & { readonly owner: string };
}

/** The journals are those of the target, the newest first. The marks are those of the project. */
export function joinEarlierRuns(
  journals: readonly StoredJournal[],
  marks: readonly OwnedMark[],
  locate: Locate,
): EarlierRuns {
  const byRun = new Map<string, EarlierRun>();
  for (const run of listUnsettled(journals, locate)) byRun.set(run.run, run);
  const ofJournals = [...byRun.values()];
  for (const mark of marks.filter((each) => each.kind === 'left')) {
    const journal = journals.find(({ start }) => identifyRun(start) === mark.run);
    const known = byRun.get(mark.run)?.changes ?? [];
    // A journal knows best about its own changes, but a colleague may have gone on with a copy of it.
    const numbers = [...known, ...(journal ? listChanges(journal) : [])].map(({ at }) => at);
    const changes = [...known, ...omitChanges(mark, numbers).changes];
    byRun.set(mark.run, { ...mark, ...byRun.get(mark.run), changes, journal, owner: mark.owner });
  }
  const closures = Map.groupBy(
    marks.filter((each) => each.kind === 'closure'),
    ({ run }) => run,
  );
  const listClosed = ({ run }: LeftRun) => closures.get(run)?.flatMap(({ changes }) => changes);
  return {
    open: [...byRun.values()]
      .map((run) => omitChanges(run, listClosed(run) ?? []))
      .filter(({ changes }) => changes.length > 0),
    closed: ofJournals.flatMap((run) =>
      (closures.get(run.run) ?? []).map((closure) => {
        const changes = run.changes.filter(({ at }) => closure.changes.includes(at));
        return { ...run, changes, closure };
      }),
    ),
  };
}

function listChanges(journal: StoredJournal): readonly { readonly at: number }[] {
  return listStepEntries(journal).flatMap(({ change }) => change ?? []);
}

/** Leaves out the changes that a later run of these journals has dealt with. */
function listUnsettled(journals: readonly StoredJournal[], locate: Locate): readonly EarlierRun[] {
  const accomplished = new Map<string, ReturnType<typeof readAccomplished>>();
  const unsettled: EarlierRun[] = [];
  for (const journal of journals) {
    if (hasEndedWell(journal)) {
      const done = readAccomplished(journal, locate);
      // A nightly job accomplishes the same each time.
      accomplished.set(JSON.stringify(done), done);
      continue;
    }
    const run = { ...readLeftRun(journal, locate), journal };
    const settled = [...accomplished.values()].flatMap((later) => listSettled(run, later));
    unsettled.push(
      omitChanges(
        run,
        settled.map(({ at }) => at),
      ),
    );
  }
  return unsettled;
}
