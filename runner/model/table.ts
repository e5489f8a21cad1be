// The borders of the tables that psql, mysql and etcdctl print.

/**
 * Matches a bar between two cells. One without a blank on each side, as in `a || b`, is text, but psql puts a `+` before it
 * if the cell goes on in the next line.
 */
export const cellBorder = /(?<=^|[\s+])[|│](?=\s|$)/;

/** Returns whether the line is drawn across a table, as `-----+---`, `+--+--+` and `-[ RECORD 1 ]---` are. */
export function isRule(line: string): boolean {
  return /^(?:-\[ RECORD \d+ \][-+]*|(?=.*[-─]{3})[-+|: ─┼┬┴├┤┌┐└┘]+)$/.test(line);
}

/** Returns a rule without its widths. psql leaves the crossing out of a record's rule if its names are short. */
export function shortenRule(line: string): string {
  return line.startsWith('-[')
    ? line.replace(/[-+]*$/, '')
    : line.trim().replaceAll(/([-─ ])\1*/g, '$1');
}
