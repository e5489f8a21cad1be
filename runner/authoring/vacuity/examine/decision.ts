// Tests whether a decision depends on the output: some other output must match no row, or another one.
import { describeWhen } from '../../../model/decision.ts';
import type { Step } from '../../../model/runbook.ts';
import type { SourceSpan } from '../../../model/source.ts';
import { unwantedLines } from './absent-lines.ts';
import type { Examined, Judge } from './examine.ts';
import type { CounterText, Seen } from './seen.ts';

export interface DecisionAssertion {
  readonly expectation: { readonly kind: 'decision' };
  readonly span: SourceSpan;
  readonly source: string;
}

/** One, or none: a table with nothing but `anything else` and `no answer` makes no claim about the output. */
export function decisionOf({ decision }: Step): readonly DecisionAssertion[] {
  const first = decision?.rows.find(({ when }) => when.kind === 'lines' || when.kind === 'nothing');
  if (first === undefined) return [];
  return [{ expectation: { kind: 'decision' }, span: first.span, source: describeWhen(first) }];
}

export function* examineDecision(seen: Seen, judge: Judge): Generator<undefined, Examined, void> {
  const { observation, variables } = seen;
  const step = { ...seen.step, expectations: [] };
  const own = judge(step, observation, variables).row;
  let tried = 0;
  for (const { what, text } of otherOutputs(seen)) {
    const other = { ...observation, stdout: Buffer.from(text), stderr: new Uint8Array() };
    const { outcome, row } = judge(step, other, variables);
    if (outcome === 'fail') return { result: 'can-fail', failsAgainst: what };
    if (outcome === 'pass' && row !== own)
      return { result: 'can-fail', failsAgainst: `${what}, which takes another row` };
    tried += 1;
    yield;
  }
  return {
    result: 'vacuous',
    tried,
    reason: `each of ${tried} other outputs takes the same row`,
    hint: 'write a word in each row that only its own case prints',
  };
}

function* otherOutputs({ step, variables }: Seen): Generator<CounterText> {
  yield { what: 'other output', text: 'something unforeseen\n' };
  for (const { when } of step.decision?.rows ?? [])
    for (const line of when.kind === 'lines' ? when.lines : [])
      for (const { text } of unwantedLines(line, '', variables))
        yield { what: 'the output of a row', text };
  yield { what: 'empty output', text: '' };
}
