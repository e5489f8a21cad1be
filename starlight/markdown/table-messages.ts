// Tells the search which messages a runbook explains: the code in the first column of its plain tables.
import type { Root } from 'mdast';
import { visit } from 'unist-util-visit';

/** Decisions are left out, because their rows have the answers of one step. Pagefind keeps one such list for a page. */
export function markTableMessages(tree: Root): void {
  const messages: string[] = [];
  visit(tree, 'table', (table) => {
    // Only a decision has data by now.
    if (table.data !== undefined) return;
    for (const cell of table.children.slice(1).flatMap((row) => row.children.slice(0, 1)))
      visit(cell, 'inlineCode', ({ value }) => void messages.push(...value.split('…')));
    if (messages.length === 0) return;
    const hProperties = {
      dataMessages: messages.join('…'),
      dataPagefindMeta: 'messages[data-messages]',
    };
    table.data = { hProperties };
  });
}
