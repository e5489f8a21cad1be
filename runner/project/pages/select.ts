// Applies filters to the pages. If nothing is left, the error says which filter removed what.
import { NothingToDo } from '../../errors.ts';
import { closestWord } from '../../model/closest-word.ts';

export interface Filter<T> {
  /** The option as the caller typed it, such as `--tag disk`. */
  readonly name: string;
  readonly apply: (items: readonly T[]) => readonly T[];
  /** Leaving nothing is no mistake of the caller. */
  readonly mayBeEmpty?: true;
}

/** Throws if nothing is left, but for a shard: an empty run must not look successful. `noun` in the singular. */
export function select<T>(
  items: readonly T[],
  filters: readonly Filter<T>[],
  noun: string,
): readonly T[] {
  let left = items;
  const story: string[] = [];
  for (const { name, apply, mayBeEmpty = false } of filters) {
    left = apply(left);
    if (left.length === 0 && mayBeEmpty) return [];
    story.push(`\`${name}\` kept ${left.length === 0 ? 'none' : left.length}`);
    if (left.length === 0) {
      throw new NothingToDo(`No ${noun} selected: of ${items.length}, ${story.join(', ')}`);
    }
  }
  return left;
}

/** Selects items with any of the tags. A tag that no item has is an error, since it is probably misspelt. */
export function tagFilter<T>(
  tags: readonly string[],
  items: readonly T[],
  tagsOf: (item: T) => readonly string[],
): Filter<T> {
  requireTags(tags, items.flatMap(tagsOf));
  return {
    name: tags.map((tag) => `--tag ${tag}`).join(' '),
    apply: (left) => left.filter((item) => tagsOf(item).some((tag) => tags.includes(tag))),
  };
}

/** Selects items with none of the tags. */
export function skipTagFilter<T>(
  tags: readonly string[],
  items: readonly T[],
  tagsOf: (item: T) => readonly string[],
): Filter<T> {
  requireTags(tags, items.flatMap(tagsOf));
  return {
    name: tags.map((tag) => `--skip-tag ${tag}`).join(' '),
    apply: (left) => left.filter((item) => !tagsOf(item).some((tag) => tags.includes(tag))),
  };
}

function requireTags(tags: readonly string[], carried: readonly string[]): void {
  const known = [...new Set(carried)].toSorted();
  for (const tag of tags) {
    if (known.includes(tag)) continue;
    const closest = closestWord(tag, known);
    throw new NothingToDo(
      `Unexpected tag \`${tag}\`, expected a tag of one of the pages`,
      closest === undefined ? describeTags(known) : `did you mean \`${closest}\`?`,
    );
  }
}

function describeTags(known: readonly string[]): string {
  if (known.length === 0) return 'none of the pages has `tags` in its front matter';
  return `known tags: ${known.map((tag) => `\`${tag}\``).join(', ')}`;
}

export interface Shard {
  /** Starts at 1. */
  readonly index: number;
  readonly of: number;
}

/**
 * Selects every `of`-th item in the order of `keyOf`. All machines with the same pages get the same shards, whatever
 * the order of their arguments. The sizes of the shards differ by at most one.
 */
export function shardFilter<T>({ index, of }: Shard, keyOf: (item: T) => string): Filter<T> {
  return {
    name: `--shard ${index}/${of}`,
    // More machines than runbooks: this one has nothing to do, and its part of the report says so.
    mayBeEmpty: true,
    apply: (items) => {
      const ranked = items.toSorted((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
      const part = new Set(ranked.filter((_, rank) => rank % of === index - 1));
      return items.filter((item) => part.has(item));
    },
  };
}
