// Reads the text above a step, which often says when not to run it.
import type { Nodes } from 'mdast';
import { allSteps, findHeading, includeUndos } from '../../model/outline.ts';
import type { Runbook, Step } from '../../model/runbook.ts';
import { parseMarkdown, textOf } from '../../page/parse/markdown.ts';

/** Returns the text of the step's remedy or section up to the step, on one line and without markup. */
export function readLeadIn(source: string, page: Runbook, step: Step): string {
  const start = findStart(page, step);
  const decisions = allSteps(page).flatMap(({ decision }) => decision?.span.line ?? []);
  const blocks = listBlocks(parseMarkdown(source)).filter(({ type, position }) => {
    const line = position?.start.line ?? 0;
    const isSkipped = type === 'heading' || type === 'yaml' || decisions.includes(line);
    return !isSkipped && line > start && line < step.span.line;
  });
  // Without a mark in its place, "A replica shows:" would seem to introduce the sentence after the sample.
  const markCode = (at: number): string => {
    const above = blocks[at - 1];
    return above?.type === 'paragraph' && textOf(above).endsWith(':') ? '(see the page)' : '';
  };
  return blocks
    .map((block, at) => (block.type === 'code' ? markCode(at) : readText(block)))
    .join('\n')
    .replaceAll(/^(?::::\w*|\[![A-Z]+\])/gm, '')
    .replaceAll(/\s+/g, ' ')
    .trim();
}

/** Returns the line after which the text begins. Subheadings do not end a warning, so it is the first heading since the step before. */
function findStart(page: Runbook, step: Step): number {
  const remedy = findHeading(page, step.remedy ?? '');
  if (remedy !== undefined) return remedy.line;
  const above = includeUndos(allSteps(page)).findLast(({ span }) => span.line < step.span.line);
  const section = page.sections.findLast(({ line }) => line < step.span.line);
  const after = Math.max(above?.span.line ?? 0, (section?.line ?? 1) - 1);
  return page.headings?.find(({ line }) => line > after && line < step.span.line)?.line ?? after;
}

/** The parser leaves a component such as `<Aside>` as HTML. */
function readText(node: Nodes): string {
  if (node.type === 'html')
    return node.value.replaceAll(/<!--[\s\S]*?-->|<\/?[A-Za-z][^<>]*>/g, ' ');
  if (node.type === 'table')
    return node.children.map((row) => `${row.children.map(textOf).join(': ')}.`).join(' ');
  return textOf(node);
}

function listBlocks(node: Nodes): readonly Nodes[] {
  const isContainer = ['root', 'list', 'listItem', 'blockquote'].includes(node.type);
  return isContainer && 'children' in node ? node.children.flatMap(listBlocks) : [node];
}
