// The other names under which a value may reach a page. Its steps only know the current one.
import type { Parameter } from './parameter.ts';

type Named = Pick<Parameter, 'name' | 'aliases'>;
type Values = Readonly<Record<string, string>>;

export function listNames({ name, aliases = [] }: Named): readonly string[] {
  return [name, ...aliases];
}

export function findValue(named: Named, values: Values): string | undefined {
  const key = listNames(named).find((name) => Object.hasOwn(values, name));
  return key === undefined ? undefined : values[key];
}

/** It quotes no value, because that may be a secret. */
export function describeConflict(named: Named, values: Values): string | undefined {
  const keys = listNames(named).filter((name) => Object.hasOwn(values, name));
  if (new Set(keys.map((key) => values[key])).size < 2) return undefined;
  return `${keys.map((key) => `\`${key}\``).join(' and ')} name the same parameter, but have different values`;
}

/** Conflicting values keep their names, so that they can be refused. */
export function renameAliases(all: readonly Named[], values: Values): Values {
  const renamed = Object.entries(values).map(([key, value]) => {
    const named = all.find(({ aliases }) => aliases?.includes(key));
    return [named && !describeConflict(named, values) ? named.name : key, value];
  });
  return Object.fromEntries(renamed);
}

export function omitAliases(all: readonly Named[], values: Values): Values {
  const aliases = all.flatMap((each) => each.aliases ?? []);
  return Object.fromEntries(Object.entries(values).filter(([key]) => !aliases.includes(key)));
}

/** A page that links to a remedy must supply what the rows of the remedy's own page capture, like a parameter. */
export function listAliasedCaptures(
  facts:
    | { readonly captureAliases?: Readonly<Record<string, readonly string[]>> | undefined }
    | undefined,
): readonly Parameter[] {
  return Object.entries(facts?.captureAliases ?? {}).map(([name, aliases]) => ({
    name,
    aliases,
    type: 'string',
    description: 'The rows of the linked page capture it too.',
    example: 'VALUE',
  }));
}
