// Hands a run over to a reader: the link opens the step at which it has stopped.
import { maskForms } from '../mask/secrets.ts';
import type { RunbookReport, StepReport } from '../model/report.ts';
import { encodeIncident } from './link.ts';
import { type Entry, type SharedIncident, shortenOutput } from './record.ts';

/** Returns the link. `run` must have kept its output, and `start.values` has the given parameters without secrets. */
export async function createIncidentLink(
  pageUrl: string,
  run: RunbookReport,
  start: Pick<SharedIncident, 'alert' | 'labels' | 'values'>,
): Promise<string> {
  const steps = run.steps.filter(({ phase }) => phase === 'steps');
  const failed = steps.findIndex(({ outcome }) => outcome === 'fail' || outcome === 'error');
  const last = failed < 0 ? steps.findLastIndex(({ outcome }) => outcome === 'pass') : failed;
  let time = Date.parse(run.startedAt);
  const entries = steps.slice(0, last + 1).map((step): Entry => {
    time += step.durationMs;
    const output = [step.stderr, step.stdout].map((text) => text?.trimEnd()).filter(Boolean);
    return {
      kind: 'result',
      at: new Date(time).toISOString(),
      step: step.id,
      source: 'runner',
      outcome: findOutcome(step),
      row: step.row?.when,
      captured: step.captured,
      output: shortenOutput(maskForms(output.join('\n'))),
    };
  });
  const fragment = await encodeIncident({ format: 1, startedAt: run.startedAt, ...start, entries });
  return pageUrl.replace(/#.*/, '') + fragment;
}

/** After a refusal, the reader stands at the same step, and can repeat it once the reason is gone. */
function findOutcome({ outcome, refusal }: StepReport): 'pass' | 'fail' | 'skip' | 'unjudged' {
  if (refusal !== undefined) return 'fail';
  return outcome === 'error' ? 'unjudged' : outcome;
}
