// Ends each remedy with where to go next, so that nobody reads on into the next one.
import type { Nodes, Root } from 'mdast';
import { allSteps, type Runbook, type Step } from '../../runner/index.ts';
import type { StepText } from '../labels/steps.ts';
import { escapeHtml } from '../text/html.ts';
import { skipAnchorsAbove } from './folds.ts';
import { fillMarkup } from './markup.ts';

export function markRemedyEnds(
  tree: Root,
  page: Runbook,
  findLine: (node: Nodes) => number,
  t: StepText,
): void {
  const remedies = Map.groupBy(allSteps(page), ({ remedy }) => remedy);
  for (const [anchor, steps] of remedies) {
    const last = steps.at(-1);
    if (anchor === undefined || last === undefined || isAside(page, anchor)) continue;
    const next = tree.children.findIndex(
      (node) => node.type === 'heading' && findLine(node) > last.span.line,
    );
    const at = skipAnchorsAbove(tree.children, next < 0 ? tree.children.length : next);
    const words = describeEnd(last, findCaller(page, anchor), t);
    if (words === undefined) continue;
    const value = `<p class="remedy-end" data-after="${last.id}" data-pagefind-ignore>${words}</p>`;
    tree.children.splice(at, 0, { type: 'html', value });
  }
}

/** No row leads to an aside, so it is neither a fix nor a hand-over. */
function isAside(page: Runbook, anchor: string): boolean {
  return allSteps(page)
    .flatMap(({ decision }) => decision?.rows ?? [])
    .every(({ link }) => link?.page !== '' || link.anchor !== anchor);
}

/** Undefined for a section that is only reached on the way to a hand-over. */
export function findCaller(page: Runbook, anchor: string | undefined): Step | undefined {
  return allSteps(page).find(({ decision }) =>
    decision?.rows.some(
      ({ action, link }) => action === 'remedy' && link?.page === '' && link.anchor === anchor,
    ),
  );
}

/** A remedy that ends with a table needs no more words, because its rows say where to go. */
function describeEnd(last: Step, caller: Step | undefined, t: StepText): string | undefined {
  if (caller === undefined) return `<strong>${escapeHtml(t('remedy.stop'))}</strong>`;
  const rows = last.decision?.rows;
  if (rows && !rows.some(({ action, link }) => action === 'continue' && !link)) return undefined;
  const link = `<a href="#step-${caller.id}">${escapeHtml(caller.title || caller.id)}</a>`;
  return fillMarkup(t('remedy.back'), { step: `<span class="remedy-back">${link}</span>` });
}
