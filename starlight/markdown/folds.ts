// Folds what a reader needs only sometimes: each fix, and on an alert's page all from the Verification on.
// A heading stays outside its fold, so that links and the table of contents work as before.

import type { Heading, Nodes, Parent, Root, RootContent, Table } from 'mdast';
import { toString as textOf } from 'mdast-util-to-string';
import { visit } from 'unist-util-visit';
import { allSteps, type DecisionRow, findVerification, type Runbook } from '../../runner/index.ts';
import type { StepText } from '../labels/steps.ts';
import { escapeHtml } from '../text/html.ts';
import { container } from './container.ts';

interface Fold {
  /** The HTML beside the heading. */
  readonly summary: string;
  /** A row of this page leads there, so the table already lists it. */
  readonly isFix: boolean;
}

/** The headings that are to be folded. Tabs and drawings must be in place before the folds are made. */
const marked = new WeakMap<Nodes, Fold>();

export function markFolds(
  tree: Root,
  page: Runbook,
  findLine: (node: Nodes) => number,
  t: StepText,
): void {
  const tables = new Map<number, Table>();
  visit(tree, 'table', (table) => void tables.set(findLine(table), table));
  const plain = `<span class="sr-only">${escapeHtml(t('fold.show'))}</span>`;
  const remedies = new Set(allSteps(page).map(({ remedy }) => remedy));
  visit(tree, 'heading', (node) => {
    const heading = page.headings?.find(({ line }) => line === findLine(node));
    if (heading === undefined) return;
    if (remedies.has(heading.anchor)) {
      const occasion = describeOccasion(page, heading.anchor, tables, t);
      marked.set(node, { summary: escapeHtml(occasion) || plain, isFix: occasion !== '' });
    } else if (node.depth === 2 && heading.line >= findLaterPart(page))
      marked.set(node, { summary: plain, isFix: false });
  });
}

/** Returns the line from which an alert's page only matters once a cause has been found. Its first command is never folded. */
function findLaterPart(page: Runbook): number {
  const line = findVerification(page)?.line ?? Infinity;
  const first = allSteps(page)[0]?.span.line ?? Infinity;
  return page.runbook?.alerts.length && first < line ? line : Infinity;
}

/** Says when a fix applies, in the words of the first row that leads to it. An aside has no such row. */
function describeOccasion(
  page: Runbook,
  anchor: string,
  tables: ReadonlyMap<number, Table>,
  t: StepText,
): string {
  const leadsThere = ({ link }: DecisionRow) => link?.page === '' && link.anchor === anchor;
  const decision = allSteps(page).find((step) => step.decision?.rows.some(leadsThere))?.decision;
  if (decision === undefined) return '';
  const row = tables.get(decision.span.line)?.children[decision.rows.findIndex(leadsThere) + 1];
  const [condition = '', meaning] = (row?.children ?? []).slice(0, -1).map((cell) => textOf(cell));
  return meaning || t('fold.when', { condition: condition.replaceAll(/<[^>]+>/g, '…') });
}

export function folds() {
  return (tree: Root): void => foldChildren(tree);
}

function foldChildren(parent: Parent): void {
  const nodes = parent.children;
  for (let at = 0; at < nodes.length; at += 1) {
    const node = nodes[at];
    const mark = node && marked.get(node);
    if (node?.type === 'heading' && mark !== undefined) {
      const start = skipAnchorsAbove(nodes, at);
      const end = findSectionEnd(nodes, at, node);
      const fold = createFold(nodes.slice(start, at + 1), mark, nodes.slice(at + 1, end));
      nodes.splice(start, end - start, fold);
      at = start;
    } else if (node !== undefined && isBlock(node)) foldChildren(node as Parent);
  }
}

function isBlock({ type }: { readonly type: string }): boolean {
  return type === 'runbookTab' || type === 'runbookLoop';
}

function findSectionEnd(nodes: readonly RootContent[], at: number, { depth }: Heading): number {
  const next = nodes.findIndex((node, index) => {
    const first = isBlock(node) ? (node as Parent).children[0] : node;
    return index > at && first?.type === 'heading' && first.depth <= depth;
  });
  return next < 0 ? nodes.length : skipAnchorsAbove(nodes, next);
}

/** Returns where a section begins. The anchors directly above its heading are its former addresses. */
export function skipAnchorsAbove(nodes: readonly RootContent[], heading: number): number {
  let start = heading;
  while (isAnchorList(nodes[start - 1])) start -= 1;
  return start;
}

function isAnchorList(node: Nodes | undefined): boolean {
  return node?.type === 'paragraph' && node.children.every(({ type }) => type === 'html');
}

function createFold(
  head: readonly RootContent[],
  { summary, isFix }: Fold,
  children: RootContent[],
): RootContent {
  foldChildren({ type: 'root', children });
  return container('runbookFold', { className: isFix ? ['fold', 'is-fix'] : ['fold'] }, [
    ...head,
    {
      type: 'html',
      value: `<details><summary data-pagefind-ignore>${summary}</summary>`,
    },
    ...children,
    { type: 'html', value: '</details>' },
  ]);
}
