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
import type { Journal } from '../../log/journal.ts';
import { listStepEntries, type StepEntry, withheld } from './step-entries.ts';

/** The entries of one try of a change. */
interface Try {
  readonly begun: StepEntry | undefined;
  readonly last: StepEntry;
  /** The variables that the page's Setup has set, and no later step. */
  readonly fromSetup: ReadonlySet<string>;
}

/** Oldest first. */
export function restoreChanges(plan: Plan, program: Program, journal: Journal): readonly Change[] {
  const setup = plan.runbook.sections.flatMap(({ role, steps }) => (role === 'setup' ? steps : []));
  const fromSetup = new Set<string>();
  let changes: readonly Change[] = [];
  let begun: StepEntry | undefined;
  for (const entry of listStepEntries(journal)) {
    if (entry.kind === 'copy') begun = entry;
    else noteAssigned(fromSetup, entry, setup);
    if (entry.kind === 'result' && entry.outcome === 'pass')
      changes = changes.filter(({ at }) => at !== entry.undoes);
    const change = readChange(program, { begun, last: entry, fromSetup });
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

function readChange(program: Program, attempt: Try): Change | undefined {
  const { last, fromSetup } = attempt;
  if (last.change === undefined) return undefined;
  const { at, values, lost: loaded = [] } = last.change;
  const place = { file: last.page ?? program.source.file, ...findStep(program, last) };
  const step = program.findChange(place);
  const known = Object.entries(values).filter(([, value]) => value !== withheld);
  const change = { at, ...place, elements: last.each ?? {}, values: Object.fromEntries(known) };
  if (step === undefined) return change;
  const hidden = listWithheldNames(program, step, values);
  // `--undo` runs Setup again.
  const isSetAgain = (name: string) => program.source.undoneSteps && fromSetup.has(name);
  const missing = [...loaded, ...hidden].filter((name) => !isSetAgain(name));
  return withLostNames(change, [...new Set([...missing, ...listUncertain(step, attempt)])]);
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
  values: Change['values'],
): readonly string[] {
  const steps = program.listSteps(program.source.file);
  const needed = [
    ...(undo ? usedNames(undo) : []),
    ...steps.flatMap(({ code }) => exportedNames(code)),
  ];
  return needed.filter((name) => values[name] === withheld && program.written.has(name));
}

function listUncertain(step: Step, { begun, last }: Try): readonly string[] {
  if (last.kind === 'result' && last.outcome === 'pass') return [];
  const [before = {}, after = {}] = [begun?.change?.values, last.change?.values];
  // The journal says that a variable has changed, but has the old value, only if the shell could not be asked.
  const isShellLost =
    last.kind === 'copy' ||
    Object.keys(last.shell?.variables ?? {}).some(
      (name) => name in after && before[name] === after[name],
    );
  return listLostNames(step, { before, after, isShellLost });
}
