// Validates the value of a parameter.

import type { ValueType } from './expectation.ts';
import { elementsOf } from './list-value.ts';
import type { Parameter } from './parameter.ts';
import { isOfType } from './value-type.ts';

/** Minimum length of a secret. Shorter ones cannot be masked, because they would match other text by chance. */
export const shortestSecret = 4;

/** The reason why the value is invalid, as one sentence; undefined if it is valid. */
export function refuseValue(parameter: Parameter, value: string): string | undefined {
  const wanted = wantedInstead(parameter, value);
  if (wanted === undefined) return undefined;
  const { name, type } = parameter;
  const shown = type === 'secret' ? '' : ` \`${value}\``;
  return `Unexpected value${shown} for \`${name}\`, expected ${wanted}`;
}

/** Completes *expected …*; undefined if the value is valid. */
export function wantedInstead(
  parameter: Pick<Parameter, 'type' | 'choices' | 'pattern' | 'default'>,
  value: string,
): string | undefined {
  const { type, choices, pattern } = parameter;
  if (value === '' && parameter.default === '') return undefined;
  if (value.includes('\0')) return 'text without NUL characters';
  if (type === 'secret' && value.length < shortestSecret)
    return `at least ${shortestSecret} characters: shorter secrets cannot be masked`;
  if (!isOfType(type, value)) return nouns[type];
  const [values, each] = type === 'list' ? [elementsOf(value), ' for each element'] : [[value], ''];
  if (choices !== undefined && !values.every((one) => choices.includes(one)))
    return `${choices.map((choice) => `\`${choice}\``).join(' or ')}${each}`;
  const form = pattern === undefined ? undefined : new RegExp(`^(?:${pattern})$`, 'u');
  if (form !== undefined && !values.every((one) => form.test(one)))
    return `a match of \`${pattern}\`${each}`;
  return undefined;
}

const nouns: Readonly<Record<ValueType, string>> = {
  any: 'some text',
  string: 'some text',
  word: 'one word without white space',
  secret: 'one word without white space',
  list: 'words separated by spaces or commas',
  integer: 'an integer such as `3`',
  number: 'a number such as `0.25`',
  boolean: '`true` or `false`',
  timestamp: 'a time such as `2026-01-05T10:00:00Z`',
  duration: 'a duration such as `90s`',
  bytes: 'a number of bytes such as `512Mi`',
  percent: 'a percentage such as `55%`',
};
