// Determines which parts of an output line each piece of an expected line could match, by type alone.
import type { Placeholder, TextLine, ValueType } from '../../model/expectation.ts';
import { endOfPsqlValue } from '../../model/psql-values.ts';
import { endOfToken, type FixedType } from '../../model/value-type.ts';
import { resolveOperand, type Variables } from './placeholder.ts';

export type PiecesLine = Extract<TextLine, { kind: 'pieces' }>;

export interface Piece {
  readonly placeholder?: Placeholder;
  /** The placeholder only accepts this text. */
  readonly value?: string;
  /** It is the padding between two columns, and takes all blanks there. */
  readonly isPadding?: true;
  /** The literal text after a `<bytes>`. */
  readonly textAfter?: string;
}

export function toPieces(
  expected: Pick<PiecesLine, 'pieces'>,
  variables: Variables,
): readonly Piece[] {
  return trimLastPiece(expected.pieces).map((piece, index, pieces) => {
    const known = fixKnownValue(piece, variables);
    const next = pieces[index + 1];
    const mayTakeUnit = known.placeholder?.type === 'bytes' && typeof next === 'string';
    return mayTakeUnit ? { ...known, textAfter: next } : known;
  });
}

/**
 * For each piece, marks the positions (1 or 0) from which this piece and all later ones match up to the end of the
 * line. `mayEndAt`: where the last piece may end instead. Needs one pass from the right per piece, so the time is
 * at most pieces times characters.
 */
export function findEnds(
  pieces: readonly Piece[],
  line: string,
  mayEndAt?: (at: number) => boolean,
): readonly Uint8Array[] {
  let after = new Uint8Array(line.length + 1);
  if (mayEndAt) after = after.map((_, at) => Number(mayEndAt(at)));
  else after[line.length] = 1;
  const tables = [after];
  for (const piece of pieces.toReversed()) {
    const here = new Uint8Array(line.length + 1);
    if (isFree(piece)) fillFree(here, after, line, isWithoutBlanks(piece.placeholder?.type));
    else fillFixed(here, after, line, piece);
    tables.unshift(here);
    after = here;
  }
  return tables;
}

/** One or more characters: any, or for words only non-blank ones. */
function fillFree(here: Uint8Array, after: Uint8Array, line: string, isWord: boolean): void {
  let isReachable = false;
  for (let at = line.length - 1; at >= 0; at -= 1) {
    isReachable ||= after[at + 1] === 1;
    if (isWord && isBlank(line, at)) isReachable = false;
    if (isReachable) here[at] = 1;
  }
}

function fillFixed(here: Uint8Array, after: Uint8Array, line: string, piece: Piece): void {
  for (let at = line.length; at >= 0; at -= 1) {
    if (fixedEnd(piece, line, at, after) !== undefined) here[at] = 1;
  }
}

/**
 * Returns the end of a piece whose length is determined by its own characters, if `after` marks that the next piece can
 * begin there. A value is read in its usual form first, so that `<bytes> bytes` leaves the word to the page.
 */
export function fixedEnd(
  piece: Piece,
  line: string,
  from: number,
  after: Uint8Array | undefined,
): number | undefined {
  const usual = usualEnd(piece, line, from);
  if (usual !== undefined && after?.[usual] === 1) return usual;
  if (piece.value !== undefined || piece.placeholder === undefined) return undefined;
  const end = endOfPsqlValue(piece.placeholder.type, line, from);
  return end !== undefined && after?.[end] === 1 ? end : undefined;
}

function usualEnd(piece: Piece, line: string, from: number): number | undefined {
  if (piece.isPadding) return endOfPadding(line, from);
  if (piece.value !== undefined) {
    return line.startsWith(piece.value, from) ? from + piece.value.length : undefined;
  }
  const type = piece.placeholder?.type ?? 'any';
  const end = isFreeType(type) ? undefined : endOfToken(type, line, from);
  const { textAfter = '' } = piece;
  if (end === undefined || textAfter.length < 2 || line.startsWith(textAfter, end)) return end;
  // In `<bytes> B free`, the page itself spells out what would be the value's unit.
  const blank = line.slice(from, end).indexOf(' ');
  return blank > 0 && line.startsWith(textAfter, from + blank) ? from + blank : end;
}

/** Padding begins only at the first of its blanks, so that no value ends with one, and no blank is read twice. */
function endOfPadding(line: string, from: number): number | undefined {
  if (from > 0 && isBlank(line, from - 1)) return undefined;
  let end = from;
  while (end < line.length && isBlank(line, end)) end += 1;
  return end > from ? end : undefined;
}

/** Returns the pieces of a table's row, in which any number of blanks may stand where `padding` matches. */
export function withPadding(pieces: readonly Piece[], padding: RegExp): readonly Piece[] {
  return pieces.flatMap((piece): readonly Piece[] => {
    if (piece.placeholder !== undefined) return [piece];
    const parts = (piece.value ?? '').split(padding);
    return parts.flatMap((value, at) => [
      ...(at > 0 ? [{ value: '', isPadding: true } as const] : []),
      ...(value === '' ? [] : [{ value }]),
    ]);
  });
}

export function isFree(piece: Piece): boolean {
  return piece.value === undefined && isFreeType(piece.placeholder?.type ?? 'any');
}

function isFreeType(type: ValueType): type is Exclude<ValueType, FixedType> {
  return type === 'any' || type === 'string' || type === 'list' || isWithoutBlanks(type);
}

export function isWithoutBlanks(type: ValueType | undefined): boolean {
  return type === 'word' || type === 'secret';
}

export function isBlank(line: string, at: number): boolean {
  const code = line.charCodeAt(at);
  return code <= 32 || (code > 127 && /\s/.test(line.charAt(at)));
}

/** `<$NAME>` matches the captured text. If NAME is unknown it matches any word, so that a later check can report it. */
function fixKnownValue(piece: string | Placeholder, variables: Variables): Piece {
  if (typeof piece === 'string') return { value: piece };
  if (!piece.equals) return { placeholder: piece };
  const value = resolveOperand(piece.equals, variables);
  return value === undefined
    ? { placeholder: { ...piece, type: 'word' } }
    : { placeholder: piece, value };
}

/** Trailing white space is ignored on both sides. */
function trimLastPiece(
  pieces: readonly (string | Placeholder)[],
): readonly (string | Placeholder)[] {
  const last = pieces.at(-1);
  if (typeof last !== 'string') return pieces;
  const trimmed = last.trimEnd();
  return trimmed === '' ? pieces.slice(0, -1) : [...pieces.slice(0, -1), trimmed];
}
