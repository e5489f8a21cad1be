// Shows the conditions of a decision with readable marks in place of their placeholders.
import type { Table } from 'mdast';
import type { Decision } from '../../runner/index.ts';
import { sampleLine } from '../output/sample.ts';

export function markDecision(table: Table, { rows }: Decision, step: string): void {
  table.data = { hProperties: { className: ['decision'], dataDecides: step } };
  for (const [index, { when }] of rows.entries()) {
    const cell = table.children[index + 1]?.children[0];
    if (cell === undefined || when.kind !== 'lines') continue;
    for (const [at, code] of cell.children.filter(({ type }) => type === 'inlineCode').entries())
      code.data = { hChildren: [{ type: 'raw', value: sampleLine(when.lines[at]?.pieces ?? []) }] };
  }
}
