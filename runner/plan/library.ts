// The pages that a page's decisions lead to, directly or through others.
import { type DecisionRow, isExternal } from '../model/decision.ts';
import { allSteps } from '../model/outline.ts';
import type { Runbook, Step } from '../model/runbook.ts';

export interface Library {
  /** By file, with the page itself. */
  readonly pages: ReadonlyMap<string, Runbook>;
  /** By `linkKey`, the file that a link means. A link to no file is missing. */
  readonly links: ReadonlyMap<string, string>;
}

export function linkKey(file: string, link: string): string {
  return `${file}\0${link}`;
}

export interface PlacedRow {
  readonly step: Step;
  readonly row: DecisionRow;
}

export function rowsOf(page: Runbook): readonly PlacedRow[] {
  return allSteps(page).flatMap((step) =>
    (step.decision?.rows ?? []).map((row) => ({ step, row })),
  );
}

/** The links to other files, each once. */
export function outgoingLinks(page: Runbook): readonly string[] {
  const links = rowsOf(page).flatMap(({ row: { link } }) =>
    link === undefined || link.page === '' || link.file || isExternal(link) ? [] : [link.page],
  );
  return [...new Set(links)];
}

/** Undefined if the row has no link, or none to a known page. */
export function targetOf(
  page: Runbook,
  { link }: DecisionRow,
  library: Library | undefined,
): Runbook | undefined {
  if (link === undefined || link.page === '') return link && page;
  return library?.pages.get(link.file ?? library.links.get(linkKey(page.file, link.page)) ?? '');
}
