// Reads the parts of a page that no run executes: its plain code blocks, its SQL that is no step, and its paragraphs with links to other pages.

import type { Code, PhrasingContent, Root } from 'mdast';
import { visit } from 'unist-util-visit';
import type { Snippet, SourceSpan } from '../../model/source.ts';
import { textOf } from './markdown.ts';
import { spanOf } from './references.ts';
import { builtInLanguages } from './step-block.ts';

/** In a paragraph, `§` stands for each link to another page. */
export function readPlainText(root: Root) {
  const blocks: Snippet[] = [];
  const queries: SourceSpan[] = [];
  const paragraphs: Snippet[] = [];
  visit(root, (node) => {
    const span = spanOf(node);
    if (node.type === 'code' && isPlain(node))
      blocks.push({ code: node.value, span, isWhole: true });
    if (node.type === 'code' && isBareSql(node)) queries.push(span);
    if (node.type === 'paragraph')
      paragraphs.push({ code: node.children.map(markLinks).join(''), span, isWhole: false });
  });
  return { blocks, queries, paragraphs };
}

/** An expectation and a step by hand are written as text too. */
function isPlain({ lang, meta }: Code): boolean {
  const isText = /^(?:text|txt|plain|plaintext|none|)$/i.test(lang ?? '');
  return isText && !/(?:^|\s)(?:expect|undo|by=\S+)(?:\s|$)/.test(meta ?? '');
}

function isBareSql({ lang, meta }: Code): boolean {
  return (
    builtInLanguages.get(lang?.toLowerCase() ?? '') === 'sql' &&
    !/=|\b(?:run|undo)\b/.test(meta ?? '')
  );
}

function markLinks(node: PhrasingContent): string {
  if (node.type === 'linkReference' || (node.type === 'link' && !node.url.startsWith('#')))
    return '§';
  return 'children' in node ? node.children.map(markLinks).join('') : textOf(node);
}
