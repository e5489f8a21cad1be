// Chooses the matcher for an expectation about output. Runs in browsers too, so what needs Node is passed in.
import type { Expectation } from '../../model/expectation.ts';
import type { RunJq } from '../jq/jq-question.ts';
import { matchAbsent } from './absent.ts';
import { matchJq } from './jq.ts';
import { matchJson } from './json.ts';
import type { MatchResult } from './match-result.ts';
import type { Variables } from './placeholder.ts';
import { matchRegex, type TestRegex } from './regex.ts';
import { matchText } from './text.ts';
import { matchUnordered } from './unordered.ts';

/** A run and a browser each have their own way to execute jq and regular expressions. */
export interface Engines {
  readonly runJq: RunJq;
  readonly testRegex: TestRegex;
}

export type OutputExpectation = Extract<Expectation, { stream: string }>;

export function matchOutput(
  expectation: OutputExpectation,
  output: Uint8Array,
  variables: Variables,
  engines: Engines,
): MatchResult {
  switch (expectation.kind) {
    case 'text':
      return (expectation.isUnordered ? matchUnordered : matchText)(expectation, output, variables);
    case 'json':
      return matchJson(expectation, output, variables);
    case 'absent':
      return matchAbsent(expectation, output, variables);
    case 'regex':
      return matchRegex(expectation, output, engines.testRegex);
    case 'jq':
      return matchJq(expectation, output, engines.runJq);
  }
}
