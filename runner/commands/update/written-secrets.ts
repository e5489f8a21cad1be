// The last check of an update: a step may turn a value into a secret after the sample of an earlier step has shown it.
import type { Masker } from '../../mask/masker.ts';
import type { PageOutcome } from './print-update.ts';
import type { Edit } from './rewrite/page-text.ts';

/** The outcome as it may be printed and written. `maskers`: of all runs of the page, after their end. */
export function withoutSecrets(
  outcome: PageOutcome,
  edits: readonly Edit[],
  maskers: readonly Masker[],
): PageOutcome {
  const mask = (text: string): string => maskers.reduce((rest, each) => each.mask(rest), text);
  const written = edits
    .map(({ text }) => text.replaceAll(/<(?:secret|string|\$\w+)>/g, '<>'))
    .join('\n');
  const refusal = mask(written) === written ? outcome.refusal : leak;
  return {
    ...outcome,
    decisions: outcome.decisions.map((each) => ({ ...each, reason: mask(each.reason) })),
    hints: outcome.hints.map((each) => ({ ...each, message: mask(each.message) })),
    ...(refusal !== undefined && { refusal: mask(refusal) }),
    mask,
  };
}

const leak =
  'A new sample would contain a secret: write `<secret>` in its place, and update the page again';
