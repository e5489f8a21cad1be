// Converts schema errors of a config to sentences that name the key.

import type { z } from 'zod';
import { closestWord } from '../../model/closest-word.ts';
import { oneOf } from '../../model/one-of.ts';
import type { RunbookConfig } from './runbook-config.ts';

const topLevel: Readonly<Record<keyof RunbookConfig, true>> = {
  path: true,
  env: true,
  passEnv: true,
  clients: true,
  folder: true,
  local: true,
  template: true,
  requiredKeys: true,
  reviewIntervalDays: true,
  secrets: true,
  alerts: true,
  docs: true,
  site: true,
  drill: true,
  rules: true,
  maxChangeLines: true,
  reuse: true,
  inputs: true,
  usage: true,
  pages: true,
  record: true,
  recordOutput: true,
  whatChanged: true,
  chat: true,
  defaultTarget: true,
  targets: true,
};

/** Valid keys by path; `*` matches any name. */
const knownKeys: Readonly<Record<string, readonly string[]>> = {
  '': Object.keys(topLevel),
  'template.*': ['title', 'contains', 'unless'],
  inputs: ['files', 'env', 'commands'],
  drill: ['within', 'pager', 'checks', 'endsWithin', 'heartbeats', 'alone', 'diagnosed'],
  'drill.pager': ['receiver', 'within'],
  site: ['folder', 'routes', 'examples'],
  alerts: ['rules', 'folder', 'url', 'generator', 'without', 'linkPrefix', 'linksGetLabels'],
  chat: ['webhook', 'format'],
  'targets.*': ['shell', 'lock', 'clients', 'env', 'secrets', 'policy', 'labels'],
  'targets.*.policy': ['unclassed', 'mutating', 'destructive'],
};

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
      const known = knownKeys[pattern(path)] ?? [];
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

function pattern(path: readonly string[]): string {
  return path.map((part, index) => (index === 1 ? '*' : part)).join('.');
}
