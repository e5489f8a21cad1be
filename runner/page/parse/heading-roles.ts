// Says what a heading means for a run. Nothing else reads that from a heading's words.
import { isBelow } from '../../model/outline.ts';
import { resemblesRollback } from '../../model/rollback-title.ts';
import type { Heading, HeadingRole, Section, Step } from '../../model/runbook.ts';
import type { PageBlock } from './blocks.ts';

/** Matches `Rollback`, `4. Roll back` and `Rollback: the old release`. Not `Roll back the release`, which is what some pages are for. */
const rollbackTitle = /^(?:\d+[.)] )?roll[ -]?back(?: (?:procedure|plan|steps))?(?:$|:| \()/i;

/** The anchor decides, so that a translated heading can keep it. */
export function isVerificationAnchor(anchor: string): boolean {
  return /^(?:\d+-)?verification$/.test(anchor);
}

/** Returns the headings with their roles, and the sections with the steps of Rollback marked. */
export function withRoles(
  written: readonly Section[],
  all: readonly Heading[],
  blocks: readonly PageBlock[],
): { readonly sections: readonly Section[]; readonly headings: readonly Heading[] } {
  const body = written.flatMap(({ role, steps }) => (role === 'body' ? steps : []));
  const labels = listLabelLines(blocks, body);
  const headings = all.map((heading) => {
    const role = labels.has(heading.line) ? undefined : readRole(heading, body);
    return role === undefined ? heading : { ...heading, role };
  });
  const rollbacks = headings.filter(({ role }) => role === 'rollback');
  const mark = (step: Step): Step =>
    rollbacks.some((heading) => isBelow(heading, step)) ? { ...step, isRollback: true } : step;
  const sections = written.map((section) =>
    section.role === 'body' ? { ...section, steps: section.steps.map(mark) } : section,
  );
  return { sections, headings };
}

/** Returns the lines of the page's title and of the headings of tabs, which begin no part of the procedure. */
function listLabelLines(blocks: readonly PageBlock[], [first]: readonly Step[]): Set<unknown> {
  const title = blocks.find((block) => block.kind === 'heading' && block.depth === 1);
  const isTitle = title?.kind === 'heading' && title.span.line < (first?.span.line ?? Infinity);
  const tabs = blocks.flatMap((block) => (block.kind === 'tab' ? [block.headingLine] : []));
  return new Set(isTitle ? [title.span.line, ...tabs] : tabs);
}

function readRole(heading: Heading, body: readonly Step[]): HeadingRole | undefined {
  const { title, anchor, formerAnchors = [] } = heading;
  if (rollbackTitle.test(title))
    return /^\d/.test(title) && standsBetweenSteps(heading, body)
      ? 'numbered-rollback'
      : 'rollback';
  if ([anchor, ...formerAnchors].some(isVerificationAnchor)) return 'verification';
  return resemblesRollback(title) ? 'like-rollback' : undefined;
}

function standsBetweenSteps(heading: Heading, body: readonly Step[]): boolean {
  const main = body.filter(({ remedy }) => remedy === undefined);
  return (
    main.some(({ span }) => span.line < heading.line) &&
    main.some((step) => isBelow(heading, step)) &&
    main.some(({ span }) => span.line > heading.lastLine)
  );
}
