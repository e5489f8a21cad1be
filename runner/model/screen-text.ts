// How much of a command's output a reader sees at once, and whether a name is in it.

export const screenLines = 25;
/** A longer line wraps, so that output cannot fit on the screen by leaving out its line breaks. */
const screenColumns = 200;

export interface Streams {
  readonly stdout?: string | undefined;
  readonly stderr?: string | undefined;
}

/** Standard error comes first, because a command usually reports its progress there before it prints the result. */
export function joinStreams({ stdout = '', stderr = '' }: Streams): string {
  return [stderr, stdout]
    .map((text) => text.trimEnd())
    .filter((text) => text !== '')
    .join('\n');
}

/** Returns the beginning of the output that fits on one screen. */
export function cutFirstScreen(output: string): string {
  const shown: string[] = [];
  let linesLeft = screenLines;
  for (const line of output.split('\n')) {
    if (linesLeft <= 0) break;
    shown.push(line.slice(0, linesLeft * screenColumns));
    linesLeft -= Math.max(1, Math.ceil(line.length / screenColumns));
  }
  return shown.join('\n');
}

/** A name counts only as a whole: `db-1` is in `db-1:7432`, but not in `db-10` or `old-db-1`. */
export function hasName(text: string, name: string): boolean {
  if (name.trim() === '') return false;
  return new RegExp(`(?<![\\w-])${RegExp.escape(name)}(?![\\w-])`).test(text);
}
