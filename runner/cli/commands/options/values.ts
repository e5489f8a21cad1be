// Parsers for option values. Invalid values are reported as commander's own usage errors.
import { InvalidArgumentError } from 'commander';
import { type AllowedClass, allowedClasses } from '../../../model/policy.ts';
import type { Shard } from '../../../project/pages/select.ts';

/** Collects the values of a repeatable option. */
export function collect(value: string, before: readonly string[] = []): readonly string[] {
  return [...before, value];
}

export function wholeNumber(min: number): (value: string) => number {
  return (value) => {
    const number = /^\d{1,6}$/.test(value) ? Number(value) : Number.NaN;
    if (number >= min) return number;
    throw new InvalidArgumentError(`Expected a whole number of at least ${min}.`);
  };
}

export function jobs(value: string): number | 'auto' {
  if (value === 'auto') return value;
  if (/^\d{1,6}$/.test(value) && Number(value) >= 1) return Number(value);
  throw new InvalidArgumentError('Expected a whole number of at least 1, or `auto`.');
}

export function shard(value: string): Shard {
  const [, index, of] = /^(\d{1,6})\/(\d{1,6})$/.exec(value) ?? [];
  const part = { index: Number(index), of: Number(of) };
  if (part.index >= 1 && part.index <= part.of) return part;
  throw new InvalidArgumentError('Expected a part and the number of parts, such as `1/3`.');
}

/** `NAME=VALUE`; the value may contain further `=`. */
export function assignment(
  value: string,
  before: Readonly<Record<string, string>> = {},
): Readonly<Record<string, string>> {
  const [, name, given] = /^([A-Za-z_]\w*)(?:=(.*))?$/s.exec(value) ?? [];
  // Secrets do not belong on a command line, which other users of the host can read.
  const text = given ?? process.env[name ?? ''];
  if (name === undefined || text === undefined)
    throw new InvalidArgumentError(
      'Expected `NAME=VALUE`, or the name of a variable that is set in the environment.',
    );
  if (Object.hasOwn(before, name))
    throw new InvalidArgumentError(`Expected one value for \`${name}\`, got two.`);
  return { ...before, [name]: text };
}

export function riskClass(
  value: string,
  before: readonly AllowedClass[] = [],
): readonly AllowedClass[] {
  const found = allowedClasses.find((name) => name === value);
  if (found !== undefined) return [...before, found];
  throw new InvalidArgumentError(`Allowed choices are ${allowedClasses.join(', ')}.`);
}
