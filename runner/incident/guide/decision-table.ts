// Formats the table of a decision, with the numbers by which its rows are chosen.

import type { Decision } from '../../model/decision.ts';
import { parseInline } from '../../page/parse/markdown.ts';
import { inlineRuns } from '../screens/inline.ts';
import type { ScreenStyle } from '../screens/screens.ts';
import { renderTable } from '../screens/table.ts';

/** `matched`: index of the row that gets an arrow. */
export function decisionLines(
  { rows }: Decision,
  matched: number | undefined,
  { colors, width }: ScreenStyle,
): readonly string[] {
  const between = (rows[0]?.cells ?? []).slice(2).map(() => '');
  const table = {
    head: ['', 'If it reports', ...between, 'Then'],
    rows: rows
      .filter(({ via }) => via === undefined)
      .map(({ cells }, index) => [
        index === (rows[matched ?? -1]?.via ?? matched) ? `**${index + 1}→**` : `${index + 1}`,
        ...cells,
      ]),
  };
  const cell = (markdown: string) => inlineRuns(parseInline(markdown), colors);
  return renderTable(
    [table.head, ...table.rows].map((row) => row.map(cell)),
    { width, bold: colors.bold, dim: colors.dim },
  );
}
