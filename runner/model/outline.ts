// The steps that belong to a heading, and those that the main path leaves to decisions.
import type { DecisionRow } from './decision.ts';
import { listSteps } from './run-order.ts';
import type { Heading, Runbook, Step } from './runbook.ts';

export function allSteps({ sections }: Pick<Runbook, 'sections'>): readonly Step[] {
  return sections.flatMap(({ steps }) => steps);
}

/** Each step, followed by its undo. */
export function includeUndos(steps: readonly Step[]): readonly Step[] {
  return steps.flatMap((step) => (step.undo ? [step, step.undo] : [step]));
}

export function findHeading(
  { headings = [] }: Pick<Runbook, 'headings'>,
  anchor: string,
): Heading | undefined {
  return (
    headings.find((heading) => heading.anchor === anchor) ??
    headings.find(({ formerAnchors }) => formerAnchors?.includes(anchor))
  );
}

export function findVerification({
  headings = [],
}: Pick<Runbook, 'headings'>): Heading | undefined {
  return headings.find(({ role }) => role === 'verification');
}

export function leadsToVerification(
  page: Pick<Runbook, 'headings'>,
  { link }: DecisionRow,
): boolean {
  return link?.page === '' && findHeading(page, link.anchor ?? '')?.role === 'verification';
}

export function isBelow(heading: Heading, { span }: Pick<Step, 'span'>): boolean {
  return heading.line < span.line && span.line <= heading.lastLine;
}

/** What a link to the heading runs: not the remedies further down in its section. */
export function stepsBelow(page: Runbook, heading: Heading): readonly Step[] {
  return listSteps(page, 'body')
    .filter((step) => isBelow(heading, step))
    .filter((step) => {
      const remedy = step.remedy === undefined ? undefined : findHeading(page, step.remedy);
      const isDeeper = remedy !== undefined && remedy.line > heading.line;
      return !isDeeper;
    });
}
