// Matches one expected line against one line of output.

import type { Placeholder } from '../../model/expectation.ts';
import { cellBorder, isRule, shortenRule } from '../../model/table.ts';
import {
  findEnds,
  fixedEnd,
  type Piece,
  type PiecesLine,
  toPieces,
  withPadding,
} from './line-shape.ts';
import { rejectValue, type Variables } from './placeholder.ts';

export type LineMatch =
  | { readonly kind: 'match'; readonly captured: readonly (readonly [string, string])[] }
  /** `reason` is present if the line has the right structure and only a value is wrong. */
  | { readonly kind: 'mismatch'; readonly reason?: string };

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
    if (reason !== undefined) return { kind: 'mismatch', reason };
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

/** Compares cell by cell. If a value has a bar of its own, the cells cannot be told apart, and the row is one cell. */
function readRow(
  { pieces, columns }: PiecesLine,
  line: string,
  variables: Variables,
): readonly Extent[] | undefined {
  const cells = splitCells(pieces);
  const texts = line.split(cellBorder);
  // Without borders, only the sample's own blanks show where an empty cell is.
  if (columns === 'blanks' || cells.length !== texts.length)
    return readCell(pieces, line, variables) ?? readExtents(toPieces({ pieces }, variables), line);
  const extents = cells.map((cell, at) => readCell(cell, texts[at] ?? '', variables));
  return extents.every((each) => each !== undefined) ? extents.flat() : undefined;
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

function readCell(cell: Cell, text: string, variables: Variables): readonly Extent[] | undefined {
  const pieces = cell
    .map((piece, at) => (at === 0 && typeof piece === 'string' ? piece.trimStart() : piece))
    .filter((piece) => piece !== '');
  const padded = withPadding(toPieces({ pieces }, variables));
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
    const end = fixedEnd(piece, line, from) ?? canEnd[index + 1]?.indexOf(1, from + 1) ?? -1;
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
