// The key of a test file or a check: a hash of everything that can change its result.
import { createHash } from 'node:crypto';
import { posix } from 'node:path';
import type { Group } from './groups.ts';

/** The hash of each file's content, by its path from the root of the project. */
export type Tree = ReadonlyMap<string, string>;

export function isTestFile(path: string): boolean {
  return /^test\/.*\.(?:test|e2e)\.ts$/.test(path);
}

export function matchesAny(path: string, patterns: readonly string[]): boolean {
  // `matchesGlob` alone is too slow for some thousand files and a hundred patterns.
  return patterns.some(
    (pattern) =>
      path.startsWith(/^[^*?{[]*/.exec(pattern)?.[0] ?? '') && posix.matchesGlob(path, pattern),
  );
}

export function groupOf(file: string, groups: readonly Group[]): Group | undefined {
  return groups.find(({ tests }) => matchesAny(file, tests));
}

/** The files that a group depends on: its own inputs, and all that no group names. */
export function inputsByGroup(
  paths: readonly string[],
  groups: readonly Group[],
  readByNoOther: readonly string[],
): ReadonlyMap<Group, readonly string[]> {
  const sources = paths.filter((path) => !isTestFile(path));
  const named = groups.map(({ inputs }) =>
    inputs === 'all' ? [] : sources.filter((path) => matchesAny(path, inputs)),
  );
  const claimed = new Set(named.flat());
  const unclaimed = sources.filter(
    (path) => !claimed.has(path) && !matchesAny(path, readByNoOther),
  );
  return new Map(
    groups.map((group, index) => [
      group,
      group.inputs === 'all' ? paths : [...(named[index] ?? []), ...unclaimed],
    ]),
  );
}

/** `also`: what is not a file, such as the version of Node. */
export function keyOf(paths: readonly string[], tree: Tree, also: unknown): string {
  const files = paths.toSorted().map((path) => [path, tree.get(path)]);
  return createHash('sha256')
    .update(JSON.stringify([files, also]))
    .digest('hex');
}

/** By test file. */
export function testKeys(
  tree: Tree,
  table: { readonly groups: readonly Group[]; readonly readByNoOther: readonly string[] },
  also: unknown,
): ReadonlyMap<string, string> {
  const paths = [...tree.keys()];
  const inputs = inputsByGroup(paths, table.groups, table.readByNoOther);
  const ofGroups = new Map([...inputs].map(([group, files]) => [group, keyOf(files, tree, also)]));
  return new Map(
    paths.filter(isTestFile).map((file) => {
      const group = groupOf(file, table.groups);
      if (group === undefined) throw new Error(`No group of tests has ${file}`);
      return [file, keyOf([file], tree, ofGroups.get(group))];
    }),
  );
}
