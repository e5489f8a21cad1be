// Judges output that a person has copied from a terminal. It has both streams in one, and no exit code or duration.

import { expectedExitOf } from '../model/exit-code.ts';
import type { Step } from '../model/runbook.ts';
import { collectCaptures } from './captures.ts';
import { chooseRow } from './choose-row.ts';
import { listComplaints } from './command-failure.ts';
import type { JqAnswer, RunJq } from './jq/jq-question.ts';
import type { Conditions } from './matchers/decision.ts';
import { parseJson, toJson } from './matchers/json-value.ts';
import { matchOutput, type OutputExpectation } from './matchers/output.ts';
import type { Variables } from './matchers/placeholder.ts';
import { regexFlags } from './matchers/regex.ts';
import { findRefusal, namesRefusal } from './refusal.ts';

export type PastedStep = Pick<Step, 'expectations' | 'refusals'> & {
  readonly code?: string;
  readonly decision?: Conditions;
};

export interface PastedVerdict {
  /** Empty if the output is as expected. */
  readonly problems: readonly string[];
  readonly captured: Variables;
  /** Index of the row of the decision that fits. */
  readonly row?: number | undefined;
}

export async function judgePasted(
  step: PastedStep,
  text: string,
  variables: Variables,
): Promise<PastedVerdict> {
  const stdout = new TextEncoder().encode(text);
  const expectations = step.expectations.filter((each) => 'stream' in each);
  const engines = {
    runJq: await askJqAhead(expectations, text),
    testRegex: (pattern: string, output: string) => new RegExp(pattern, regexFlags).test(output),
  };
  const asked = { code: step.code ?? '', expectedCode: expectedExitOf(step) };
  const decided =
    step.decision &&
    chooseRow(step.decision, asked, { stdout, stderr: new Uint8Array() }, variables);
  const results = [
    ...expectations.map((expectation) => matchOutput(expectation, stdout, variables, engines)),
    ...(decided ? [decided] : []),
  ];
  const { values, conflicts } = collectCaptures(results.flatMap(({ captured }) => captured ?? []));
  const problems = results
    .flatMap(
      ({ unjudged, mismatches }) => unjudged ?? mismatches?.map(({ message }) => message) ?? [],
    )
    .concat(conflicts, decided?.noAnswer ?? [], results.length === 0 ? listComplaints(text) : []);
  const refusal = findRefusal(step.refusals, text);
  const row = step.decision?.rows[decided?.row ?? -1];
  // Pasted text has no exit code, so a refusal counts unless the page has an answer to that very line.
  if (refusal !== undefined && (problems.length > 0 || !namesRefusal(expectations, row, refusal)))
    return { problems: [refusal], captured: {} };
  return problems.length > 0
    ? { problems, captured: {} }
    : { problems, captured: values, row: decided?.row };
}

/** Matchers cannot wait, and jq is loaded only for a step that needs it. */
async function askJqAhead(
  expectations: readonly OutputExpectation[],
  text: string,
): Promise<RunJq> {
  const answers = new Map<string, JqAnswer>();
  for (const { source } of expectations.flatMap((each) =>
    each.kind === 'jq' ? each.filters : [],
  )) {
    const parsed = parseJson(text);
    if (parsed.kind === 'no-json') break;
    const { answerSafely } = await import('./jq/jq-wasm.ts');
    answers.set(source, await answerSafely({ filter: source, json: toJson(parsed.value) }));
  }
  return (filter) => {
    const answer = answers.get(filter) ?? { kind: 'crash', reason: 'it was not asked' };
    return answer.kind === 'unavailable' ? { ...answer, kind: 'crash' } : answer;
  };
}
