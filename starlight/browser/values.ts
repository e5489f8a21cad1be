// The values that an alert's link gives to a page, and whether they can be right.
import { type Parameter as Declared, findFlaw, readLabel } from '../../runner/browser.ts';

/** A value that the reader sets once for the whole page; a shell variable in its commands. */
export type Parameter = Pick<Declared, 'name'> & Partial<Declared>;

export type Values = Readonly<Record<string, string>>;

/** What the link of an alert says. */
export interface Link {
  readonly values: Values;
  /** Why a label is not taken, by the name of its parameter. */
  readonly refusals: Readonly<Record<string, string>>;
  /** For linked pages, and for the log. Without those that were refused. */
  readonly labels: Values;
}

/** An alert's link carries its labels: `?node=node-2` is the value of the parameter with the label `node`. */
export function readLink(query: string, parameters: readonly Parameter[]): Link {
  const given = new URLSearchParams(query);
  const others = new URLSearchParams(query);
  const values: Record<string, string> = {};
  const refusals: Record<string, string> = {};
  for (const parameter of parameters) {
    const { name, label = name } = parameter;
    const key = chooseKey(given, parameter);
    const [value, ...more] = new Set(
      given
        .getAll(key)
        .map((text) => normalized(readLabel(parameter, { [key]: text }) ?? text, parameter)),
    );
    if (value === undefined) continue;
    const reason = more.length > 0 ? 'the link has several values for it' : flaw(value, parameter);
    if (reason === undefined) values[name] = value;
    else refusals[name] = `The link’s ${key} “${shortened(value)}” was not filled in: ${reason}.`;
    for (const each of [label, key]) others.delete(each);
    if (reason === undefined && parameter.label)
      others.set(label, parameter.withoutPort ? (given.get(label) ?? value) : value);
  }
  others.delete('incident');
  const labels = [...others].filter(([key]) => new Set(others.getAll(key)).size === 1);
  return { values, refusals, labels: Object.fromEntries(labels) };
}

/** A value under the parameter's own name wins over one under its label. */
function chooseKey(given: URLSearchParams, { name, label = name }: Parameter): string {
  return given.has(name) ? name : label;
}

/** An alert's address names it, so its link does not need the label `alertname` for a page that has such a parameter. */
export function addAlertName(
  query: string,
  alert: string | undefined,
  parameters: readonly Parameter[],
): string {
  const given = new URLSearchParams(query);
  const parameter = parameters.find(({ label }) => label === 'alertname');
  if (alert && parameter && !given.has(parameter.name)) given.set('alertname', alert);
  return given.toString();
}

/**
 * Returns the value in the spelling that the parameter takes. Host names ignore case, so `DB-7` is `db-7` where it takes no
 * capitals, and `a, b` is `a,b` where it takes no spaces. A path keeps its case.
 */
export function normalized(value: string, parameter: Parameter): string {
  const hasNames = /^[a-z\d ,.-]{1,253}$/i.test(value) && parameter.type !== 'secret';
  const joined = value.replaceAll(/ *, */g, ',');
  const spellings = hasNames ? [value, value.toLowerCase(), joined, joined.toLowerCase()] : [];
  return spellings.find((each) => !flaw(each, parameter)) ?? value;
}

function flaw(value: string, parameter: Parameter): string | undefined {
  return value === '' ? 'it is empty' : findFlaw(value, parameter);
}

/** Anyone can write a link, so it gets no room for a message of its own. */
function shortened(value: string): string {
  return value.length > 64 ? `${value.slice(0, 63)}…` : value;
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
