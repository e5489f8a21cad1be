// Decides how much of what the steps have printed gets onto the site. The reason of a failure quotes output too.
import { createMasker, type DrillResult, maskRunbookReport } from '../../runner/index.ts';
import type { ShownRun } from './verdict.ts';

/** Returns the runs as they may be published. `hasExamples` is `site.examples` of the config. */
export function publishRuns(runs: readonly ShownRun[], hasExamples: boolean): readonly ShownRun[] {
  if (!hasExamples) return runs.map(removeOutput);
  // A release that masked less may have written the report or the record.
  const masker = createMasker();
  return runs.map((run) => ({ ...run, ...maskRunbookReport(run, masker) }));
}

function removeOutput({ reason: _, ...run }: ShownRun): ShownRun {
  const steps = run.steps.map(({ example: _example, changed: _changed, reason, ...step }) => ({
    ...step,
    // The page or the runner has worded the reason why a step was skipped.
    ...(step.outcome === 'skip' && !step.unchecked && reason !== undefined && { reason }),
  }));
  return { ...run, steps };
}

/** The problem of a drill may end with the reason of a failed step, behind a colon. */
export function publishDrills(
  drills: readonly DrillResult[],
  hasExamples: boolean,
): readonly DrillResult[] {
  if (hasExamples) return drills;
  return drills.map((drill) => ({
    ...drill,
    problems: drill.problems.map((problem) => problem.replace(/: .*/s, '')),
  }));
}
