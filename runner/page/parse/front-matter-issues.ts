// Converts schema errors in the front matter to diagnostics with positions.

import type { z } from 'zod';
import { closestWord } from '../../model/closest-word.ts';
import { oneOf } from '../../model/one-of.ts';
import type { Report } from './diagnostics.ts';
import { fixtureKeys, runbookKeys } from './front-matter.ts';
import type { FrontMatterYaml } from './front-matter-yaml.ts';
import { parameterKeys } from './parameter-schema.ts';
import { scenarioKeys } from './scenario-schema.ts';
import { spanInLine } from './source-text.ts';

export type FrontMatterKey = 'runbook' | 'fixture' | 'scenario';

export function reportIssue(
  yaml: FrontMatterYaml,
  key: FrontMatterKey,
  issue: z.core.$ZodIssue,
  report: Report,
): void {
  const path = [key, ...issue.path];
  const name = path.join('.');
  const known = knownKeys(key, issue.path);
  const owner = yaml.key([key]);
  const fallback = owner === undefined ? spanInLine(1, 1, 3) : yaml.spanOf(owner);
  if (issue.code === 'unrecognized_keys') {
    for (const unknown of issue.keys) {
      const node = yaml.key([...path, unknown]);
      const near = closestWord(unknown, known);
      report(
        'parse/unknown-key',
        node === undefined ? fallback : yaml.spanOf(node),
        `Unexpected key \`${unknown}\` in \`${name}\`, expected ${oneOf(near === undefined ? known : [near])}`,
        near === undefined ? undefined : `did you mean \`${near}\`?`,
      );
    }
    return;
  }
  if (issue.code === 'custom' && issue.params?.['of'] === 'key') {
    const at = yaml.key(path);
    report(
      'parse/invalid-value',
      at === undefined ? fallback : yaml.spanOf(at),
      `Unexpected name \`${String(path.at(-1))}\` in \`${path.slice(0, -1).join('.')}\`, ${issue.message}`,
    );
    return;
  }
  const node = yaml.node(path);
  if (issue.path.length > 0 && yaml.pair(path) === undefined && node === undefined) {
    const parent = yaml.key(path.slice(0, -1));
    report(
      'parse/missing-key',
      parent === undefined ? fallback : yaml.spanOf(parent),
      `Unexpected \`${path.slice(0, -1).join('.')}\` without \`${String(path.at(-1))}\`, ${issue.message}`,
    );
    return;
  }
  const whole = `expected ${key === 'runbook' ? '`true`, or ' : ''}keys such as \`${known[0]}\``;
  const expected = issue.path.length > 0 ? issue.message : whole;
  const found = node === undefined ? '' : yaml.sourceOf(node);
  const place = node === undefined || found === '' ? yaml.key(path) : node;
  report(
    'parse/invalid-value',
    place === undefined ? fallback : yaml.spanOf(place),
    found === ''
      ? `Unexpected \`${name}\` without a value, ${expected}`
      : `Unexpected value \`${found}\` of \`${name}\`, ${expected}`,
  );
}

function knownKeys(key: FrontMatterKey, path: readonly PropertyKey[]): readonly string[] {
  if (key !== 'runbook') return key === 'fixture' ? fixtureKeys : scenarioKeys;
  return path[0] === 'parameters' ? parameterKeys : runbookKeys;
}
