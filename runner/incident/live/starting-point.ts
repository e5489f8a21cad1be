// Where a guided run begins: at the top, at `--from`, where its journal ends, or at the newest change to undo.
import { UserError } from '../../errors.ts';
import type { Change } from '../../model/change.ts';
import { allSteps } from '../../model/outline.ts';
import type { Plan } from '../../model/plan.ts';
import type { Step } from '../../model/runbook.ts';
import { createPageProgram } from '../../run/walk.ts';
import type { Io } from '../../system/io.ts';
import type { PageLibrary } from '../log/library.ts';
import type { GuideCommandOptions } from './guide-request.ts';
import type { Found } from './journal/find.ts';
import { PrivateValues } from './journal/private-values.ts';
import { type RestoredWalk, restoreWalk } from './journal/replay.ts';
import { restoreChanges } from './journal/restore-changes.ts';
import { createRecall, type Recall } from './journal/undo-values.ts';
import { checkFirstStep, withoutLoopsAbove } from './start.ts';
import { describeChanges } from './undo-notes.ts';

export interface StartingPoint {
  readonly plan: Plan;
  /** The step that `--from` names. */
  readonly startAt?: string | undefined;
  /** Those of the journal that are not undone. */
  readonly changes: readonly Change[];
  readonly resumed?: RestoredWalk | undefined;
}

interface EarlierRun {
  readonly found: Found | undefined;
  readonly pages: PageLibrary;
  /** The caller's environment, which says where the private values are. */
  readonly env: Io['env'];
}

/** `steps` are those of the page itself. */
export function findStartingPoint(
  planned: Plan,
  steps: readonly Step[],
  { from, undo }: GuideCommandOptions,
  { found, pages, env }: EarlierRun,
): StartingPoint {
  const plan = { ...planned, callersFolder: found?.firstFolder };
  const journal = found?.isUndone === false ? found : undefined;
  const recall: Recall = journal
    ? createRecall(new PrivateValues(journal.start, env), (name) => plan.parameters[name])
    : () => ({});
  if (journal && undo) return planUndo(plan, journal, recall);
  const changes = journal ? restoreChanges(plan, createPageProgram(plan), journal, recall) : [];
  if (from === undefined)
    return { plan, changes, resumed: journal && restoreWalk(pages, plan, journal, recall) };
  checkFirstStep(steps, from);
  return { plan: withoutLoopsAbove(plan, steps, from), startAt: from, changes };
}

/** The page's Setup runs first, because an undo may need its definitions. */
function planUndo(whole: Plan, journal: Found, recall: Recall): StartingPoint {
  const { runbook } = whole;
  const setup = new Set(
    runbook.sections.flatMap(({ role, steps }) =>
      role === 'setup' ? steps.map(({ id }) => id) : [],
    ),
  );
  const phases = whole.phases.flatMap((phase) => {
    if (phase.kind === 'steps')
      return { ...phase, steps: phase.steps.filter(({ id }) => setup.has(id)) };
    return setup.size > 0 && phase.file === runbook.file ? phase : [];
  });
  const plan = { ...whole, phases, undoneSteps: allSteps(runbook) };
  const program = createPageProgram(plan);
  const changes = restoreChanges(plan, program, journal, recall);
  if (changes.some((change) => program.findChange(change)?.undo)) return { plan, changes };
  throw new UserError(
    [
      `The journal \`${journal.path}\` has no change left that an \`undo\` block reverses`,
      ...describeChanges(program, changes),
    ].join('\n'),
    runbook.runbook?.rollback && `the page says about undoing it: ${runbook.runbook?.rollback}`,
  );
}
