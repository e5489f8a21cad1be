// Works out from an incident's log where it stands. Only the log is stored, so a state never contradicts it.
import { describeWhen } from '../model/decision.ts';
import type { Step } from '../model/runbook.ts';
import { isChange } from '../model/step-class.ts';
import { namesNeededBy } from '../model/step-variables.ts';
import { settleRow } from '../walk/futility.ts';
import { listCaptures } from '../walk/program.ts';
import type { Values } from '../walk/state.ts';
import { refuseCapture } from './captures.ts';
import type { SiteLibrary } from './library.ts';
import type { Entry, EntryOf, Incident } from './record.ts';
import { beginWalk, isAt, moveTo, type Standing, setVariable, takeEvent } from './standing.ts';

/** A command that was copied, or a result. */
export interface Visit {
  readonly entry: EntryOf<'copy' | 'result'>;
  readonly file: string;
  readonly step: Step;
  /** Where the walk stood at this step. */
  readonly before: Standing;
  /** The variables afterward, including what the step has captured. */
  readonly variables: Values;
  readonly row?: number | undefined;
  readonly isOutOfOrder: boolean;
}

export class Replay {
  readonly library: SiteLibrary;
  readonly incident: Incident;
  standing: Standing;
  /** All visits in their order, without results that were withdrawn. */
  visits: readonly Visit[] = [];
  /** An entry is missing here if the pages no longer have its step. */
  readonly byEntry = new Map<Entry, Visit>();
  /** What this reader has typed, as `NAME=VALUE`. All other values are checked like labels. */
  readonly typed = new Set<string>();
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

  #takeStep(entry: EntryOf<'copy' | 'jump' | 'result'>): void {
    const file = entry.file ?? this.standing.position?.file ?? '';
    const step = this.library.findStep(file, entry.step);
    const isOutOfOrder = !isAt(this.standing, file, entry.step);
    if (step === undefined || (isOutOfOrder && entry.file === undefined)) return;
    const before = this.standAt(file, step);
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

  #takeResult(visit: Visit, { outcome, ...entry }: EntryOf<'result'>): Visit | undefined {
    const { file, step } = visit;
    if (!isAt(visit.before, file, step.id)) {
      if (outcome === 'pass') this.#forgetChange(visit);
      return visit;
    }
    const before = this.#addCopiedChanges(visit);
    this.standing = before;
    if (outcome === 'fail' || outcome === 'unjudged') return visit;
    const rows = outcome === 'pass' ? step.decision?.rows : undefined;
    const row = rows?.findIndex((each) => describeWhen(each) === entry.row);
    if (row === -1) return undefined;
    const names = [...step.captures, ...(rows?.[row ?? -1]?.captures ?? [])];
    const captured = Object.fromEntries(
      Object.entries(entry.captured ?? {}).filter(
        ([name, value]) => names.includes(name) && refuseCapture(step, name, value) === undefined,
      ),
    );
    // The old value of a capture that has not arrived would be wrong now.
    const kept = Object.entries(before.variables).filter(
      ([name]) => outcome === 'skip' || !names.includes(name),
    );
    const variables = { ...Object.fromEntries(kept), ...captured };
    const undoValues = readUndoValues({ ...before, variables });
    this.standing = takeEvent(
      { ...before, variables },
      { kind: 'result', outcome, row, captured, undoValues },
    );
    return { ...visit, variables, row: settleRow(before, step, { row, captured }) };
  }

  /** A change that was copied, or has failed, may have taken effect. A row that says *Undo* must offer its undo too. */
  #addCopiedChanges({ before, step }: Visit): Standing {
    const since = this.visits.findLastIndex(
      ({ entry }) => entry.kind === 'result' && entry.outcome === 'pass',
    );
    const open = this.visits
      .slice(since + 1)
      .filter(
        (visit) => visit.step !== step && visit.step.undo && haveSameElements(visit.before, before),
      );
    const { clock, changes } = before.state;
    const added = [...new Map(open.map((visit) => [visit.step, visit])).values()]
      .filter(
        (visit) =>
          !changes.some(
            (each) => each.step === visit.step.id && each.at >= visit.before.state.clock,
          ),
      )
      .map((visit, index) => ({
        at: clock + index,
        file: visit.file,
        step: visit.step.id,
        elements: visit.before.position?.elements ?? {},
        values: readUndoValues(visit.before),
      }));
    return {
      ...before,
      state: { ...before.state, clock: clock + added.length, changes: [...changes, ...added] },
    };
  }

  /** After an undo that the reader has chosen, its change is the next step again, unless the walk has left it behind. */
  #forgetChange({ file, step, before }: Visit): void {
    const change = this.library.findUndone(file, step.id);
    const { state, program, position } = this.standing;
    const undone = state.changes.findLast((each) => each.file === file && each.step === change?.id);
    const changes = state.changes.filter((each) => each !== undone);
    const frame = state.stack.at(-1);
    const body = position && frame && program.getBody(frame);
    const isAhead =
      frame &&
      body?.file === file &&
      (body.places.get(change?.id ?? '') ?? Infinity) < program.findIndex(frame);
    const next = isAhead && !state.undo ? before : this.standing;
    this.standing = { ...next, state: { ...next.state, changes, clock: state.clock } };
  }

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

  #setValue({ file, name, value }: EntryOf<'value'>): void {
    const parameter = this.library.pages
      .get(file)
      ?.runbook?.parameters.find((each) => each.name === name);
    if (this.library.names.has(name))
      this.standing = setVariable(this.standing, name, value || (parameter?.default ?? null));
  }

  /** What was done with the old value says nothing about the new one. A new setting does not repeat a change, though. */
  #findFirstUse({ file, name, value }: EntryOf<'value'>): Visit | undefined {
    const old = this.standing.variables[name];
    if (old === undefined || old === value) return undefined;
    const parameter = this.library
      .getPage(file)
      .runbook?.parameters.find((each) => each.name === name);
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

export function haveSameElements(one: Standing, other: Standing): boolean {
  return JSON.stringify(one.position?.elements) === JSON.stringify(other.position?.elements);
}

function readUndoValues({ position, variables }: Standing): Record<string, string | null> {
  return Object.fromEntries(
    (position?.undoNames ?? []).map((name) => [name, variables[name] ?? null]),
  );
}
