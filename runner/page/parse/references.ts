// What a page refers to outside its steps, and what others can refer to: links, anchors and shared sections.
import type { Node, Root } from 'mdast';
import { visit } from 'unist-util-visit';
import type { SourceSpan } from '../../model/source.ts';

export interface Reference {
  readonly target: string;
  readonly span: SourceSpan;
}

/** The lines between `<!-- shared: FILE -->` and `<!-- /shared -->`. */
export interface SharedCopy extends Reference {
  /** Of the closing comment; undefined if there is none. */
  endLine?: number;
}

export function readReferences(root: Root) {
  const links: (Reference & { readonly isImage: boolean })[] = [];
  const imageLabels = new Set<string>();
  visit(root, 'imageReference', ({ identifier }) => void imageLabels.add(identifier));
  const copies: SharedCopy[] = [];
  const htmlAnchors: string[] = [];
  visit(root, (node) => {
    const isFootnote = node.type === 'definition' && node.identifier.startsWith('^');
    const isImage =
      node.type === 'image' || (node.type === 'definition' && imageLabels.has(node.identifier));
    if ('url' in node && !isFootnote) links.push({ target: node.url, span: spanOf(node), isImage });
    if (node.type !== 'html') return;
    for (const [, id = ''] of node.value.matchAll(/\s(?:id|name)=["']([^"']+)/g))
      htmlAnchors.push(id);
    const target = /^<!--\s*shared:\s*(.+\.md)\s*-->/i.exec(node.value)?.[1];
    if (target !== undefined) copies.push({ target, span: spanOf(node) });
    const last = copies.at(-1);
    if (last && /^<!--\s*\/shared\s*-->/i.test(node.value)) last.endLine ??= spanOf(node).line;
  });
  return { links, copies, htmlAnchors };
}

export function spanOf({ position }: Node): SourceSpan {
  const { line = 1, column = 1 } = position?.start ?? {};
  return {
    line,
    column,
    endLine: position?.end.line ?? line,
    endColumn: position?.end.column ?? column,
  };
}
