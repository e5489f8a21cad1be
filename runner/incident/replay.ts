// Works out from an incident's log where it stands. Only the log is stored, so a state never contradicts it.
import { describeWhen } from '../model/decision.ts';
import type { Step } from '../model/runbook.ts';
import { isChange } from '../model/step-class.ts';
import { namesNeededBy } from '../model/step-variables.ts';
import { settleRow } from '../walk/futility.ts';
import { listCaptures } from '../walk/program.ts';
import { pickCaptures } from './captures.ts';
import { addCopiedChanges, forgetChange } from './changes.ts';
import type { SiteLibrary } from './library.ts';
import { findParameter } from './needs.ts';
import type { Entry, EntryOf, Incident } from './record.ts';
import {
  beginWalk,
  haveSameElements,
  isAt,
  moveTo,
  readUndoValues,
  type Standing,
  setVariable,
  takeEvent,
} from './standing.ts';
import type { Visit } from './visit.ts';

export class Replay {
  readonly library: SiteLibrary;
  readonly incident: Incident;
  standing: Standing;
  /** These are all visits in their order, without results that were withdrawn. */
  visits: readonly Visit[] = [];
  /** An entry is missing here if the pages no longer have its step. */
  readonly byEntry = new Map<Entry, Visit>();
  /** This reader has typed these values, which are kept as `NAME=VALUE`. All other values are checked like labels. */
  readonly typed = new Set<string>();
  /** With these entries, the reader has gone on although a check had failed, or a question was open. */
  readonly overrides = new Map<Entry, Visit>();
  /** This is the index of the entry that is being replayed, or the number of entries afterward. */
  #index = 0;

  constructor(library: SiteLibrary, incident: Incident) {
    this.library = library;
    this.incident = incident;
    this.standing = beginWalk(library, incident);
    for (const entry of incident.entries) {
      this.#takeEntry(entry);
      this.#index += 1;
    }
  }

  /** Returns where the walk would stand if the reader did this step now. */
  standAt(file: string, step: Step): Standing {
    const { library, standing, visits } = this;
    if (isAt(standing, file, step.id)) return standing;
    const change = library.findUndone(file, step.id);
    const sought = moveTo(library, standing, file, change ?? step);
    const isInTurn = (visit: Visit): boolean =>
      visit.file === file &&
      visit.step.id === (change ?? step).id &&
      (!this.isInLoopOf(file, visit.step) || haveSameElements(visit.before, sought));
    // An undo needs the values that its change had.
    const made = change && visits.findLast(isInTurn);
    if (made) return { ...made.before, variables: made.variables };
    // A second answer in a row corrects the first.
    const last = visits.at(-1);
    const isLatest = last?.entry === this.incident.entries[this.#index - 1];
    return last?.entry.kind === 'result' && isLatest && isInTurn(last) ? last.before : sought;
  }

  /** Returns the result at which the walk waits, because its output has failed or was questioned. */
  findOpenCheck(): Visit | undefined {
    const last = this.visits.findLast(({ entry }) => entry.kind === 'result');
    if (last?.entry.kind !== 'result' || !isAt(this.standing, last.file, last.step.id))
      return undefined;
    // Output for other values says nothing about the present ones.
    const isCurrent = JSON.stringify(last.variables) === JSON.stringify(this.standing.variables);
    return isCurrent && (last.entry.outcome === 'fail' || last.entry.doubt) ? last : undefined;
  }

  /** Returns whether the walk is in a loop that repeats this step. */
  isInLoopOf(file: string, { each = [] }: Step): boolean {
    const { state, program } = this.standing;
    const scope = each.find(({ only }) => only === undefined)?.scope;
    return state.stack.some(
      (frame) =>
        program.getBody(frame).file === file && frame.loops.some((loop) => loop.scope === scope),
    );
  }

  #takeEntry(entry: Entry): void {
    switch (entry.kind) {
      case 'value':
        this.#takeValue(entry);
        return;
      case 'copy':
      case 'jump':
      case 'result':
        this.#takeStep(entry);
        return;
      case 'back':
        this.#withdraw();
        return;
      case 'import':
        // Somebody else has typed all that came before.
        this.typed.clear();
        return;
      case 'close':
      case 'resume':
        return;
      default:
        entry satisfies never;
    }
  }

