import remarkParse from 'remark-parse';
import { unified } from 'unified';
import { expect, test } from 'vitest';
import { convertCallouts } from '../../../starlight/markdown/github-callouts.ts';

function convert(text: string) {
  const tree = unified().use(remarkParse).parse(text);
  convertCallouts(tree);
  return tree.children[0];
}

test.for(['> [!WARNING]\n> Do not reboot.', '> [!warning]\n>\n> Do not reboot.'])(
  '%j becomes an aside without its marker',
  (text) => {
    expect(convert(text)).toMatchObject({
      type: 'containerDirective',
      name: 'caution',
      children: [{ children: [{ value: 'Do not reboot.' }] }],
    });
  },
);

test.for(['> A quotation', '> [!OTHER]\n> Text'])('%j stays a quotation', (text) => {
  expect(convert(text)?.type).toBe('blockquote');
});
