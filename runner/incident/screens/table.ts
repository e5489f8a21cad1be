// Lays out a table for a terminal.
import stringWidth from 'string-width';
import { type Paint, type Run, widthOf, wrap } from './wrap.ts';

type Cell = readonly Run[];

const gap = '  ';
/** Minimum width of a column, even if the table becomes wider than the terminal. */
const narrowest = 8;

export interface TableLook {
  readonly width: number;
  readonly bold: Paint;
  readonly dim: Paint;
}

/** Wraps cells within their columns. Adds a line below the head, and between rows if a cell has several lines. */
export function renderTable(
  [head = [], ...rows]: readonly (readonly Cell[])[],
  look: TableLook,
): readonly string[] {
  const bold = (run: Run): Run => ({ ...run, paint: (text) => look.bold(run.paint(text)) });
  const cells = [
    head.map((cell) => cell.map(bold)),
    ...rows.map((row) => head.map((_, column) => row[column] ?? [])),
  ];
  const widths = narrow(naturalWidths(cells), look.width);
  const shown = cells.map((row) => renderRow(row, widths));
  const rule = look.dim(widths.map((width) => '─'.repeat(width)).join(gap));
  const isTall = shown.some((lines, index) => index > 0 && lines.length > 1);
  return shown.flatMap((lines, index) => {
    if (index === 0) return [...lines, rule];
    const isLast = index === shown.length - 1;
    return isTall && !isLast ? [...lines, ''] : lines;
  });
}

function naturalWidths(cells: readonly (readonly (readonly Run[])[])[]): readonly number[] {
  const [head = []] = cells;
  return head.map((_, column) =>
    Math.max(1, ...cells.map((row) => Math.max(0, widthOf(row[column] ?? [])))),
  );
}

/** Repeatedly narrows the widest column until the table fits. */
function narrow(natural: readonly number[], width: number): readonly number[] {
  const room = width - gap.length * (natural.length - 1);
  const widths = [...natural];
  for (;;) {
    const excess = widths.reduce((sum, one) => sum + one, 0) - room;
    const widest = Math.max(...widths);
    if (excess <= 0 || widest <= narrowest) return widths;
    const next = Math.max(narrowest, ...widths.filter((one) => one < widest));
    const wide = widths.filter((one) => one === widest).length;
    const target = Math.max(next, widest - Math.ceil(excess / wide));
    for (const [index, one] of widths.entries())
      if (one === widest) widths[index] = Math.min(one, target === widest ? widest - 1 : target);
  }
}

function renderRow(row: readonly (readonly Run[])[], widths: readonly number[]): readonly string[] {
  const columns = row.map((cell, index) => {
    const width = widths[index] ?? narrowest;
    return wrap(cell, { width, cutsWords: true }).map((text) => ({
      text,
      width: stringWidth(text),
    }));
  });
  const height = Math.max(1, ...columns.map((lines) => lines.length));
  return Array.from({ length: height }, (_, line) =>
    columns
      .map((lines, index) => {
        const { text, width } = lines[line] ?? { text: '', width: 0 };
        return text + ' '.repeat(Math.max(0, (widths[index] ?? 0) - width));
      })
      .join(gap)
      .trimEnd(),
  );
}
