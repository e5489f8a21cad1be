// Checks whether an expected line occurs anywhere inside a line of output.
import type { Placeholder } from '../../model/expectation.ts';
import { operandsOf } from '../../model/placeholders.ts';
import { isPsqlValue } from '../../model/psql-values.ts';
import { isOfType } from '../../model/value-type.ts';
import {
  findEnds,
  fixedEnd,
  isBlank,
  isFree,
  isWithoutBlanks,
  type Piece,
  type PiecesLine,
  toPieces,
} from './line-shape.ts';
import { rejectValue, resolveOperand, unset, type Variables } from './placeholder.ts';
import { markNumbers } from './written-numbers.ts';

type Captured = readonly (readonly [name: string, value: string])[];

export type Occurrence =
  | { readonly kind: 'found'; readonly captured: Captured }
  | { readonly kind: 'none' }
  /** A required variable was never captured. */
  | { readonly kind: 'unknown'; readonly reason: string };

/**
 * Tries every possible start: in `error 3, error 7`, the first match of `error <integer above 5>` does not hold, but
 * the second does. A placeholder at either end matches a whole word. `wholeWords`: so does text, and `connected` is
 * not found in `disconnected`, nor `1` in `1,500`.
 */
export function findInLine(
  wanted: PiecesLine,
  line: string,
  variables: Variables,
  { wholeWords = false } = {},
): Occurrence {
  const missing = findUnset(wanted, variables);
  if (missing !== undefined) return { kind: 'unknown', reason: missing };
  const [captured] = findAllInLine(wanted, line, variables, wholeWords);
  return captured === undefined ? { kind: 'none' } : { kind: 'found', captured };
}

/** What each occurrence captures, from left to right. */
export function* findAllInLine(
  wanted: Pick<PiecesLine, 'pieces'>,
  line: string,
  variables: Variables,
  wholeWords: boolean,
): Iterable<Captured> {
  const pieces = toPieces(wanted, variables);
  const literals = pieces.flatMap(({ value }) => value ?? []);
  if (!literals.every((text) => line.includes(text))) return;
  const numbers = wholeWords ? markNumbers(line) : [];
  const isInside = (at: number): boolean =>
    wholeWords && (numbers[at] === 1 || isInsideWord(line, at));
  const ends = findEnds(pieces, line, (at) => !isInside(at));
  const next = ends.map(nextOnes);
  for (let at = next[0]?.[0] ?? -1; at >= 0; at = next[0]?.[at + 1] ?? -1) {
    if (!canBegin(pieces[0], line, at)) continue;
    const held = holdsAt(pieces, line, at, { ends, next }, variables);
    if (held === undefined) continue;
    if (isInside(at) || isInside(held.end) || held.joints.some((joint) => numbers[joint] === 1))
      continue;
    yield held.captured;
  }
}

/** Hyphens and inner dots belong to a word: `db-1` is neither `db-10` nor `db-1.example`. */
function isInsideWord(line: string, at: number): boolean {
  const [before, after] = [line.slice(Math.max(0, at - 2), at), line.slice(at, at + 2)];
  if (/\w\.$/.test(before)) return /^\w/.test(after);
  return /[\p{L}\d_-]$/u.test(before) && /^(?:[\p{L}\d_-]|\.\w)/u.test(after);
}

function findUnset({ pieces }: PiecesLine, variables: Variables): string | undefined {
  for (const piece of pieces) {
    if (typeof piece === 'string') continue;
    const missing = operandsOf(piece).find(
      (operand) => resolveOperand(operand, variables) === undefined,
    );
    if (missing !== undefined) return unset(missing, piece.source);
  }
  return undefined;
}

/** For each position, the nearest marked position from there on, or -1. */
function nextOnes(marks: Uint8Array): Int32Array {
  const next = new Int32Array(marks.length + 1).fill(-1);
  for (let at = marks.length - 1; at >= 0; at -= 1) {
    next[at] = marks[at] === 1 ? at : (next[at + 1] ?? -1);
  }
  return next;
}

/** Text may start anywhere, but a value not inside another one: `-17` does not contain `7`. */
function canBegin(first: Piece | undefined, line: string, at: number): boolean {
  if (first === undefined || first.value !== undefined || at === 0) return true;
  if (isFree(first)) return isWithoutBlanks(first.placeholder?.type) && isBlank(line, at - 1);
  return !/[\w.+-]/.test(line.charAt(at - 1));
}

/** `joints`: where two placeholders meet without text between them. */
function holdsAt(
  pieces: readonly Piece[],
  line: string,
  at: number,
  { ends, next }: { readonly ends: readonly Uint8Array[]; readonly next: readonly Int32Array[] },
  variables: Variables,
):
  | { readonly end: number; readonly captured: Captured; readonly joints: readonly number[] }
  | undefined {
  const joints: number[] = [];
  const captured: [string, string][] = [];
  let from = at;
  for (const [index, piece] of pieces.entries()) {
    const isLast = index === pieces.length - 1;
    const end = isFree(piece)
      ? isLast
        ? endOfFree(piece.placeholder, line, from)
        : (next[index + 1]?.[from + 1] ?? -1)
      : (fixedEnd(piece, line, from, ends[index + 1]) ?? -1);
    if (end < 0 || isStray(pieces, index, line, [from, end])) return undefined;
    const [{ placeholder }, text] = [piece, line.slice(from, end)];
    if (placeholder && rejectValue(placeholder, text, variables) !== undefined) return undefined;
    if (placeholder?.capture !== undefined) captured.push([placeholder.capture, text]);
    if (placeholder && pieces[index + 1]?.placeholder) joints.push(end);
    from = end;
  }
  return { end: from, captured, joints };
}

/** Matches the `(3 rows)` below a table of psql, whose number is no size. */
const rowCount = /^\(\d+ rows?\)$/;

/**
 * Returns whether a value may be something else, as `10:42:52` in a line of a log is no duration. One in psql's form counts
 * only if it fills a cell, or if words of the page stand beside it.
 */
function isStray(
  pieces: readonly Piece[],
  index: number,
  line: string,
  [from, end]: readonly [number, number],
): boolean {
  const { placeholder, value } = pieces[index] ?? {};
  if (placeholder === undefined || value !== undefined) return false;
  if (placeholder.type === 'bytes' && rowCount.test(line)) return true;
  const text = line.slice(from, end);
  if (isOfType(placeholder.type, text) || !isPsqlValue(placeholder.type, text)) return false;
  if ([pieces[index - 1], pieces[index + 1]].some((piece) => piece?.value?.trim())) return false;
  const edges = [line.slice(0, from).trimEnd().slice(-1), line.slice(end).trimStart().charAt(0)];
  return !edges.every((edge) => ['', '|', '│'].includes(edge));
}

function endOfFree(placeholder: Placeholder | undefined, line: string, from: number): number {
  if (!isWithoutBlanks(placeholder?.type)) return line.length;
  let end = from;
  while (end < line.length && !isBlank(line, end)) end += 1;
  return end;
}
