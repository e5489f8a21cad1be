// Turns GitHub's callouts, such as `> [!WARNING]`, into Starlight's asides.
import type { Root } from 'mdast';
import { visit } from 'unist-util-visit';

const asides: Readonly<Record<string, string>> = {
  NOTE: 'note',
  TIP: 'tip',
  IMPORTANT: 'note',
  WARNING: 'caution',
  CAUTION: 'danger',
};

/** Starlight's own plugin, which runs later, renders the directives. */
export function convertCallouts(tree: Root): void {
  visit(tree, 'blockquote', (quote) => {
    const [paragraph] = quote.children;
    const first = paragraph?.type === 'paragraph' ? paragraph.children[0] : undefined;
    if (paragraph?.type !== 'paragraph' || first?.type !== 'text') return;
    const [marker = '', kind = ''] = /^\[!(\w+)\]\s*/.exec(first.value) ?? [];
    const name = asides[kind.toUpperCase()];
    if (name === undefined) return;
    first.value = first.value.slice(marker.length);
    if (first.value === '' && paragraph.children.length === 1) quote.children.shift();
    Object.assign(quote, { type: 'containerDirective', name, attributes: {} });
  });
}
