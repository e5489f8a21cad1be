// Judges one attempt of a step in a run, where jq and regular expressions have time limits.
import type { Observation } from '../model/observation.ts';
import type { Step } from '../model/runbook.ts';
import type { Verdict } from '../model/verdict.ts';
import { runJq } from './jq/jq.ts';
import { judgeObservation } from './judge-observation.ts';
import type { Variables } from './matchers/placeholder.ts';
import { testInTime } from './timed-regex.ts';

export function judgeStep(step: Step, observation: Observation, variables: Variables): Verdict {
  return judgeObservation(step, observation, variables, { runJq, testRegex: testInTime });
}
