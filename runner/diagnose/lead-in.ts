// The text above a step, which often says when not to run it. Pure.
import type { Nodes } from 'mdast';
import { allSteps, findHeading, includeUndos } from '../model/outline.ts';
import type { Runbook, Step } from '../model/runbook.ts';
import { parseMarkdown, textOf } from '../parse/markdown.ts';

/** All text of the step's remedy up to the step, on one line and without markup. Outside a remedy, that of its section. */
export function readLeadIn(source: string, page: Runbook, step: Step): string {
  const start = findStart(page, step);
  const decisions = allSteps(page).flatMap(({ decision }) => decision?.span.line ?? []);
  const blocks = listBlocks(parseMarkdown(source)).filter(({ type, position }) => {
    const line = position?.start.line ?? 0;
    const isProse =
      type !== 'code' && type !== 'heading' && type !== 'yaml' && !decisions.includes(line);
    return isProse && line > start && line < step.span.line;
  });
  return blocks
    .map(readText)
    .join('\n')
    .replaceAll(/^:::\w*/gm, '')
    .replaceAll(/\s+/g, ' ')
    .trim();
}

/** Subheadings do not end a warning, so this is the first heading since the step before. */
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
