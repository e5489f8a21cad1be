// One difference between two states of a host, with its evidence and the way to take it back.
import type { FileEntry } from './snapshot.ts';

/** Shell commands for shell/revert.sh. */
export type Step = { readonly run: string; readonly undo: string };
export type Plan = { readonly steps: readonly Step[]; readonly needsRestart: boolean };
/** Why only the owner may take a change back, and a command for them. */
export type Objection = { readonly reason: string; readonly command?: string };

/** How closely a change is tied to the service, before its errors and the other hosts are considered. */
export const ties = {
  none: 5,
  remote: 15,
  possible: 30,
  applied: 50,
  likely: 65,
  blocking: 85,
} as const;

export type Change = {
  /** A path, `unit:NAME`, `routes` and the like. */
  readonly object: string;
  readonly what: string;
  /** The parts of the object, which identify them from one record to the next. Default: `what`. */
  readonly keys?: readonly string[];
  /** Without secrets. */
  readonly diff: readonly string[];
  /** What makes it the same change on another host. Default: the diff. */
  readonly identity?: readonly string[];
  readonly tie: number;
  readonly why?: string | undefined;
  /** What the service's error would contain if this were the cause. */
  readonly clues?: readonly (string | RegExp)[];
  /** It has no effect on a process that is already running. */
  readonly isReadAtStart?: boolean;
  /** Files that are part of it, besides the object. */
  readonly savedIn?: readonly string[];
  readonly remedy: Plan | Objection;
};

export function quoteWords(...words: readonly string[]): string {
  return words
    .map((word) => (/^[\w/.:=@%,+-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`))
    .join(' ');
}

/** `like` gives a missing file its owner and mode. */
export function planWrite(
  path: string,
  now: FileEntry | undefined,
  like: FileEntry,
  text: string,
): Step {
  const content = Buffer.from(text, 'latin1').toString('base64');
  return {
    run: quoteWords(
      'write_file',
      path,
      now?.content ?? 'none',
      `${like.user}:${like.group}`,
      like.mode,
      content,
    ),
    undo: quoteWords('restore_file', path),
  };
}

export function planSwap(
  command: 'set_link' | 'set_access',
  path: string,
  from: string,
  to: string,
): Step {
  return { run: quoteWords(command, path, from, to), undo: quoteWords(command, path, to, from) };
}

export function subtract(lines: readonly string[], others: readonly string[]): readonly string[] {
  const known = new Set(others);
  return lines.filter((line) => !known.has(line));
}

export function formatDiff(
  removed: readonly string[],
  added: readonly string[],
): readonly string[] {
  return [...removed.map((line) => `- ${line}`), ...added.map((line) => `+ ${line}`)];
}

export function groupBy<Item>(
  items: readonly Item[],
  findKey: (item: Item) => string,
): ReadonlyMap<string, readonly [Item, ...Item[]]> {
  const groups = new Map<string, [Item, ...Item[]]>();
  for (const item of items) {
    const key = findKey(item);
    if (groups.has(key)) groups.get(key)?.push(item);
    else groups.set(key, [item]);
  }
  return groups;
}

/** As a whole word, name, address or path. */
export function mentions(text: string, word: string): boolean {
  if (word === '' || !text.includes(word)) return false;
  return new RegExp(`(?<!\\w)${word.replace(/[^\w]/g, '\\$&')}(?![\\w-])`).test(text);
}
