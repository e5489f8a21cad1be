// Hands output that a person has copied from a terminal to the judge of a run.
import type { Observation } from '../model/observation.ts';
import type { Step } from '../model/runbook.ts';
import type { Mismatch } from '../model/verdict.ts';
import type { JqAnswer, RunJq } from './jq/jq-question.ts';
import { judgeObservation } from './judge-observation.ts';
import { parseJson, toJson } from './matchers/json-value.ts';
import type { Variables } from './matchers/placeholder.ts';
import { regexFlags } from './matchers/regex.ts';
import { separateNotices } from './notices.ts';

export interface PastedVerdict {
  /** Empty if the output is as expected. */
  readonly problems: readonly string[];
  /** The expectations that the problems are about, if they are about any. */
  readonly mismatches?: readonly Mismatch[];
  readonly captured: Variables;
  /** Index of the row of the decision that fits. */
  readonly row?: number | undefined;
}

export async function judgePasted(
  step: Step,
  text: string,
  variables: Variables,
): Promise<PastedVerdict> {
  const { stdout, stderr } = separateNotices(step, text);
  const observation: Observation = {
    isPasted: true,
    ending: { kind: 'completed', exitCode: 0 },
    stdout: new TextEncoder().encode(stdout),
    stderr: new TextEncoder().encode(stderr),
    droppedStdoutBytes: 0,
    droppedStderrBytes: 0,
    durationMs: 0,
  };
  const engines = {
    runJq: await askJqAhead(step, stdout),
    testRegex: (pattern: string, output: string) => new RegExp(pattern, regexFlags).test(output),
  };
  const verdict = judgeObservation(step, observation, variables, engines);
  // A run hands a refusal or a silence over to a person, and the reader is that person.
  const problem = verdict.reason ?? verdict.refusal ?? verdict.noAnswer;
  return problem === undefined
    ? { problems: [], captured: verdict.captured, row: verdict.row }
    : { problems: [problem], mismatches: verdict.mismatches, captured: {} };
}

/** Matchers cannot wait, and jq is loaded only for a step that needs it. */
async function askJqAhead({ expectations }: Step, text: string): Promise<RunJq> {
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
