// Converts schema errors of a config to sentences that name the key.

import type { z } from 'zod';
import { closestWord } from '../../model/closest-word.ts';
import { oneOf } from '../../model/one-of.ts';
import { runbookConfigSchema } from './config-schema.ts';

/** One line per issue. */
export function describeIssues(issues: readonly z.core.$ZodIssue[], file: string): string {
  const lines = issues.flatMap(describe).map(([what, expected]) => {
    return `Unexpected ${what} in \`${file}\`, ${expected}`;
  });
  return [...new Set(lines)].join('\nerror: ');
}

type Sentence = readonly [what: string, expected: string];

function describe(issue: z.core.$ZodIssue): readonly Sentence[] {
  const nested = issue.code === 'invalid_union' ? nearestBranch(issue) : undefined;
  if (nested !== undefined) return nested.flatMap(describe);
  const path = issue.path.map(String);
  if (issue.code === 'unrecognized_keys') {
    return issue.keys.map((key) => {
      const known = listKeys(runbookConfigSchema, path);
      const closest = closestWord(key, known);
      const expected = closest === undefined ? oneOf(known) : `\`${closest}\``;
      return [`key \`${[...path, key].join('.')}\``, `expected ${expected}`];
    });
  }
  const where = path.length === 0 ? '`config`' : `\`${path.join('.')}\``;
  if (issue.code === 'invalid_key') return [[`name ${where}`, reasonOf(issue.issues[0] ?? issue)]];
  return [[`value of ${where}`, reasonOf(issue)]];
}

function reasonOf({ message }: z.core.$ZodIssue): string {
  return message.replace(/^Invalid (input|option): /, '');
}

/** If a value may have several types, returns the issues for the most likely one, such as the object type. */
function nearestBranch(
  issue: Extract<z.core.$ZodIssue, { code: 'invalid_union' }>,
): readonly z.core.$ZodIssue[] | undefined {
  const meant = issue.errors.find((branch) =>
    branch.some(({ code, path }) => code === 'unrecognized_keys' || path.length > 0),
  );
  return meant?.map((inner) => ({ ...inner, path: [...issue.path, ...inner.path] }));
}

/** Returns the keys that a schema allows in the object at a path. */
function listKeys(schema: z.core.$ZodType, path: readonly string[]): readonly string[] {
  const { def } = (schema as z.core.$ZodTypes)._zod;
  const [key, ...rest] = path;
  switch (def.type) {
    case 'optional':
      return listKeys(def.innerType, path);
    case 'union':
      return def.options.flatMap((option) => listKeys(option, path));
    case 'array':
      return listKeys(def.element, rest);
    case 'record':
      return listKeys(def.valueType, rest);
    case 'object': {
      if (key === undefined) return Object.keys(def.shape);
      const value = def.shape[key];
      return value === undefined ? [] : listKeys(value, rest);
    }
    default:
      return [];
  }
}
