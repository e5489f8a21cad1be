// Keeps the tabs in a runbook's code blocks, on which `<<-` and tab-separated output depend. Expressive Code replaces tabs
// on the whole site before any of its plugins sees them, so the original code travels in the fence's info string.
import type { ExpressiveCodeBlock } from '@expressive-code/core';
import type { Root } from 'mdast';
import { visit } from 'unist-util-visit';

const word = 'runbook-tabs';

export function saveTabs(tree: Root): void {
  visit(tree, 'code', (node) => {
    if (!node.value.includes('\t')) return;
    node.meta = `${node.meta ?? ''} ${word}="${Buffer.from(node.value).toString('base64url')}"`;
  });
}

export function restoreTabs(block: ExpressiveCodeBlock): void {
  const saved = block.metaOptions.getString(word);
  if (saved === undefined) return;
  const lines = Buffer.from(saved, 'base64url').toString().split(/\r?\n/);
  // The renderer has left out the empty lines at both ends, and the white space at the end of each line.
  const first = lines.findIndex((line) => line.trim() !== '');
  for (const [index, line] of block.getLines().entries())
    line.editText(0, undefined, lines[first + index]?.trimEnd() ?? line.text);
}
