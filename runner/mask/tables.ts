// Finds the values that a table has below or beside the name of a secret. Pure.
import { classifyName, isNamedSecret, namesSecret, secretStem } from './names.ts';
import { compileForm, locateGroups, type Span } from './spans.ts';

/** A line, or a cell without the blanks around it. */
interface Piece extends Span {
  readonly text: string;
}

/** Each of these matches one cell with its padding. */
const layouts = {
  // `app | hunter2`, as psql and mysql print it
  bars: /(?<=^|[|│])[^|│]*/g,
  tabs: /(?<=^|\t)[^\t]*/g,
  commas: /(?<=^|,)(?:"(?:[^"]|"")*"|[^,]*)/g,
  // `app   hunter2`, as kubectl prints it
  blanks: /\S+(?: \S+)*/g,
};

type Layout = keyof typeof layouts;

/** Matches the line below a heading, such as `-----+-----` or `├───┼───┤`. */
const rule = /^(?=.*[-=─═]{2})[\s|+:=\u2500-\u257f-]+$/;

/** PostgreSQL allows no more. The limit keeps the time in proportion to the text. */
const columnsMax = 1664;

export function findTableSecrets(text: string): readonly Span[] {
  if (!secretStem.test(text)) return [];
  const lines = split({ text, from: 0, to: text.length }, /^.*/gm);
  let tableEnd = 0;
  return lines.flatMap((line, at) => {
    if (!secretStem.test(line.text)) return [];
    const layout = at < tableEnd ? undefined : readLayout(lines, at);
    if (layout === undefined) return findBesideName(line);
    const rows = listRows(lines, at, layout);
    tableEnd = at + rows.length + 1;
    // Without a rule and rows below it, the line may as well be the start of a record.
    const isSurelyHeading = rows.length > 1 && rule.test(rows[0]?.text ?? '');
    if (!isSurelyHeading && repeatsNames([line, ...rows])) return findBesideName(line);
    const below = findBelowHeadings(line, rows, layout);
    return isSurelyHeading ? below : below.concat(findBesideName(line));
  });
}

function split(whole: Piece, pattern: RegExp): readonly Piece[] {
  return Array.from(whole.text.matchAll(pattern), ({ 0: text, index }) => {
    const from = whole.from + index;
    return { text, from, to: from + text.length };
  });
}

/** Returns the part of a line that lies between two places of the whole text, without its padding and quotes. */
function cut(line: Piece, from: number, to: number): Piece {
  const padded = line.text.slice(from - line.from, to - line.from);
  const text = padded.trim().replace(/^"(.*)"$/, '$1');
  const start = from + padded.indexOf(text);
  return { text, from: start, to: start + text.length };
}

/** Returns the layout of the table that this line heads, or undefined if it is no heading. */
function readLayout(lines: readonly Piece[], at: number): Layout | undefined {
  const [above = '', text = '', below = ''] = [at - 1, at, at + 1].map((n) => lines[n]?.text);
  if (rule.test(below)) return /[|│]|^ +\w+ *$/.test(text) ? 'bars' : 'blanks';
  if (/^(?=.*\S {2,}\S)[A-Z\d_ ()-]+$/.test(text)) return 'blanks';
  // Without a rule, a heading has nothing but names, and is the first line with that many cells.
  if (!/^[\w"]+(?:[|,\t][\w"]+)+$/.test(text)) return undefined;
  return (['bars', 'tabs', 'commas'] as const).find((layout) => {
    const [before, count = 0] = [above, text].map((line) => line.match(layouts[layout])?.length);
    return count > 1 && count !== before;
  });
}

