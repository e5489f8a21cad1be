// Keeps an unattended run from repeating the changes of a run that has stopped halfway. A second try would save the
// first one's result as the old state, and the original would be gone.
import { resolve } from 'node:path';
import { isUserError } from '../../errors.ts';
import type { Plan } from '../../model/plan.ts';
import { usedNames } from '../../model/used-names.ts';
import type { Values } from '../../plan/walk/state.ts';
import type { StepVisit } from '../../run/visit.ts';
import { listChangesInEffect, nameChange } from './journal/changes.ts';
import { isSamePlace, listJournals, refuseUnreadable, type StoredJournal } from './journal/file.ts';
import { listOtherValues } from './journal/find.ts';
import { listStepEntries, type StepEntry } from './journal/step-entries.ts';

export class HalfDoneRuns {
  readonly #plan: Plan;
  readonly #own: StoredJournal;
  readonly #cwd: string;
  #others: readonly StoredJournal[] | undefined;
  /** The earlier run because of which a step was left to a person. */
  found: StoredJournal | undefined;

  constructor(plan: Plan, own: StoredJournal, cwd: string) {
    this.#plan = plan;
    this.#own = own;
    this.#cwd = cwd;
  }

  /** Returns why a person must decide about the step, if that is so. `elements` are those of its loops, masked. */
  findObjection(visit: StepVisit, elements: Values): string | undefined {
    const { step } = visit;
    // With other values for its undo, it changes something else, such as another host.
    const names = usedNames(step.undo ?? step);
    const { parameters } = this.#plan;
    const values = Object.fromEntries(
      Object.entries(parameters).filter(([name]) => names.includes(name)),
    );
    const isSame = (entry: StepEntry): boolean =>
      entry.change !== undefined &&
      entry.step === step.id &&
      this.#isSameFile(entry.file, visit.phase.file) &&
      Object.entries(entry.each ?? {}).every(([name, value]) => elements[name] === value);
    const others = this.#listOthers().filter((run) => listOtherValues(run, values).length === 0);
    const last = others.find((run) => listStepEntries(run).some(isSame));
    const unreadable = this.#findUnreadable(visit.phase.file, last);
    if (unreadable !== undefined) return unreadable;
    const change = last && listChangesInEffect(last).findLast(isSame);
    if (!last || !change || !hasStoppedHalfway(last) || this.#isRolledBack(last)) return undefined;
    this.found = last;
    return `An earlier run has stopped halfway with ${nameChange(change)} in effect, so that change is not repeated unasked`;
  }

  /** A later run of this page, or of the one with the change, may have stopped halfway without anybody knowing. */
  #findUnreadable(file: string, last: StoredJournal | undefined): string | undefined {
    try {
      for (const page of new Set([this.#plan.runbook.file, file]))
        refuseUnreadable(page, this.#cwd, last);
      return undefined;
    } catch (error) {
      if (!isUserError(error)) throw error;
      return `${error.message}. That run may have stopped halfway, so no change is made unasked. Use \`runbook guide\`, or move the journal away`;
    }
  }

  /** Newest first. They may be of any page, because several may lead to the same remedy. */
  #listOthers(): readonly StoredJournal[] {
    const { path, start } = this.#own;
    this.#others ??= listJournals(this.#cwd).filter(
      (other) =>
        !this.#isSameFile(other.path, path) &&
        !other.start.practice &&
        isSamePlace(other.start.target, start.target),
    );
    return this.#others;
  }

  #isRolledBack({ start: { at, file } }: StoredJournal): boolean {
    return this.#listOthers().some(
      ({ start, entries }) =>
        start.rollback === true &&
        start.at > at &&
        this.#isSameFile(start.file, file) &&
        entries.some((entry) => entry.kind === 'close' && entry.how === 'completed'),
    );
  }

  #isSameFile(one: string | undefined, other: string): boolean {
    return one !== undefined && resolve(this.#cwd, one) === resolve(this.#cwd, other);
  }
}

/** Returns whether the run was killed, or has ended with a change that was begun and has not passed. */
function hasStoppedHalfway(journal: StoredJournal): boolean {
  const end = journal.entries.at(-1);
  if (end?.kind !== 'close') return true;
  // A person has gone on after whatever did not pass.
  if (end.how === 'completed') return false;
  const isOpen = (entry: StepEntry): boolean =>
    entry.kind === 'copy' || (entry.outcome !== 'pass' && !entry.isNote);
  const last = listChangesInEffect(journal).at(-1);
  return last !== undefined && isOpen(last);
}
