import type { Step } from '../../runner/index.ts';
import { inEnglish } from '../labels/steps.ts';

type Expectation = Step['expectations'][number];

/** The caption above the block of an expectation. */
export function expectationCaption(
  expectation: Extract<Expectation, { stream: string }>,
  t = inEnglish,
): string {
  const { kind, stream } = expectation;
  if (kind !== 'text') return t(`expected.${stream}.${kind}`);
  if (expectation.lines.length === 0) return t(`expected.${stream}.none`);
  return t(`expected.${stream}.${expectation.isUnordered ? 'unordered' : kind}`);
}
