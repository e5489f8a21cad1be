// Ends each remedy with where to go next and how to undo it, so that nobody reads on into the next one.
import type { Nodes, Root } from 'mdast';
import type { Runbook, Step } from '../../runner/index.ts';
import { publishedSteps } from '../data/published-steps.ts';
import type { StepText } from '../labels/steps.ts';
import { escapeHtml } from '../text/html.ts';
import { fillMarkup } from './markup.ts';

export function markRemedyEnds(
  tree: Root,
  page: Runbook,
  findLine: (node: Nodes) => number,
  t: StepText,
): void {
  const remedies = Map.groupBy(publishedSteps(page), ({ remedy }) => remedy);
  for (const [anchor, steps] of remedies) {
    const last = steps.at(-1);
    if (anchor === undefined || last === undefined || isAside(page, anchor)) continue;
    const next = tree.children.findIndex(
      (node) => node.type === 'heading' && findLine(node) > last.span.line,
    );
    let at = next < 0 ? tree.children.length : next;
    while (isAnchorTag(tree.children[at - 1])) at -= 1;
    const words = describeEnd(steps, findCaller(page, anchor), t);
    const value = `<p class="remedy-end" data-after="${last.id}" data-pagefind-ignore>${words}</p>`;
    tree.children.splice(at, 0, { type: 'html', value });
  }
}

/** No row leads to an aside, so it is neither a fix nor a hand-over. */
function isAside(page: Runbook, anchor: string): boolean {
  return publishedSteps(page)
    .flatMap(({ decision }) => decision?.rows ?? [])
    .every(({ link }) => link?.page !== '' || link.anchor !== anchor);
}

/** Such a tag belongs to the heading below it. */
function isAnchorTag(node: Nodes | undefined): boolean {
  return node?.type === 'paragraph' && node.children.every(({ type }) => type === 'html');
}

/** Undefined for a section that is only reached on the way to a hand-over. */
export function findCaller(page: Runbook, anchor: string | undefined): Step | undefined {
  return publishedSteps(page).find(({ decision }) =>
    decision?.rows.some(
      ({ action, link }) => action === 'remedy' && link?.page === '' && link.anchor === anchor,
    ),
  );
}

function describeEnd(steps: readonly Step[], caller: Step | undefined, t: StepText): string {
  const link = ({ id }: Step, text: string) => `<a href="#step-${id}">${escapeHtml(text)}</a>`;
  const undos = steps
    .toReversed()
    .flatMap(({ id, undo }) => (undo ? link(undo, t('step.undo', { id })) : []));
  const rows = steps.at(-1)?.decision?.rows;
  const returns =
    !rows ||
    rows.some((row) => row.action === 'return' || (row.action === 'continue' && !row.link));
  const step =
    caller && `<span class="remedy-back">${link(caller, caller.title || caller.id)}</span>`;
  return [
    `<strong>${escapeHtml(t(caller ? 'remedy.end' : 'remedy.stop'))}</strong>`,
    step && fillMarkup(t(returns ? 'remedy.back' : 'remedy.table'), { step }),
    undos.length > 0 && fillMarkup(t('remedy.undo'), { steps: undos.join(', ') }),
  ]
    .filter(Boolean)
    .join(' ');
}
