// Detects which files have changed since the last check.
import { statSync } from 'node:fs';

/** By absolute path, a value that changes with every save; undefined while the file does not exist. */
export type Versions = ReadonlyMap<string, string | undefined>;

export function versionsOf(paths: Iterable<string>): Versions {
  return new Map([...paths].map((path) => [path, versionOf(path)]));
}

/** Includes the modification time, so that saving an unchanged file also triggers a run. */
function versionOf(path: string): string | undefined {
  try {
    const { mtimeNs, size, ino } = statSync(path, { bigint: true });
    return `${mtimeNs}-${size}-${ino}`;
  } catch {
    return undefined;
  }
}

export type ChangeKind = 'changed' | 'added' | 'removed';

/** Paths whose versions differ, from either map. */
export function changesBetween(before: Versions, after: Versions): ReadonlyMap<string, ChangeKind> {
  const changes = new Map<string, ChangeKind>();
  for (const path of new Set([...before.keys(), ...after.keys()])) {
    const [old, now] = [before.get(path), after.get(path)];
    if (old === now) continue;
    changes.set(path, old === undefined ? 'added' : now === undefined ? 'removed' : 'changed');
  }
  return changes;
}
