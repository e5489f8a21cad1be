// Finds what looks like commands on a page: its shell blocks, and the code in its sentences, tables and front matter.
import type { Code, Root } from 'mdast';
import { visit } from 'unist-util-visit';
import type { Snippet, SourceSpan } from '../../model/source.ts';
import { spanOf } from './references.ts';

export function readSnippets(root: Root): readonly Snippet[] {
  const snippets: Snippet[] = [];
  visit(root, (node) => {
    const span = spanOf(node);
    if (node.type === 'inlineCode') snippets.push({ code: node.value, span, isWhole: false });
    if (node.type === 'yaml') snippets.push(...readQuoted(node.value, span));
    if (node.type === 'code') snippets.push(...readBlock(node, span));
  });
  return snippets;
}

function readBlock({ lang, meta, value }: Code, fence: SourceSpan): readonly Snippet[] {
  const span = { ...fence, line: fence.line + 1, column: 1 };
  if (/\bby=["']?hand\b/.test(meta ?? '')) return readQuoted(value, span);
  if (/^(?:bash|sh|shell|zsh)$/i.test(lang ?? '')) return [{ code: value, span, isWhole: true }];
  if (/\bexpect\b/.test(meta ?? '') || !/^(?:console|text|)$/i.test(lang ?? '')) return [];
  // A transcript marks its commands. In plain text, any line may be one.
  const lines = value.matchAll(lang === 'console' ? /^\$ (.*)/gm : /^(?:\$ )?(.+)/gm);
  return [...lines].map(([, code = '']) => ({ code, span, isWhole: false }));
}

/** For text that Markdown does not parse, in which commands still stand between backticks. */
function readQuoted(text: string, span: SourceSpan): readonly Snippet[] {
  return [...text.matchAll(/`([^`]+)`/g)].map(([, code = '']) => ({ code, span, isWhole: false }));
}
