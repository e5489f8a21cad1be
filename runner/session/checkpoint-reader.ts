// Restores a walk from the last checkpoint of a journal, and from what was written after it.
import type { Plan } from '../model/plan.ts';
import type { Step } from '../model/runbook.ts';
import type { JournalEntry } from '../present/journal-entry.ts';
import { applyPatch } from '../present/patch.ts';
import type { Progress } from '../present/resume.ts';
import { nameOf } from '../present/step-place.ts';
import { createProgram } from '../run/walk.ts';
import { findRow } from '../walk/decisions.ts';
import type { StepResult } from '../walk/machine.ts';
import { findPosition, listElements } from '../walk/position.ts';
import type { Program } from '../walk/program.ts';
import { fitsProgram, mapBindings, mapState, type ValueMap } from '../walk/saved-state.ts';
import { type Bindings, listScopes, type WalkState } from '../walk/state.ts';
import { findUndone } from '../walk/undo.ts';
import { type Checkpoint, checkpointSchema, withheld } from './checkpoint-schema.ts';
import { restoreChanges } from './restore-changes.ts';

interface Found {
  readonly entries: readonly JournalEntry[];
  readonly progress: Progress;
}

export interface Resumption extends Checkpoint {
  /** The step of the checkpoint. */
  readonly step: string;
  /** Its result, if it need not run again. */
  readonly result: StepResult | undefined;
}

function readCheckpoint(entries: readonly JournalEntry[]): Checkpoint | undefined {
  const decided = entries.filter((entry) => entry.kind === 'decided');
  const saved = decided.reduce<unknown>(
    (last, { checkpoint }) => checkpoint && applyPatch(last, checkpoint),
    undefined,
  );
  return checkpointSchema.safeParse(saved).data;
}

/** The page's own values, in place of those of the loop or the linked page in which the journal ends. */
export function readOuterValues(
  entries: readonly JournalEntry[],
): Readonly<Record<string, string>> {
  const scopes = listScopes(readCheckpoint(entries)?.state.stack ?? []).toReversed();
  const outer = new Map(scopes.flatMap(({ shadowed }) => Object.entries(shadowed)));
  return Object.fromEntries(
    [...outer].flatMap(([name, value]) =>
      value === null || value === withheld ? [] : [[name, value]],
    ),
  );
}

/** Undefined if the journal has no checkpoint, or none that fits the pages as they are now. */
export function restoreWalk(plan: Plan, found: Found): Resumption | undefined {
  const saved = readCheckpoint(found.entries);
  const program = createPageProgram(plan);
  const at = found.entries.findLastIndex(({ kind }) => kind === 'decided');
  const [last, ...later] = found.entries.slice(at);
  if (saved === undefined || last?.kind !== 'decided') return undefined;
  const fill = fillSecrets(plan, found);
  const state = mapState(saved.state, fill, (name, list) =>
    fill(name, list.includes(withheld) ? withheld : list),
  );
  if (!fitsProgram(program, state)) return undefined;
  // An undo that has passed since is still where the walk stands.
  state.changes = restoreChanges(
    plan,
    program,
    found.entries.slice(0, state.undo ? at : undefined),
  );
  state.labels = { ...state.labels, ...plan.alert?.labels };
  state.pageUses = state.pageUses.map((use) => ({ ...use, isSetUp: false }));
  const bindings = { ...mapBindings(saved.bindings, fill), ...listSetSince(later, fill) };
  for (const [name, value] of Object.entries(findUndone(state)?.values ?? listElements(state)))
    bindings[name] ??= value;
  takeNewParameters(state, plan, found);
  const step = findPosition(program, state)?.step;
  if (step === undefined && state.stack.length > 0) return undefined;
  const finished = later.findLast(
    (entry) => entry.kind === 'finished' && nameOf(entry) === nameOf(last),
  );
  const passed =
    finished?.kind === 'finished' && finished.outcome === 'pass' ? finished : undefined;
  const { row: followed } = passed ?? last;
  const row = step && followed && findRow(step, followed);
  const isSettled =
    step &&
    row !== -1 &&
    (last.choice === 'skip' || last.choice === 'leave' || (passed && !state.suspended));
  const values = { ...plan.parameters, ...bindings };
  const result: StepResult = {
    kind: 'result',
    outcome: passed ? 'pass' : 'skip',
    request: last.request,
    row,
    captured: Object.fromEntries(
      (step?.decision?.rows[row ?? -1]?.captures ?? []).map((name) => [name, values[name] ?? '']),
    ),
    undoValues: state.changes.at(-1)?.values,
  };
  const rest = isSettled ? result : findRetry(state, step);
  return { state, bindings, step: last.step, result: rest };
}

/** A change that was begun and has not passed is offered for an undo before it runs again. */
function findRetry({ changes, clock }: WalkState, step: Step | undefined): StepResult | undefined {
  const isBegun = step?.undo !== undefined && changes.at(-1)?.at === clock;
  return isBegun ? { kind: 'result', outcome: 'skip', request: 'retry' } : undefined;
}

export function createPageProgram(plan: Plan): Program {
  const phase = plan.phases.find(({ kind }) => kind === 'steps');
  return createProgram(plan, phase ?? { kind: 'steps', file: plan.runbook.file, steps: [] });
}

/** The user has typed the secrets again. Any other value that was withheld is lost. */
function fillSecrets({ parameters }: Plan, { progress }: Found): ValueMap {
  return (name, value) => {
    if (value !== withheld) return value;
    return progress.secrets.includes(name) ? (parameters[name] ?? null) : null;
  };
}

function listSetSince(entries: readonly JournalEntry[], fill: ValueMap): Bindings {
  const pairs = entries.flatMap((entry) => {
    if (entry.kind === 'finished') return Object.entries(entry.shell?.variables ?? {});
    if (entry.kind !== 'variable' || entry.source !== 'capture' || entry.scope) return [];
    return [[entry.name, fill(entry.name, withheld) ?? entry.value ?? null] as const];
  });
  return Object.fromEntries(pairs);
}

/** A parameter that the user has changed for this resume is the value that comes back after the open scopes. */
function takeNewParameters({ stack }: WalkState, { parameters }: Plan, { progress }: Found): void {
  for (const [name, value] of Object.entries(parameters)) {
    const scope = listScopes(stack).find(({ shadowed }) => Object.hasOwn(shadowed, name));
    if (scope && (progress.variables[name] ?? value) !== value)
      scope.shadowed = { ...scope.shadowed, [name]: value };
  }
}
