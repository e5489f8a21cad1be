// Which expectations a step has by itself, and which it may have beside each other.
import { describeCondition } from '../../model/describe-condition.ts';
import type { Expectation } from '../../model/expectation.ts';
import type { Step } from '../../model/runbook.ts';
import type { SourceSpan } from '../../model/source.ts';
import type { StepAttributes } from './attributes.ts';
import type { Report } from './diagnostics.ts';
import { type Fence, fenceLine } from './fence.ts';
import { outputLanguages } from './step-block.ts';

/** Expectations from the attributes. Every step has one about the exit code. */
export function ownExpectations(attributes: StepAttributes, fallback: SourceSpan): Expectation[] {
  const { exitCode, duration, spans } = attributes;
  const exit: Expectation = {
    kind: 'exit-code',
    code: exitCode,
    span: spans.get('exit') ?? fallback,
  };
  const span = spans.get('duration');
  if (duration === undefined || span === undefined) return [exit];
  return [
    exit,
    { kind: 'duration', condition: duration, span, source: describeCondition(duration) },
  ];
}

/** Kinds of expectations that a step may have several times. */
export const mayRepeat: ReadonlySet<Expectation['kind']> = new Set(['absent', 'jq']);

export function isSameKind(a: Expectation, b: Expectation): boolean {
  return a.kind === b.kind && ('stream' in a ? a.stream : '') === ('stream' in b ? b.stream : '');
}

export function whereItBelongs(
  above: Fence | undefined,
  step: Step | undefined,
): string | undefined {
  if (above?.language === 'console') return 'in a transcript, put output below its command';
  return step && `move it below the step on line ${step.span.line}, with the same indentation`;
}

/** For a block directly below a step, which a reader takes for what the step must print. */
export function reportUncompared(fence: Fence, step: Step, report: Report): void {
  if (!outputLanguages.has(fence.language.toLowerCase())) return;
  if (step.skipReason !== undefined || fence.content.join('').trim() === '') return;
  const language = fence.language.toLowerCase() === 'json' ? 'json' : 'text';
  report(
    'parse/uncompared-sample',
    fenceLine(fence),
    `Unexpected block without the word \`expect\`, expected \`${language} expect\`: the output is not compared with it`,
    'if the block is only an illustration, put a sentence between the step and the block',
  );
}
