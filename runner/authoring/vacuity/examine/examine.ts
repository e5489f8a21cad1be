// Tests whether an assertion can fail, by judging it with alternative results of the step.
import type { Expectation } from '../../../model/expectation.ts';
import type { Observation } from '../../../model/observation.ts';
import type { Step } from '../../../model/runbook.ts';
import type { Verdict } from '../../../model/verdict.ts';
import type { Assertion } from './assertion.ts';
import { counterObservations } from './counter-observations.ts';
import { explain } from './explain.ts';
import type { CounterObservation, Seen } from './seen.ts';

export type Judge = (
  step: Step,
  observation: Observation,
  variables: Readonly<Record<string, string>>,
) => Verdict;

export type Examined =
  /** `failsAgainst`: the first counter-observation that makes it fail. */
  | { readonly result: 'can-fail'; readonly failsAgainst: string }
  /** It held for all `tried` ones. `reason` completes *Unexpected assertion that cannot fail: …*. */
  | {
      readonly result: 'vacuous';
      readonly tried: number;
      readonly reason: string;
      readonly hint: string;
    }
  | { readonly result: 'not-examined'; readonly reason: string };

/** Gives up after this many counter-observations that cannot be judged. */
const unjudgedMax = 3;

/** Yields after each judgement, so that the caller can limit the time. */
export function* examine(
  assertion: Assertion,
  seen: Seen,
  judge: Judge,
): Generator<undefined, Examined, void> {
  // A table that fails for other output must not cover up for the assertion.
  const { decision: _, ...step } = seen.step;
  const ask = (expectation: Expectation, observation: Observation): Verdict =>
    judge({ ...step, expectations: [expectation] }, observation, seen.variables);
  const own = ask(assertion.expectation, seen.observation);
  if (own.outcome !== 'pass')
    return {
      result: 'not-examined',
      reason: own.reason ?? 'The assertion fails on its own',
    };
  let tried = 0;
  let unjudged = 0;
  for (const counter of counterObservations(assertion, seen)) {
    const verdict = ask(asked(assertion.expectation, counter), counter.observation);
    if (verdict.outcome === 'fail') return { result: 'can-fail', failsAgainst: counter.what };
    tried += 1;
    if (verdict.outcome === 'error') unjudged += 1;
    if (unjudged === unjudgedMax) break;
    yield;
  }
  if (unjudged > 0 || tried === 0) {
    const reason = `${unjudged} of ${tried} counter-observations could not be judged, and none made it fail`;
    return { result: 'not-examined', reason };
  }
  return { result: 'vacuous', tried, ...explain(assertion, seen, tried) };
}

/**
 * If a filter fails with an error on a document of another structure, that does not count: `length >= 0` fails for
 * `true`, but is vacuous nevertheless.
 */
function asked(expectation: Expectation, { isOtherShape }: CounterObservation): Expectation {
  if (expectation.kind !== 'jq' || isOtherShape !== true) return expectation;
  const filters = expectation.filters.map(({ line, source }) => ({
    line,
    source: `try (\n${source}\n) catch true`,
  }));
  return { ...expectation, filters };
}
