// Relates a plan to a recorded run: its name, the pages that the run has reached, and those with other steps today. Pure.
import type { Plan } from '../../model/plan.ts';
import { nameTest, type RecordedRun } from './format.ts';

/** Turns a path of a plan into one of the record. */
export type Locate = (file: string) => string;

export function nameTestOf({ runbook, scenario }: Plan, locate: Locate): string {
  return nameTest({
    file: locate(runbook.file),
    scenario: scenario && { file: locate(scenario.file) },
  });
}

/** Returns them as the plan names them. */
export function listReachedPages(
  { runbook, route }: Plan,
  { pages }: RecordedRun,
  locate: Locate,
): readonly string[] {
  const reachable = Object.keys({ [runbook.file]: runbook, ...route?.pages });
  return reachable.filter((file) => locate(file) in pages);
}

/** Returns today's digest of each, by the plan's path. */
export function listEditedPages(
  plan: Plan,
  run: RecordedRun,
  locate: Locate,
): ReadonlyMap<string, string> {
  const today = { ...plan.route?.pages, [plan.runbook.file]: plan.runbook };
  const reached = listReachedPages(plan, run, locate).map(
    (file) => [file, today[file]?.digest ?? ''] as const,
  );
  return new Map(reached.filter(([file, digest]) => run.pages[locate(file)]?.digest !== digest));
}
