// Estimates the duration of runbooks, so that the longest can start first in a parallel run.

import type { Plan } from '../../model/plan.ts';
import type { Step } from '../../model/runbook.ts';
import { statesChange } from '../../model/step-class.ts';

/** Default duration per kind of step in milliseconds. Includes the start of a client; waits usually poll twice. */
const stepMs = 200;
const changeMs = 300;
const waitMs = 500;

/** Milliseconds, estimated from the page alone. Only accurate enough for sorting and for proportions. */
export function expectedDuration({ phases }: Plan): number {
  return phases
    .flatMap(({ steps }) => steps)
    .filter(({ skipReason }) => skipReason === undefined)
    .reduce((sum, step) => sum + expectedOf(step), 0);
}

function expectedOf({ risk, eventually, stays }: Step): number {
  const change = statesChange({ risk }) ? changeMs : 0;
  const wait = eventually === undefined ? 0 : waitMs;
  return stepMs + change + wait + (stays?.forMs ?? 0);
}
