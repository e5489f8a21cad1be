// Collects the assertions of all runs without duplicates: steps of a fixture are part of several runs.
import type { Expectation, OutputStream } from '../../../model/expectation.ts';
import type { PlannedPhase } from '../../../model/plan.ts';
import type { Step } from '../../../model/runbook.ts';
import type { SourceSpan } from '../../../model/source.ts';
import type { Assertion } from './assertion.ts';
import type { DecisionAssertion } from './decision.ts';
import type { Examined } from './examine.ts';

export interface AssertionFinding {
  readonly file: string;
  readonly span: SourceSpan;
  /** Id of its step. */
  readonly step: string;
  readonly kind: Expectation['kind'] | 'decision';
  readonly stream?: OutputStream;
  /** For display. */
  readonly source: string;
  readonly examined: Examined;
}

const rank: Readonly<Record<Examined['result'], number>> = {
  'not-examined': 0,
  vacuous: 1,
  'can-fail': 2,
};

/** Any other result of a run says more. */
export const notReached: Examined = { result: 'not-examined', reason: 'No run reached its step' };

export class Ledger {
  readonly #findings = new Map<string, AssertionFinding>();
  readonly #steps = new Set<string>();

  /** If an assertion can fail in one run, that applies to all runs. */
  add(
    { file }: Pick<PlannedPhase, 'file'>,
    step: Step,
    { expectation, span, source }: Assertion | DecisionAssertion,
    examined: Examined,
  ): void {
    const { kind } = expectation;
    const stream = 'stream' in expectation ? expectation.stream : undefined;
    const finding: AssertionFinding = {
      file,
      span,
      step: step.id,
      kind,
      ...(stream !== undefined && { stream }),
      source,
      examined,
    };
    this.#steps.add(`${file}\0${step.id}`);
    const key = [file, step.id, span.line, kind, stream].join('\0');
    const known = this.#findings.get(key);
    const isNew = known === undefined || known.examined === notReached;
    if (isNew || rank[known.examined.result] < rank[examined.result])
      this.#findings.set(key, finding);
  }

  /** Number of steps with at least one assertion. */
  get steps(): number {
    return this.#steps.size;
  }

  /** Grouped by file in the order of their first occurrence, then by line. */
  get findings(): readonly AssertionFinding[] {
    const files = [...new Set([...this.#findings.values()].map(({ file }) => file))];
    return [...this.#findings.values()].toSorted(
      (a, b) => files.indexOf(a.file) - files.indexOf(b.file) || a.span.line - b.span.line,
    );
  }
}
