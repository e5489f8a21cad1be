// Reduces a page to what a browser needs to follow it.

import type { Runbook, Step } from '../../model/runbook.ts';
import type { ShellFacts } from '../../model/shell-facts.ts';
import { withRecognisedChanges } from '../../page/check/changes/recognise.ts';
import { outgoingLinks } from '../../plan/library.ts';
import type { PublishedPage } from './library.ts';

/** `findFile` returns the file that a link means. */
export function publishPage(
  page: Runbook,
  url: string,
  findFile: (link: string) => string | undefined,
): PublishedPage {
  const sections = withRecognisedChanges(page).sections.map((section) => ({
    ...section,
    steps: section.steps.map(trimStep),
  }));
  const links = outgoingLinks(page).map((link) => [link, findFile(link) ?? '']);
  return { ...page, sections, url, links: Object.fromEntries(links) };
}

/** The browser shows no positions, and equal ones compress well. A row's last cell is also its title. */
function trimStep(step: Step): Step {
  const { span, decision, undo, shell } = step;
  const rows = decision?.rows.map((row) => ({ ...row, span, cells: row.cells.slice(0, -1) }));
  return {
    ...step,
    expectations: step.expectations.map((expectation) => ({ ...expectation, span })),
    ...(rows && { decision: { ...decision, rows, span } }),
    ...(shell && { shell: trimFacts(shell) }),
    ...(undo && { undo: trimStep(undo) }),
  };
}

/** The browser only follows variables from one step to the next. */
function trimFacts({
  calls: _,
  functions: __,
  loaders: ___,
  writes,
  ...facts
}: ShellFacts): ShellFacts {
  const kept = writes?.filter(({ isTemporary }) => !isTemporary).map(({ name }) => ({ name }));
  return kept?.length ? { ...facts, writes: kept } : facts;
}
