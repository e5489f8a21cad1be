// The Markdown parser: remark, with front matter and the tables of GitHub Flavored Markdown.
import type { Nodes, PhrasingContent, Root } from 'mdast';
import { gfmTableFromMarkdown } from 'mdast-util-gfm-table';
import { gfmTable } from 'micromark-extension-gfm-table';
import { remark } from 'remark';
import remarkFrontmatter from 'remark-frontmatter';
import remarkParse from 'remark-parse';
import { unified } from 'unified';
import { remarkFenceMarks } from './fence-mark.ts';

const pageParser = remark()
  .data('micromarkExtensions', [gfmTable()])
  .data('fromMarkdownExtensions', [gfmTableFromMarkdown()])
  .use(remarkFrontmatter)
  .use(remarkFenceMarks)
  .freeze();
const inlineParser = unified().use(remarkParse).freeze();

export function parseMarkdown(text: string): Root {
  return pageParser.parse(text);
}

/** Parses text as the content of a paragraph. */
export function parseInline(markdown: string): readonly PhrasingContent[] {
  // The prefix prevents the text from being parsed as a list or another block.
  const [heading] = inlineParser.parse(`# ${markdown}`).children;
  return heading?.type === 'heading' ? heading.children : [];
}

export function textOf(node: Nodes): string {
  if ('children' in node) return node.children.map(textOf).join('');
  if (node.type === 'break') return '\n';
  return 'value' in node && node.type !== 'html' ? node.value : '';
}
