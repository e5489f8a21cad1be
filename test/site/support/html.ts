// Finished HTML pages as syntax trees, from a parser that follows the standard.
import type { Element, Nodes, Root, RootContent } from 'hast';
import { rehype } from 'rehype';

const processor = rehype().data('settings', { characterReferences: { useNamedReferences: true } });

export function parseHtml(html: string): Root {
  return processor.parse(html);
}

export function toHtml(children: RootContent[]): string {
  return processor.stringify({ type: 'root', children });
}

/** All elements in document order, including those in templates, which selectors do not reach. */
export function elementsOf(node: Nodes, found: Element[] = []): Element[] {
  if (node.type === 'element') {
    found.push(node);
    if (node.content !== undefined) elementsOf(node.content, found);
  }
  if ('children' in node) for (const child of node.children) elementsOf(child, found);
  return found;
}
