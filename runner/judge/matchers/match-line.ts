// Matches one expected line against one line of output.

import type { Placeholder } from '../../model/expectation.ts';
import { cellBorder, isRule, shortenRule } from '../../model/table.ts';
import {
  findEnds,
  fixedEnd,
  isFree,
  type Piece,
  type PiecesLine,
  toPieces,
  withPadding,
} from './line-shape.ts';
import { rejectValue, type Variables } from './placeholder.ts';

export type LineMatch =
  | { readonly kind: 'match'; readonly captured: readonly (readonly [string, string])[] }
  /** `reason` and `rejected` are present if the line has the right structure and only a value is wrong. */
  | { readonly kind: 'mismatch'; readonly reason?: string; readonly rejected?: Extent };

/**
 * The types alone determine which text each placeholder matches: from left to right, the shortest that lets the rest of
 * the line match. Conditions are evaluated afterwards for this one match. There is no search for another match that
 * meets them.
 */
export function matchLine(expected: PiecesLine, line: string, variables: Variables): LineMatch {
  const literal = literalOf(expected);
  if (line === literal) return sameText;
  if (expected.columns === undefined && literal !== undefined) return otherText;
  if (expected.columns && isRule(expected.source))
    return shortenRule(line) === shortenRule(expected.source) ? sameText : otherText;
  const extents =
    expected.columns === undefined
      ? readExtents(toPieces(expected, variables), line)
      : readRow(expected, line, variables);
  if (extents === undefined) return { kind: 'mismatch' };
  const captured: [string, string][] = [];
  for (const { placeholder, text } of extents) {
    const reason = rejectValue(placeholder, text, variables);
    if (reason !== undefined) return { kind: 'mismatch', reason, rejected: { placeholder, text } };
    if (placeholder.capture !== undefined) captured.push([placeholder.capture, text]);
  }
  return { kind: 'match', captured };
}

const sameText: LineMatch = { kind: 'match', captured: [] };
const otherText: LineMatch = { kind: 'mismatch' };

/** The only text that matches a line without placeholders. */
function literalOf({ pieces }: PiecesLine): string | undefined {
  const [first = '', second] = pieces;
  return typeof first === 'string' && second === undefined ? first.trimEnd() : undefined;
}

interface Extent {
  readonly placeholder: Placeholder;
  readonly text: string;
}

type Cell = readonly (string | Placeholder)[];

/** Matches the blanks on either side of a bar. */
const paddingAtBars = /\s+(?=\+?[|│])|(?<=[|│])\s+/;

/** Matches all blanks but those in a quoted text, such as `"a  b.txt"`. */
const paddingBetweenWords = /(?<!\s"[^\s"][^"]*)\s+|\s+(?![^"]*")/;

/** Compares cell by cell. If a value has a bar of its own, the cells cannot be told apart, and the row is one cell. */
function readRow(
  { pieces, columns, source }: PiecesLine,
  line: string,
  variables: Variables,
): readonly Extent[] | undefined {
  if (columns === 'blanks' && hasMovedFlag(source, line)) return undefined;
  const cells = splitCells(pieces);
  const texts = line.split(cellBorder);
  if (columns === 'blanks' || cells.length !== texts.length) {
    const padding = columns === 'blanks' ? paddingBetweenWords : paddingAtBars;
    // Without borders, only the sample's own blanks show where an empty cell is.
    return (
      readCell(pieces, line, variables, padding) ??
      readExtents(toPieces({ pieces }, variables), line)
    );
  }
  const extents = cells.map((cell, at) =>
    readCell(...dropLineBreak(cell, texts[at] ?? ''), variables),
  );
  return extents.every((each) => each !== undefined) ? extents.flat() : undefined;
}

/** Matches a first column that has one character other than a digit, as `M  ` and ` M ` of `git status --short`. */
const flagColumn = /^\s*[^\s\d]\s+/;

/** Padding makes a column wider. A flag that moves within a column of the same width says something else. */
function hasMovedFlag(source: string, line: string): boolean {
  const [expected, actual] = [source, line].map((text) => flagColumn.exec(text)?.[0]);
  return expected?.length === actual?.length && expected !== actual;
}

function splitCells(pieces: Cell): readonly Cell[] {
  const cells: (string | Placeholder)[][] = [[]];
  for (const piece of pieces) {
    const [first = '', ...others] = typeof piece === 'string' ? piece.split(cellBorder) : [piece];
    cells.at(-1)?.push(first);
    cells.push(...others.map((text) => [text]));
  }
  return cells;
}

/** psql ends a cell that goes on in the next line with a `+`, and puts the padding before that. */
function dropLineBreak(cell: Cell, text: string): readonly [Cell, string] {
  const last = cell.at(-1);
  if (typeof last !== 'string' || !last.endsWith('+') || !text.endsWith('+')) return [cell, text];
  return [cell.with(-1, last.slice(0, -1)), text.slice(0, -1)];
}

/** Ignores the blanks at both ends, and the number of those that `padding` matches. */
function readCell(
  cell: Cell,
  text: string,
  variables: Variables,
  padding?: RegExp,
): readonly Extent[] | undefined {
  const pieces = cell
    .map((piece, at) => (at === 0 && typeof piece === 'string' ? piece.trimStart() : piece))
    .filter((piece) => piece !== '');
  const exact = toPieces({ pieces }, variables);
  const padded = padding ? withPadding(exact, padding) : exact;
  // A null is printed as an empty cell.
  if (text.trim() === '' && padded.length === 1 && padded[0]?.placeholder?.source === '<any>')
    return [];
  return readExtents(padded, text.trim());
}

function readExtents(pieces: readonly Piece[], line: string): readonly Extent[] | undefined {
  if (!hasOuterText(pieces, line)) return undefined;
  const canEnd = findEnds(pieces, line);
  if (canEnd[0]?.[0] !== 1) return undefined;
  const extents: Extent[] = [];
  let from = 0;
  for (const [index, piece] of pieces.entries()) {
    const after = canEnd[index + 1];
    const end =
      (isFree(piece) ? after?.indexOf(1, from + 1) : fixedEnd(piece, line, from, after)) ?? -1;
    const { placeholder } = piece;
    if (placeholder) extents.push({ placeholder, text: line.slice(from, end) });
    from = end;
  }
  return extents;
}

/** A quick check that rules out most lines before the full match. */
function hasOuterText(pieces: readonly Piece[], line: string): boolean {
  const first = pieces[0]?.value ?? '';
  const last = pieces.at(-1)?.value ?? '';
  return line.startsWith(first) && line.endsWith(last);
}
