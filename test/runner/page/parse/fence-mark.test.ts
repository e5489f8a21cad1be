import type { Code } from 'mdast';
import { visit } from 'unist-util-visit';
import { expect, test } from 'vitest';
import { parseMarkdown } from '../../../../runner/page/parse/markdown.ts';

test.each([
  ['a closed fence', '```sh\na\n  ````', ['1:1-4', '3:3-7']],
  ['an open fence', '~~~\na\n```', ['1:1-4']],
  ['a fence in a list in a quote', '> - ```\n>   a\n>   ```', ['1:5-8', '3:5-8']],
  ['a fence that ends with its quote', '> ```\n> a\n\nb', ['1:3-6']],
  ['indented code', '    ```', undefined],
])('the tree has the fence lines of %s', (_name, text, expected) => {
  const blocks: Code[] = [];
  visit(parseMarkdown(text), 'code', (code) => void blocks.push(code));
  const marks = blocks.map(({ data }) =>
    data?.fences?.map(({ line, column, endColumn }) => `${line}:${column}-${endColumn}`),
  );
  expect(marks).toEqual([expected]);
});
