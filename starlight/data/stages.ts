// Divides a runbook's main path into the few steps that a reader counts. A pure function.
import { listSteps, type Runbook, rollbackSteps, type Step } from '../../runner/index.ts';

/** A stage is a heading with the commands below it. */
export interface Stage {
  /** Without a number that the author has given it. */
  readonly title: string;
  readonly anchor: string;
  readonly stepIds: readonly string[];
  /** It stands before the author's step 1, so it has no number. */
  readonly isPreparation: boolean;
}

const number = /^\d+[.)]\s+/;

/** Fixes, asides and the Rollback are not on the main path. A numbered heading counts even without a command. */
export function listStages(page: Runbook): readonly Stage[] {
  const headings = page.headings ?? [];
  const rollback = rollbackSteps(page);
  const steps = listSteps(page, 'body').filter(
    (step) => step.remedy === undefined && !rollback.includes(step),
  );
  const numbered = headings.filter(({ title }) => number.test(title));
  const findHeading = ({ title, span }: Step) => {
    const around = headings.filter(
      ({ line, lastLine }) => line < span.line && span.line <= lastLine,
    );
    const own = headings.findLast((heading) => heading.line < span.line && heading.title === title);
    // A heading above numbered ones, such as *Steps*, names none of them. A tab beside those goes by its own name.
    const isFrame = numbered.some(({ line }) => own && own.line < line && line <= own.lastLine);
    return around.findLast((each) => numbered.includes(each)) ?? (isFrame ? around.at(-1) : own);
  };
  const byHeading = Map.groupBy(steps, findHeading);
  const lastLine = steps.at(-1)?.span.line ?? 0;
  return headings
    .filter((each) => byHeading.has(each) || (numbered.includes(each) && each.line < lastLine))
    .map((heading) => ({
      title: heading.title.replace(number, ''),
      anchor: heading.anchor,
      isPreparation: heading.line < (numbered[0]?.line ?? 0) && (numbered[0]?.line ?? 0) < lastLine,
      stepIds: (byHeading.get(heading) ?? []).map(({ id }) => id),
    }));
}
