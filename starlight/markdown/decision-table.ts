// Shows the conditions of a decision with readable marks in place of their placeholders.
import type { Table } from 'mdast';
import type { Decision } from '../../runner/index.ts';
import { sampleLine } from '../output/sample.ts';

export function markDecision(table: Table, { rows }: Decision, step: string): void {
  table.data = { hProperties: { className: ['decision'], dataDecides: step } };
  for (const [index, { when, captures }] of rows.entries()) {
    const row = table.children[index + 1];
    if (row && captures.length > 0)
      row.data = { hProperties: { dataCaptures: captures.join(' ') } };
    const cell = row?.children[0];
    if (cell === undefined || when.kind !== 'lines') continue;
    for (const [at, code] of cell.children.filter(({ type }) => type === 'inlineCode').entries())
      code.data = { hChildren: [{ type: 'raw', value: sampleLine(when.lines[at]?.pieces ?? []) }] };
  }
}
