// Changes one line of a text, and takes a change back while keeping later ones. The functions are pure.
import { diffArrays } from 'diff';

/** Why a text cannot be edited. The message continues "FILE on NODE". */
export class EditConflict extends Error {}

/** Returns the lines with their line breaks. */
function splitLines(text: string): string[] {
  return text.match(/[^\n]*\n|[^\n]+/g) ?? [];
}

function trimBreak(line: string): string {
  return line.replace(/\r?\n$/, '');
}

/** Returns whether the text has these whole lines in a row, whatever its line breaks are. */
function hasLines(text: string, lines: string): boolean {
  return `\n${text.replaceAll('\r\n', '\n')}\n`.includes(`\n${lines}\n`);
}

/** Gives new lines the line breaks that the text has. */
function matchBreaks(text: string, lines: string): string {
  return lines.replace(/\r?\n/g, /\r?\n/.exec(text)?.[0] ?? '\n');
}

/** Replaces a line that occurs exactly once. A text that has the replacement already is left as it is. */
export function replaceLine(text: string, line: string, replacement: string): string {
  const lines = splitLines(text);
  const found = lines.flatMap((one, at) => (trimBreak(one) === line ? [at + 1] : []));
  // A replacement may contain the line itself, which must not be replaced a second time.
  const isLineGone = found.length === 0 || hasLines(replacement, line);
  if (isLineGone && hasLines(text, replacement)) return text;
  if (found.length === 0) throw new EditConflict(`has no line ${JSON.stringify(line)}`);
  if (found.length > 1)
    throw new EditConflict(`has that line ${found.length} times: lines ${found.join(', ')}`);
  return lines
    .map((one) =>
      trimBreak(one) === line ? matchBreaks(text, replacement) + one.slice(line.length) : one,
    )
    .join('');
}

export function appendLines(text: string, lines: string): string {
  if (hasLines(text, lines)) return text;
  return text + matchBreaks(text, `${/[^\n]$/.test(text) ? '\n' : ''}${lines}\n`);
}

function compareLines(from: string, to: string) {
  return diffArrays(splitLines(from), splitLines(to), {
    comparator: (left, right) => trimBreak(left) === trimBreak(right),
  });
}

/** Returns only the changed lines, because their neighbours may hold secrets. */
export function listChangedLines(from: string, to: string): readonly string[] {
  return compareLines(from, to).flatMap(({ added, removed, value }) =>
    added || removed ? value.map((line) => `${added ? '+' : '-'}${trimBreak(line)}`) : [],
  );
}

/** Returns for each line of `from` its index in `to`, or -1. */
function traceLines(from: string, to: string): readonly number[] {
  let at = 0;
  return compareLines(from, to).flatMap(({ added, removed, value }) => {
    const places = value.map(() => (removed ? -1 : at++));
    return added ? [] : places;
  });
}

/** Returns the text of lines that come back, ready to be put below `above`. */
function formatReturning(lines: readonly string[], above: string, text: string): string {
  const lineBreak = /[^\n]$/.test(above) ? '\n' : '';
  return matchBreaks(text, `${lineBreak}${lines.map(trimBreak).join('\n')}\n`);
}

/**
 * Returns `current` without the change from `before` to `after`, or null if a line of that change has changed since.
 *
 * `ifPlaceIsTaken` says what to do if the change has only removed lines somewhere, and new ones stand there now, which
 * may be their successors.
 */
export function revertLines(
  before: string,
  after: string,
  current: string,
  ifPlaceIsTaken: 'keep-both' | 'conflict' = 'keep-both',
): string | null {
  if (current === after || current === before) return before;
  const places = traceLines(after, current);
  const lines = splitLines(current);
  // Slot 0 is for what goes above the first line.
  const slots = ['', ...lines];
  // `at` counts the lines of `after`, and `slot` is the last place of `current` that one of them has.
  let at = 0;
  let slot = 0;
  let isReplacing = false;
  for (const { added, removed, value } of compareLines(after, before)) {
    if (added) {
      const nextKept = places.slice(at).find((place) => place >= 0) ?? lines.length;
      if (ifPlaceIsTaken === 'conflict' && !isReplacing && nextKept > slot) return null;
      slots[slot] += formatReturning(value, slots[slot] ?? '', current);
      continue;
    }
    const own = places.slice(at, at + value.length);
    at += value.length;
    isReplacing = removed;
    if (removed && own.includes(-1)) return null;
    for (const place of own) {
      if (removed) slots[place + 1] = '';
      slot = Math.max(slot, place + 1);
    }
  }
  return slots.join('');
}

/** Returns the comment at the top of a file that says that a tool writes it. */
export function findManagedHeader(text: string): string | undefined {
  const sign =
    /\b(puppet|chef|ansible|salt(stack)?|cloud-init|managed by|do not (edit|modify))(\b|_)/i;
  return text
    .split('\n', 15)
    .find((line) => /^\s*(#|;|\/\/)/.test(line) && sign.test(line))
    ?.trim();
}
