// The verdict of a control run. It is good only if everything worked, and the Outcome answered no.
import type { RunbookReport, StepReport } from '../../../model/report.ts';
import type { VacuityControl } from '../../../results/report/vacuity-schema.ts';
import type { AttemptedStep, StepResult } from '../../../run/after-step.ts';

export type ControlVerdict = Omit<VacuityControl, 'scenario' | 'file'>;

/** Turns the failure of an Outcome into an error if its commands gave no answer. */
export function requireAnswer(tried: AttemptedStep): StepResult {
  const { phase, verdict } = tried;
  const isUnjudged = phase.kind === 'outcome' && verdict.outcome === 'fail' && !hasAnswered(tried);
  return { verdict: isUnjudged ? { ...verdict, outcome: 'error' } : verdict };
}

function hasAnswered({ observation, previous }: AttemptedStep): boolean {
  // The end of `within` may cut the last of several attempts short.
  const isCut = observation.ending.kind === 'deadline' && observation.ending.limit === 'eventually';
  const { ending, missing, failed = [] } = isCut ? (previous ?? observation) : observation;
  if (ending.kind !== 'completed' && ending.kind !== 'shell-exited') return false;
  if (missing !== undefined || failed.some(({ kind }) => kind === 'not-found')) return false;
  return ![null, 126, 127].includes(ending.exitCode);
}

export function judgeControl({
  steps,
  reason = 'The Outcome did not run',
}: RunbookReport): ControlVerdict {
  const broken = findBrokenStep(steps);
  if (broken !== undefined) return broken;
  const failed = steps.find(({ outcome }) => outcome === 'fail');
  if (failed !== undefined) {
    return {
      result: 'can-fail',
      reason: failed.reason ?? reason,
      step: failed.id,
      ...quoteErrors(failed),
    };
  }
  const passed = steps.find(({ phase, outcome }) => phase === 'outcome' && outcome === 'pass');
  if (passed === undefined) return { result: 'not-examined', reason };
  const { id: step, line } = passed;
  return { result: 'vacuous', reason: 'The Outcome passes without the page', step, line };
}

/** Only the Outcome may fail. After any other trouble, the control has no verdict. */
export function findBrokenStep(steps: readonly StepReport[]): ControlVerdict | undefined {
  const broken = steps.find(
    ({ phase, outcome }) => outcome === 'error' || (outcome === 'fail' && phase !== 'outcome'),
  );
  if (broken === undefined) return undefined;
  const where = `Step \`${broken.id}\` (${broken.file}:${broken.line})`;
  return { result: 'not-examined', reason: `${where}: ${broken.reason}`, ...quoteErrors(broken) };
}

function quoteErrors({ stderr }: StepReport): Pick<VacuityControl, 'stderr'> {
  return stderr ? { stderr } : {};
}
