// Where a guided run begins: at the top, at `--from`, where its journal ends, or at the newest change to undo.
import { UserError } from '../errors.ts';
import type { Change } from '../model/change.ts';
import { allSteps } from '../model/outline.ts';
import type { Plan } from '../model/plan.ts';
import type { Step } from '../model/runbook.ts';
import { type WayBack, wayBack } from '../present/way-back.ts';
import { createPageProgram, type Resumption, restoreWalk } from './checkpoint-reader.ts';
import type { Found } from './find-journal.ts';
import type { GuideCommandOptions } from './guide-request.ts';
import { restoreChanges } from './restore-changes.ts';
import { firstStep, withoutLoopsAbove } from './start.ts';
import { describeChanges } from './undo-notes.ts';

export interface StartingPoint {
  readonly plan: Plan;
  /** Undefined: the first step of the page. */
  readonly startAt?: string | undefined;
  /** The steps of the main path that are still to come. */
  readonly rest: readonly Step[];
  /** Those of the journal that are not undone. */
  readonly changes: readonly Change[];
  readonly resumed?: Resumption | undefined;
  readonly back?: WayBack | undefined;
}

/** Undefined if the journal has no step left. `steps`: those of the page itself. */
export function findStartingPoint(
  plan: Plan,
  steps: readonly Step[],
  options: GuideCommandOptions,
  found: Found | undefined,
): StartingPoint | undefined {
  const journal = found?.isUndone === false ? found : undefined;
  if (journal && options.undo) return planUndo(plan, journal);
  const changes = journal ? restoreChanges(plan, createPageProgram(plan), journal.entries) : [];
  const from = (first: string | null | undefined) =>
    steps.slice(
      Math.max(
        0,
        steps.findIndex(({ id }) => id === first),
      ),
    );
  const resumed = journal && !options.from ? restoreWalk(plan, journal) : undefined;
  if (resumed !== undefined) {
    const [main] = resumed.state.stack;
    return { plan, startAt: resumed.step, rest: main ? from(main.step) : [], changes, resumed };
  }
  const back = journal && !options.from ? wayBack(journal.entries, plan, steps) : undefined;
  const startAt = back === undefined ? firstStep(steps, options, journal) : back.startAt;
  return startAt === null
    ? undefined
    : {
        plan: withoutLoopsAbove(plan, steps, startAt),
        startAt,
        rest: from(startAt),
        changes,
        back,
      };
}

/** The page's Setup runs first, because an undo may need its definitions. */
function planUndo(whole: Plan, journal: Found): StartingPoint {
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
  const changes = restoreChanges(plan, program, journal.entries);
  if (changes.some((change) => program.findChange(change)?.undo))
    return { plan, rest: [], changes };
  throw new UserError(
    [
      `The journal \`${journal.path}\` has no change left that an \`undo\` block reverses`,
      ...describeChanges(program, changes),
    ].join('\n'),
    runbook.runbook?.rollback && `the page says about undoing it: ${runbook.runbook?.rollback}`,
  );
}