  /** An entry is ignored if the pages no longer have its step, or if a runner's log leaves the path that they now take. */
  #takeStep(entry: EntryOf<'copy' | 'jump' | 'result'>): void {
    const file = entry.file ?? this.standing.position?.file ?? '';
    const step = this.library.findStep(file, entry.step);
    const isOutOfOrder = !isAt(this.standing, file, entry.step);
    if (step === undefined || (isOutOfOrder && entry.file === undefined)) return;
    const before = this.standAt(file, step);
    const check = this.findOpenCheck();
    const goesOn =
      entry.kind === 'jump' ? isOutOfOrder : entry.kind === 'result' && entry.source === 'click';
    if (check && goesOn) this.overrides.set(entry, check);
    if (entry.kind === 'jump') {
      this.standing = before;
      return;
    }
    const begun = { entry, file, step, before, variables: before.variables, isOutOfOrder };
    const visit = entry.kind === 'copy' ? begun : this.#takeResult(begun, entry);
    if (visit === undefined) return;
    this.visits = [...this.visits, visit];
    this.byEntry.set(entry, visit);
  }

  /** Moves the walk on, and returns the completed visit. Returns undefined if the page no longer has the entry's row. */
  #takeResult(visit: Visit, entry: EntryOf<'result'>): Visit | undefined {
    const { file, step } = visit;
    const { outcome } = entry;
    // The walk cannot stand at an undo that no row has asked for.
    if (!isAt(visit.before, file, step.id)) {
      if (outcome === 'pass') this.standing = forgetChange(this.library, this.standing, visit);
      return visit;
    }
    const before = addCopiedChanges(visit, this.visits);
    this.standing = before;
    if (outcome === 'fail' || outcome === 'unjudged') return visit;

    const rows = outcome === 'pass' ? step.decision?.rows : undefined;
    const row = rows?.findIndex((each) => describeWhen(each) === entry.row);
    if (row === -1) return undefined;
    const names = [...step.captures, ...(rows?.[row ?? -1]?.captures ?? [])];
    const captured = pickCaptures(step, names, entry.captured ?? {});
    // The old value of a capture that has not arrived would be wrong now.
    const outdated = outcome === 'skip' ? [] : names;
    const kept = Object.entries(before.variables).filter(([name]) => !outdated.includes(name));
    const variables = { ...Object.fromEntries(kept), ...captured };
    const withCaptures = { ...before, variables };
    const undoValues = readUndoValues(withCaptures);
    this.standing = takeEvent(withCaptures, { kind: 'result', outcome, row, captured, undoValues });
    return { ...visit, variables, row: settleRow(before, step, { row, captured }) };
  }

  /** Takes back the last result that the reader has given, and those that were derived from it. */
  #withdraw(): void {
    const last = this.visits.findLast(
      ({ entry }) => entry.kind === 'result' && entry.source !== 'reuse',
    );
    if (last === undefined) return;
    this.#returnTo(last);
    this.visits = this.visits.slice(0, this.visits.indexOf(last));
  }

  /** Goes back to before a visit, but keeps the values that have been typed since. */
  #returnTo({ before, entry }: Visit): void {
    const { entries } = this.incident;
    this.standing = before;
    for (const later of entries.slice(entries.indexOf(entry), this.#index))
      if (later.kind === 'value') this.#setValue(later);
  }

  /** Sets a value that the reader has typed, and goes to the step that must be done with it. */
  #takeValue(entry: EntryOf<'value'>): void {
    const { file, name, value } = entry;
    const { library } = this;
    if (!library.pages.has(file) || !library.names.has(name)) return;
    if (!entry.isLinked) this.typed.add(`${name}=${value}`);
    const { state, program, halt } = this.standing;
    const isRunning = state.stack.some((frame) => program.getBody(frame).file === file);
    const [first] = library.getProgram(file).source.steps;
    const outdated = this.#findFirstUse(entry);
    // On another page, the same name may mean something else.
    if (!isRunning && file !== this.incident.file && halt?.kind !== 'fail' && first)
      this.standing = moveTo(library, this.standing, file, first);
    else if (outdated) this.#returnTo(outdated);
    this.#setValue(entry);
  }

  /** An empty value brings back the parameter's default, or removes the variable. */
  #setValue({ file, name, value }: EntryOf<'value'>): void {
    if (!this.library.names.has(name)) return;
    const parameter = findParameter(this.library.pages.get(file), name);
    this.standing = setVariable(this.standing, name, value || (parameter?.default ?? null));
  }

  /**
   * Returns the first result that has used the old value of a variable. It says nothing about the new value, so the walk
   * goes back there. A new setting, which is a parameter with a default, never leads back past a change.
   */
  #findFirstUse({ file, name, value }: EntryOf<'value'>): Visit | undefined {
    const old = this.standing.variables[name];
    if (old === undefined || old === value) return undefined;
    const parameter = findParameter(this.library.getPage(file), name);
    const results = this.visits.filter(({ entry }) => entry.kind === 'result');
    const since = results.findLastIndex(
      (visit) =>
        visit.before.variables[name] !== old ||
        (visit.file !== file && listCaptures(visit.step).includes(name)) ||
        (parameter?.default !== undefined && isChange(visit.step)),
    );
    return results
      .slice(since + 1)
      .find((visit) => visit.file === file && namesNeededBy(visit.step).includes(name));
  }
}
