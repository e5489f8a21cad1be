// Draws one block around all that a loop repeats.
import type { Nodes, Parent, Root, RootContent } from 'mdast';
import { EXIT, visit } from 'unist-util-visit';
import { allSteps, type Loop, type Runbook, type Step } from '../../runner/index.ts';
import type { StepText } from '../labels/steps.ts';
import { escapeHtml } from '../text/html.ts';
import { container } from './container.ts';
import { fillMarkup } from './markup.ts';

export function wrapLoops(
  tree: Root,
  page: Runbook,
  findLine: (node: Nodes) => number,
  t: StepText,
): void {
  const seen = new Set<string>();
  for (const step of allSteps(page)) {
    for (const loop of (step.each ?? []).filter(
      ({ only, scope }) => only === undefined && !seen.has(scope),
    )) {
      seen.add(loop.scope);
      const heading = page.headings?.find(({ anchor }) => `#${anchor}` === loop.scope);
      const parts = [
        step,
        step.undo,
        step.decision,
        ...step.expectations,
        ...(step.undo?.expectations ?? []),
      ];
      const lastLine = heading?.lastLine ?? Math.max(...parts.map((part) => part?.span.line ?? 0));
      visit(tree, heading ? 'heading' : 'code', (node, index = 0, parent?: Parent) => {
        if (parent === undefined || findLine(node) !== (heading ?? step.span).line)
          return undefined;
        const start = heading ? index + 1 : index;
        const rest = parent.children.slice(start);
        const count = rest.findLastIndex((each) => each.position && findLine(each) <= lastLine) + 1;
        parent.children.splice(start, count, createBlock(loop, step, rest.slice(0, count), t));
        return EXIT;
      });
    }
  }
}

function createBlock(
  loop: Loop,
  first: Step,
  nodes: readonly RootContent[],
  t: StepText,
): RootContent {
  const values = {
    element: `<code>${loop.element}</code>`,
    list: `<code>${loop.list}</code>`,
    link: `<a href="#step-${first.id}">${escapeHtml(t('loop.again'))}</a>`,
  };
  const createLine = (part: 'head' | 'foot'): RootContent => ({
    type: 'html',
    value: `<div class="loop-${part}" data-pagefind-ignore>${fillMarkup(t(`loop.${part}`), values)}</div>`,
  });
  return container('runbookLoop', { className: ['loop'], dataLoop: loop.scope }, [
    createLine('head'),
    ...nodes,
    createLine('foot'),
  ]);
}
