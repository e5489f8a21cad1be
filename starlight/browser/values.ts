// The values that the commands of a page need: where they come from, whether they can be right, and how they get into a
// command. Nothing of this leaves the browser.
import { type Parameter as Declared, listNames, wantedInstead } from '../../runner/browser.ts';
import type { Need } from './step-data.ts';

/** A value that the reader sets once for the whole page; a shell variable in its commands. */
export type Parameter = Pick<Declared, 'name'> & Partial<Declared>;

export type Values = Readonly<Record<string, string>>;

/** What the link of an alert says. */
export interface Link {
  readonly values: Values;
  /** Why a label is not taken, by the name of its parameter. */
  readonly refusals: Readonly<Record<string, string>>;
  /** The labels that gave no value, as a query. They too tell one incident from another. */
  readonly otherLabels: string;
}

/** An alert's link carries its labels: `?node=node-2` is the value of the parameter with the label `node`. */
export function readLink(query: string, parameters: readonly Parameter[]): Link {
  const given = new URLSearchParams(query);
  const others = new URLSearchParams(query);
  const values: Record<string, string> = {};
  const refusals: Record<string, string> = {};
  for (const parameter of parameters) {
    const { name, label = name } = parameter;
    const [key = label, ...aliases] = listNames(parameter).filter((each) => given.has(each));
    const keys = [key, ...aliases];
    const [value, ...more] = new Set(
      keys.flatMap((each) => given.getAll(each)).map((each) => normalized(each, parameter)),
    );
    if (value === undefined) continue;
    const reason = more.length > 0 ? 'the link has several values for it' : flaw(value, parameter);
    if (reason === undefined) {
      values[name] = value;
      for (const each of keys) others.delete(each);
    } else refusals[name] = `The link’s ${key} “${shortened(value)}” was not filled in: ${reason}.`;
  }
  others.sort();
  return { values, refusals, otherLabels: others.toString() };
}

/** Host names ignore case, so `DB-7` is `db-7` where the parameter takes no capitals. A path keeps its case. */
export function normalized(value: string, parameter: Parameter): string {
  const isName = /^[a-z\d .-]{1,253}$/i.test(value) && parameter.type !== 'secret';
  const lower = value.toLowerCase();
  return isName && flaw(value, parameter) && !flaw(lower, parameter) ? lower : value;
}

/** Why the runner would refuse the value. A line break would also begin a command of its own. */
export function flaw(value: string, parameter: Parameter): string | undefined {
  if (value === '') return 'it is empty';
  if (/\p{Cc}/u.test(value)) return 'it has a line break or another control character';
  const wanted = (text: string) => wantedInstead({ type: 'string', ...parameter }, text);
  if (wanted(value) === undefined) return undefined;
  return wanted(value.toLowerCase()) === undefined
    ? 'it must be in lower case'
    : `it must be ${wanted(value)}`;
}

/** Anyone can write a link, so it gets no room for a message of its own. */
function shortened(value: string): string {
  return value.length > 64 ? `${value.slice(0, 63)}…` : value;
}

/** The assignments that a command needs, so that it can be pasted into any shell: `NODE=db-2`. */
export function assignmentsFor(needs: readonly Need[], values: Values): readonly string[] {
  return needs.flatMap(({ name, isForCheck, isSetInShell }) => {
    const value = values[name];
    if (value === undefined || isForCheck) return [];
    return `${name}=${isSetInShell ? `\${${name}:-${shellWord(value)}}` : shellWord(value)}`;
  });
}

/** An empty field stands for the default. */
export function withDefaults(values: Values, parameters: readonly Parameter[]): Values {
  const defaults = parameters.flatMap((each) =>
    each.default === undefined ? [] : [[each.name, each.default]],
  );
  return Object.fromEntries([
    ...defaults,
    ...Object.entries(values).filter(([, value]) => value !== ''),
  ]);
}

/** Leads through the same page in a terminal, with the values that are already known. */
export function guideCommand(file: string, values: Values): string {
  const given = Object.entries(values)
    .filter(([, value]) => value !== '')
    .map(([name, value]) => ` --param ${name}=${shellWord(value)}`);
  // The name finds the page in a checkout and in an installed release.
  const name = file.replace(/^.*\//, '').replace(/\.mdx?$/, '');
  return `runbook guide ${shellWord(name)}${given.join('')}`;
}

/** One word for the shell, whatever is in it. */
export function shellWord(value: string): string {
  return /^[\w@%+:,./-]+$/.test(value) ? value : `'${value.replaceAll("'", `'\\''`)}'`;
}

/** The values of a page, as its parts see them. */
export interface PageValues {
  readonly parameters: readonly Parameter[];
  /** With the defaults. */
  readonly get: () => Values;
  /** An empty value removes one. */
  readonly set: (values: Values) => void;
  /** `show` is called at once, and after every change. */
  readonly watch: (show: (values: Values) => void) => void;
}
