// The difference between two JSON values, so that a journal grows with its steps and not with their square.
import type { Patch } from './journal-entry.ts';

type Path = Patch[number]['path'];
type Container = Record<string | number, unknown>;

function isContainer(value: unknown): value is Container {
  return typeof value === 'object' && value !== null;
}

export function createPatch(before: unknown, after: unknown, path: Path = []): Patch {
  if (before === after) return [];
  if (after === undefined) return [{ path }];
  if (!isContainer(before) || !isContainer(after) || Array.isArray(before) !== Array.isArray(after))
    return [{ path, value: after }];
  const keys = [...new Set([...Object.keys(after), ...Object.keys(before)])];
  return keys.flatMap((key) =>
    createPatch(before[key], after[key], [...path, Array.isArray(after) ? Number(key) : key]),
  );
}

export function applyPatch(before: unknown, patch: Patch): unknown {
  return patch.reduce((whole, { path, value }) => replaceAt(whole, path, value), before);
}

function replaceAt(whole: unknown, [key, ...rest]: Path, value: unknown): unknown {
  if (key === undefined) return value;
  const { [key]: old, ...others } = isContainer(whole) ? whole : {};
  const part = replaceAt(old, rest, value);
  if (!Array.isArray(whole)) return part === undefined ? others : { ...others, [key]: part };
  return part === undefined ? whole.slice(0, Number(key)) : whole.toSpliced(Number(key), 1, part);
}