/** Returns the lines of the table below its heading. Two rules in a row are the borders of two tables. */
function listRows(lines: readonly Piece[], at: number, layout: Layout): readonly Piece[] {
  const count = (text = ''): number => text.match(layouts[layout])?.length ?? 0;
  // Blanks do not show an empty cell.
  const fewest = layout === 'blanks' ? 2 : count(lines[at]?.text);
  const isRow = (text = '', above = ''): boolean =>
    rule.test(text) ? !rule.test(above) : count(text) >= fewest && !/^(?:\(\d+ .*\))?$/.test(text);
  let end = at + 1;
  while (isRow(lines[end]?.text, lines[end - 1]?.text)) end += 1;
  return lines.slice(at + 1, end);
}

/** Returns whether the lines are records of names and values, in which the first two names come again. */
function repeatsNames(lines: readonly Piece[]): boolean {
  const names = lines.map(({ text }) => /^\w+(?=[|,\t])/.exec(text)?.[0]);
  const again = names.indexOf(names[0], 2);
  const isNewValue = again > 0 && lines[again]?.text !== lines[0]?.text;
  return names[0] !== undefined && isNewValue && names[again + 1] === names[1];
}

function findBelowHeadings(line: Piece, rows: readonly Piece[], layout: Layout): readonly Span[] {
  const headings = split(line, layouts[layout]);
  if (headings.length > columnsMax) return [];
  const hasRule = rule.test(rows[0]?.text ?? '');
  const columns = headings
    .map(({ from, to }, at) => ({
      at,
      name: cut(line, from, to).text,
      start: from - line.from,
      end: (headings[at + 1]?.from ?? Number.POSITIVE_INFINITY) - line.from,
    }))
    .filter(({ name }) => classifyName(name) !== undefined);
  const findInRow = (row: Piece): readonly Span[] => {
    const cells = split(row, layouts[layout]);
    const extra = cells.length - headings.length;
    return columns.flatMap(({ at, name, start, end }) => {
      const below = cells.filter(({ from }) => from >= row.from + start && from < row.from + end);
      const isAligned = hasRule && below[0]?.from === row.from + start;
      // A value may contain the separator. Unless the row is aligned, all cells that may be part of it are taken.
      const own =
        layout === 'blanks' || (extra > 0 && isAligned) ? below : cells.slice(at, at + extra + 1);
      const value = cut(row, own[0]?.from ?? row.from, own.at(-1)?.to ?? row.from);
      return isSecretCell(name, value.text) ? [value] : [];
    });
  };
  return columns.length === 0 ? [] : rows.filter(({ text }) => !rule.test(text)).flatMap(findInRow);
}

/** Each of these matches a line of a name and its value, which is the group. */
const besideName = [
  // `password | two words`, as psql prints a record
  /^[\w.-]+ +[|│] (.*\S)/,
  // `| password | hunter2 |`, or the same without a border or padding
  /^[|│]? *[\w.-]+ +[|│] +([^\s|│]\S*)(?: +[|│])? *$|^[\w.-]+\|([^\s|]+)$/,
  // `password,hunter2`
  /^[\w.-]+,(?:"(.+)"|([^\s,]+))$/,
].map(compileForm);

/** A list of columns or relations has these beside a name such as `password`. */
const sqlType = /^(?:uuid|table|(?:var)?char(?:\(\d+\))?)$/;

function findBesideName({ text, from }: Piece): readonly Span[] {
  const name = /[\w.-]+/.exec(text)?.[0] ?? '';
  return besideName
    .flatMap((form) => locateGroups(form, text))
    .filter((span) => isSecretCell(name, text.slice(span.from, span.to)))
    .map((span) => ({ from: from + span.from, to: from + span.to }));
}

/**
 * Only a password has spaces. `PASS` is a test's result, `t` is a boolean, and a column such as `session` or `key` mostly
 * has names.
 */
function isSecretCell(name: string, value: string): boolean {
  if (sqlType.test(value)) return false;
  if (value.includes(' ') && classifyName(name) !== 'password') return false;
  const isLikely = namesSecret(name) || /[A-Za-z\d]{16}/.test(value);
  return isLikely && name !== 'PASS' && value.length > 1 && isNamedSecret(name, value);
}
