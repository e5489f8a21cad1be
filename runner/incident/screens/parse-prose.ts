// Parses a page for a reader in a terminal. Unlike the parser of steps, it knows callouts such as `:::danger`.
import type { Root } from 'mdast';
import { directiveFromMarkdown } from 'mdast-util-directive';
import { gfmTableFromMarkdown } from 'mdast-util-gfm-table';
import { directive } from 'micromark-extension-directive';
import { gfmTable } from 'micromark-extension-gfm-table';
import { remark } from 'remark';
import remarkFrontmatter from 'remark-frontmatter';

// Directives within a line would swallow the port in `localhost:5432`.
const callouts = { flow: directive().flow };

const parser = remark()
  .data('micromarkExtensions', [gfmTable(), callouts])
  .data('fromMarkdownExtensions', [gfmTableFromMarkdown(), directiveFromMarkdown()])
  .use(remarkFrontmatter)
  .freeze();

export function parseProse(text: string): Root {
  return parser.parse(text);
}
