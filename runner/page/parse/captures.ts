// Checks which variables a page captures: a name may be captured only once.
import type { Placeholder } from '../../model/expectation.ts';
import type { SourceSpan } from '../../model/source.ts';
import type { Report } from './diagnostics.ts';
import type { PlacedCapture, PlacedStep } from './placed-step.ts';

/** Called for every capturing placeholder, in reading order. */
export type CaptureNote = (capture: PlacedCapture) => void;

export function noteIfCapture(placeholder: Placeholder, span: SourceSpan, note: CaptureNote): void {
  if (placeholder.capture !== undefined) note({ name: placeholder.capture, span });
}

/** `parameters`: the page's own parameters. They already have a value. */
export function reportCaptures(
  steps: readonly PlacedStep[],
  parameters: ReadonlySet<string>,
  report: Report,
): void {
  const known = new Map<string, SourceSpan>();
  for (const { captures } of steps) {
    for (const { name, span } of captures) {
      const first = known.get(name);
      if (first !== undefined) {
        report(
          'parse/duplicate-capture',
          span,
          `Unexpected second capture of \`${name}\`, expected a unique name`,
          `line ${first.line} captures \`${name}\`; write \`<$${name}>\` for the same value`,
        );
        continue;
      }
      known.set(name, span);
      if (!parameters.has(name)) continue;
      report(
        'parse/duplicate-capture',
        span,
        `Unexpected capture of \`${name}\`, expected a name that is not a parameter of this page`,
        `write \`<$${name}>\` for the value of the parameter`,
      );
    }
  }
}
