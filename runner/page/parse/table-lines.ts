// Finds the lines of a sample that belong to a table, whose padding depends on the values in it.
import type { TextLine } from '../../model/expectation.ts';
import { cellBorder, isRule } from '../../model/table.ts';

type Columns = 'borders' | 'blanks' | undefined;

/** Matches the padding between two columns of `kubectl` or `df`. */
const padding = /\S {2,}\S/;

/** A table lasts from its heading to the next empty line. A row that has its own borders or padding needs no heading. */
export function markTables(lines: readonly TextLine[]): readonly TextLine[] {
  const texts = lines.map((line) => (line.kind === 'pieces' ? line.source : undefined));
  let ofTable: Columns;
  return lines.map((line, index) => {
    if (line.kind !== 'pieces') return line;
    const { source } = line;
    ofTable = source === '' ? undefined : (ofTable ?? findTable(texts, index));
    const columns = findColumns(source, ofTable);
    return columns === undefined ? line : { ...line, columns };
  });
}

function findColumns(line: string, ofTable: Columns): Columns {
  if (cellBorder.test(line)) return 'borders';
  // psql indents each row, so this is another kind of table below an underlined title.
  if (ofTable === 'borders' && !line.startsWith(' ')) return 'blanks';
  return ofTable ?? findPadding(line);
}

/**
 * Says what separates the cells of rows without a bar, if a table begins at this line. psql's table of one column has an
 * indented heading above an unbroken rule, and each of its rows is one cell.
 */
function findTable(texts: readonly (string | undefined)[], index: number): Columns {
  const [line = '', below = ''] = [texts[index], texts[index + 1]];
  // Three dashes also separate documents of YAML, in which indentation matters.
  if (below === '---' && /^ \S$/.test(line)) return 'borders';
  if (/^-{4,}$/.test(below) && /^ +\S/.test(line) && !padding.test(line)) return 'borders';
  if ([line, below].some((text) => isRule(text) && text !== '---')) return 'blanks';
  return texts[index - 1] ? undefined : findPadding(line);
}

function findPadding(line: string): Columns {
  return padding.test(line) ? 'blanks' : undefined;
}
