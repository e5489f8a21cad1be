// The output that has led a run to stop, or to hand over to a person.
import type { RunbookReport } from '../../model/report.ts';
import { stepId } from './name.ts';
import { screenLimits } from './shorten.ts';
import { formatStream } from './step-trouble.ts';

/** Returns both streams of the last step that has failed, was refused or has chosen a row. Empty if the run has passed. */
export function formatLastOutput({ outcome, steps }: RunbookReport): readonly string[] {
  if (outcome === 'pass' || outcome === 'skip') return [];
  const last = steps.findLast(
    (step) => step.row ?? step.refusal ?? (step.outcome === 'fail' || step.outcome === 'error'),
  );
  if (last === undefined) return [];
  return [
    ...formatStream(`output of ${stepId(last)}`, last.stdout, screenLimits),
    ...formatStream(`standard error of ${stepId(last)}`, last.stderr, screenLimits),
  ];
}
