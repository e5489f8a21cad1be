// Compares the duration that a page states for its reader with an estimate.
import { type Estimate, estimateFactor } from '../model/estimate.ts';
import type { Plan } from '../model/plan.ts';
import type { StepReport } from '../model/report.ts';
import type { Outcome } from '../model/verdict.ts';
import { parseDuration } from '../page/parse/duration.ts';

/** Milliseconds to find the page, read its introduction and check the result. */
const readingMs = 2 * 60_000;
/** Milliseconds to read and type one step, and to compare its output. */
const stepMs = 60_000;

/** Only for the main path, because readers do not plan for single causes. */
export function estimateOfRun(
  { runbook, scenario }: Plan,
  outcome: Outcome,
  steps: readonly StepReport[],
): Estimate | undefined {
  const stated = runbook.runbook?.duration;
  if (scenario !== undefined || stated === undefined) return undefined;
  return estimateOf(stated, outcome, steps);
}

/**
 * The stated `duration:` and the estimate: the time that the commands took in this run, plus the reader's own time.
 * Undefined if the run did not pass, because its duration is not representative.
 */
export function estimateOf(
  stated: string,
  outcome: Outcome,
  steps: readonly StepReport[],
): Estimate | undefined {
  const statedMs = parseDuration(stated);
  if (outcome !== 'pass' || statedMs === undefined) return undefined;
  const own = steps.filter((step) => step.phase === 'steps' && step.outcome === 'pass');
  const measuredMs = own.reduce((sum, { durationMs }) => sum + durationMs, 0);
  const neededMs = readingMs + own.length * stepMs + measuredMs;
  const off =
    statedMs * estimateFactor < neededMs
      ? 'too-short'
      : statedMs > neededMs * estimateFactor
        ? 'too-long'
        : undefined;
  return { statedMs, measuredMs, neededMs, ...(off && { off }) };
}
