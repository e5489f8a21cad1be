// Finds secrets and telling pieces of them in a text, however it is wrapped, coloured or escaped.
import { type Needle, tellingWeight, weightOf } from './needles.ts';
import { type Skeleton, skeletonsOf } from './skeleton.ts';
import { shortestPiece } from './spellings.ts';
import type { Prefix, SubstringIndex } from './substring-index.ts';

export interface Found {
  readonly name: string;
  readonly from: number;
  readonly to: number;
}

/** Fewer bytes may come together by chance from several words or lines. */
export const unmistakableLength = 12;

// `…` follows a value that the runner has truncated. Other programs use dots, but so does every progress message.
const cutMark = /(?:(?:\\{1,8}[ux]?|%|&#?)\w{0,4}|[ "'+\\]{1,8})?(?=\u2026)|(?=(\.\.\.))/y;

/** They may overlap. */
export function findPieces(text: string, index: SubstringIndex<Needle>): readonly Found[] {
  const found: Found[] = [];
  const add = (next: Found | undefined): void => {
    if (next === undefined) return;
    // A piece is found again with each further byte.
    const last = found.at(-1);
    if (last?.from === next.from && last.to <= next.to) found.pop();
    found.push(next);
  };
  for (const skeleton of skeletonsOf(text)) {
    const seen = { text, skeleton };
    index.scan(skeleton.bytes, shortestPiece, (end, length, { place, start, whole }) => {
      if (whole) add(locate(seen, end, whole.length, whole));
      if (place && weigh(place, length) >= tellingWeight)
        add(locatePiece(seen, end, length, place));
      if (start) add(locateCut(seen, end, start));
    });
  }
  return found;
}

interface Seen {
  readonly text: string;
  readonly skeleton: Skeleton;
}

/** Of the last `length` bytes of a prefix. */
function weigh({ entry: { weights }, length: end }: Prefix<Needle>, length: number): number {
  return (weights[end] ?? 0) - (weights[end - length] ?? 0);
}

/** The place in the text of the last `length` bytes of a prefix, which end before byte `end` of the skeleton. */
function locate(
  { text, skeleton }: Seen,
  end: number,
  length: number,
  { entry, length: reach }: Prefix<Needle>,
): Found | undefined {
  let from = skeleton.from[end - length] ?? 0;
  let to = skeleton.to[end - 1] ?? 0;
  if (length < unmistakableLength && isScattered(text.slice(from, to), entry)) return undefined;
  if (length === reach) from -= matchAt(entry.before, text, from)?.[1]?.length ?? 0;
  if (reach === entry.bytes.length) to += matchAt(entry.after, text, to)?.[0].length ?? 0;
  return { name: entry.name, from, to };
}

/** A piece may reach into the next word by chance, or begin in the one before. Those words are left as they are. */
function locatePiece(
  seen: Seen,
  end: number,
  length: number,
  place: Prefix<Needle>,
): Found | undefined {
  const found = locate(seen, end, length, place);
  if (found === undefined) return undefined;
  const { name, from, to } = found;
  const head = length === place.length ? '' : matchAt(endOfWord, seen.text, from)?.[0];
  const isAtEnd = place.length === place.entry.bytes.length;
  const tail = isAtEnd ? '' : matchAt(startOfWord, seen.text, to)?.[1];
  return { name, from: from + (head?.length ?? 0), to: to - (tail?.length ?? 0) };
}

const endOfWord = /(?<=\w)\w{1,2}\s{1,80}/y;
const startOfWord = /(?=\w)(?<=(\s{1,80}\w{1,2}))/y;

/** Whether a short match consists of separate words, or of a column of single characters. */
function isScattered(match: string, { hasBlank }: Needle): boolean {
  const lines = match.split('\n').map((line) => line.trim());
  if (lines.length > 2 && lines.every((line) => line.length <= 1)) return true;
  return !hasBlank && lines.some((line) => /[ \t]/.test(line));
}

/** Even a short beginning of a secret is masked where a cut has left it. */
function locateCut(seen: Seen, end: number, start: Prefix<Needle>): Found | undefined {
  if (start.length < shortestPiece) return undefined;
  const to = seen.skeleton.to[end - 1] ?? 0;
  const cut = matchAt(cutMark, seen.text, to);
  if (cut === null) return undefined;
  const least = cut[1] === undefined ? shortestPiece * weightOf.word : tellingWeight / 2;
  if (weigh(start, start.length) < least) return undefined;
  const found = locate(seen, end, start.length, start);
  return found && { ...found, to: Math.max(found.to, to + cut[0].length) };
}

function matchAt(sticky: RegExp, text: string, at: number): RegExpExecArray | null {
  sticky.lastIndex = at;
  return sticky.exec(text);
}
