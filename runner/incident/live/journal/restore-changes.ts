// Reads the changes of a journal that are not undone, for the pages as they are now.

import { hasMask } from '../../../mask/secrets.ts';
import type { Change } from '../../../model/change.ts';
import type { Plan } from '../../../model/plan.ts';
import type { Step } from '../../../model/runbook.ts';
import { exportedNames } from '../../../model/step-variables.ts';
import { usedNames } from '../../../model/used-names.ts';
import { addChange, withLostNames } from '../../../plan/walk/changes.ts';
import { listLostNames } from '../../../plan/walk/lost-values.ts';
import type { Program } from '../../../plan/walk/program.ts';
import { listStaleNames, reliesOnLoad } from '../../../run/lost-load.ts';
import type { Journal } from '../../log/journal.ts';
import { listStepEntries, type StepEntry, withheld } from './step-entries.ts';
import { type JournaledChange, type Recall, recallAll } from './undo-values.ts';

/** The entries of one try of a change. */
interface Try {
  readonly begun: StepEntry | undefined;
  readonly last: StepEntry;
  /** The variables that the page's Setup has set, and no later step. */
  readonly fromSetup: ReadonlySet<string>;
}

/** Oldest first. */
export function restoreChanges(
  plan: Plan,
  program: Program,
  journal: Journal,
  recall: Recall,
): readonly Change[] {
  const setup = plan.runbook.sections.flatMap(({ role, steps }) => (role === 'setup' ? steps : []));
  const fromSetup = new Set<string>();
  let changes: readonly Change[] = [];
  let begun: StepEntry | undefined;
  for (const entry of listStepEntries(journal)) {
    if (entry.kind === 'copy') begun = entry;
    else noteAssigned(fromSetup, entry, setup);
    if (entry.kind === 'result' && entry.outcome === 'pass')
      changes = changes.filter(({ at }) => at !== entry.undoes);
    const change = readChange(program, { begun, last: entry, fromSetup }, recall);
    if (change !== undefined) changes = addChange(program, changes, change);
  }
  return markOvertaken(program, changes);
}

/** The undos before a change that the page calls impossible to undo were written for a state that is gone. */
function markOvertaken(program: Program, changes: readonly Change[]): readonly Change[] {
  const last = changes.findLastIndex(
    (change) => program.findChange(change)?.noUndo?.kind === 'impossible',
  );
  return changes.map((change, at) => (at < last ? { ...change, caveat: 'overtaken' } : change));
}

function noteAssigned(
  fromSetup: Set<string>,
  { page, step, shell }: Extract<StepEntry, { kind: 'result' }>,
  setup: readonly Step[],
): void {
  const isSetup = page === undefined && setup.some(({ id }) => id === step);
  for (const name of Object.keys(shell?.variables ?? {})) {
    if (isSetup) fromSetup.add(name);
    else fromSetup.delete(name);
  }
}

function readChange(program: Program, attempt: Try, recall: Recall): Change | undefined {
  const { last, fromSetup } = attempt;
  if (last.change === undefined) return undefined;
  const { at, lost = [] } = last.change;
  const place = { file: last.page ?? program.source.file, ...findStep(program, last) };
  const step = program.findChange(place);
  // `--undo` runs Setup again, which loads credentials that may have been renewed.
  const isSetAgain = (name: string) => program.source.undoneSteps && fromSetup.has(name);
  const open = Object.entries(last.change.values).filter(([, value]) => value !== withheld);
  const recalled = Object.entries(recall(last.change)).filter(
    ([name]) => !(lost.includes(name) && isSetAgain(name)),
  );
  const values = Object.fromEntries([...open, ...recalled]);
  const change = { at, ...place, elements: last.each ?? {}, values };
  if (step === undefined) return change;
  const { saved = {} } = last.change;
  const missing = [
    ...lost.filter((name) => !isSetAgain(name)),
    // What Setup reads again may be what the change has left, so it does not stand in for a value that was saved.
    ...listWithheldNames(program, step, last.change).filter(
      (name) => Object.hasOwn(saved, name) || !isSetAgain(name),
    ),
  ].filter((name) => !Object.hasOwn(values, name));
  const uncertain = listUncertain(step, attempt, recall);
  const isUnloaded = (last.kind === 'copy' || last.isShellLost === true) && reliesOnLoad(step);
  const stale = isUnloaded ? listStaleNames(step, last.change.values) : [];
  return withLostNames(isUnloaded ? { ...change, caveat: 'unloaded' } : change, [
    ...new Set([...missing, ...uncertain, ...stale]),
  ]);
}

/** A step without a name is called by its position, so an edit above it gives its name to another step. */
function findStep(program: Program, entry: StepEntry): Pick<Change, 'step' | 'caveat'> {
  const { step, page = program.source.file } = entry;
  if (entry.kind === 'copy' || hasMask(entry.command ?? '')) return { step };
  const same = program.listSteps(page).filter(({ code }) => code === entry.command);
  if (same.some(({ id }) => id === step)) return { step };
  return same.length === 1 && same[0] ? { step: same[0].id } : { step, caveat: 'edited' };
}

/** A secret that the environment supplies is left to it. */
function listWithheldNames(
  program: Program,
  { undo }: Step,
  { values, saved = {}, given = {} }: JournaledChange,
): readonly string[] {
  const steps = program.listSteps(program.source.file);
  const needed = [
    ...(Object.hasOwn(saved, 'PWD') ? ['PWD'] : []),
    ...(undo ? usedNames(undo) : []),
    ...steps.flatMap(exportedNames),
  ];
  const isOfStep = (name: string): boolean =>
    program.written.has(name) || Object.hasOwn(saved, name) || Object.hasOwn(given, name);
  return needed.filter((name) => values[name] === withheld && isOfStep(name));
}

function listUncertain(step: Step, { begun, last }: Try, recall: Recall): readonly string[] {
  if (last.kind === 'result' && last.outcome === 'pass') return [];
  const [before, after] = [recallAll(begun?.change, recall), recallAll(last.change, recall)];
  // The journal says that a variable has changed, but has the old value, only if the shell could not be asked.
  const isShellLost =
    last.kind === 'copy' ||
    Object.keys(last.shell?.variables ?? {}).some(
      (name) => name in after && before[name] === after[name],
    );
  return listLostNames(step, { before, after, isShellLost, indirect: last.change?.indirect ?? [] });
}
