// Differences between templates and between files, without secrets. Pure functions.
import { listChangedLines, mayNameSecret, secretMarker } from '../../../../host/index.ts';

type Field = { readonly path: readonly string[]; readonly value: string };

const filePath = /^"?(\/[a-z0-9_.-]+){2,}"?$/;
const plainValue = /^"?(true|false|\d{1,5}[a-zA-Z]{0,3})"?$/;

/** List items go by their name where that is unique, so that inserting one does not change all others. */
export function listFields(value: unknown, path: readonly string[] = []): readonly Field[] {
  if (value === null || value === undefined) return [];
  if (typeof value !== 'object') return [{ path, value: String(value) }];
  const entries = Object.entries(value);
  if (entries.length === 0) return [{ path, value: '{}' }];
  const names = Array.isArray(value) ? value.map((item) => item?.name) : [];
  const isNamed = new Set(names.filter(Boolean)).size === entries.length;
  return entries.flatMap(([key, inner], at) =>
    listFields(inner, [...path, isNamed ? names[at] : key]),
  );
}

export function compareFields(before: unknown, after: unknown) {
  const [from, to] = [listFields(before), listFields(after)];
  const subtract = (sign: string, fields: readonly Field[], others: readonly Field[]) => {
    const known = new Set(others.map((field) => JSON.stringify(field)));
    return fields
      .filter((field) => !known.has(JSON.stringify(field)))
      .map((field) => ({
        path: field.path,
        line: `${sign} ${field.path.join('.')}: ${showField(field)}`,
      }));
  };
  return [...subtract('-', from, to), ...subtract('+', to, from)].sort((a, b) =>
    a.path.join().localeCompare(b.path.join()),
  );
}

function showField({ path, value }: Field): string {
  const [parent = '', key = ''] = path.slice(-2);
  if (key === 'value' && /^(env|httpHeaders)$/.test(path.at(-3) ?? ''))
    return showValue(
      /^\d+$/.test(parent) ? 'secret' : parent,
      value,
      /^(ENGRAM_|NODE_OPTIONS$)/.test(parent),
    );
  if (/^(annotations|options|volumeAttributes)$/.test(parent)) return showValue(key, value, false);
  if (!/^(command|args)$/.test(parent)) return value.replace(/\?.*/s, `?${secretMarker}`);
  // Any word may be the value of the option before it.
  const option = /^--[a-z-]+(=|$)/.exec(value)?.[0] ?? '';
  return option + showValue(option || 'secret', value.slice(option.length), false);
}

/** `isOwn`: a setting of the node, whose name tells whether it is secret. Those of other programs may not. */
function showValue(name: string, value: string, isOwn: boolean): string {
  if (value === '' || filePath.test(value)) return value;
  return !mayNameSecret(name) && (isOwn || plainValue.test(value)) ? value : secretMarker;
}

export function compareFiles(
  before: Readonly<Record<string, string>>,
  after: Readonly<Record<string, string>>,
): readonly string[] {
  return Object.keys({ ...before, ...after }).flatMap((file) =>
    listChangedLines(before[file] ?? '', after[file] ?? '').map(
      (line) => `${line[0]} ${file}: ${showLine(file, line.slice(1).trim())}`,
    ),
  );
}

function showLine(file: string, line: string): string {
  if (/^\[[a-z_.]+\]$/.test(line)) return line;
  const [, start, value = ''] = /^((?:# ?)?[\w.-]+(?:\s*=\s*|:\s+))([^=].*)$/.exec(line) ?? [];
  if (start === undefined) return showValue(file, line, false);
  return (
    start +
    showValue(start, value.replace(/\s+#.*/, ''), file === 'engram.toml' && !/^#|\{/.test(line))
  );
}

/** For messages and notes, which may quote a command line or a setting. */
export function hideAssignments(text: string): string {
  return text.replaceAll(
    /(--[\w-]+ (?!-)|[\w.-]+ ?= ?|"\w+": ?(?="))("[^"]*"|'[^']*'|\S+)/g,
    (_, name: string, value: string) =>
      name + showValue(name, value, !/^([A-Z_\d]+=|"value"|--(env|from-literal))/.test(name)),
  );
}
