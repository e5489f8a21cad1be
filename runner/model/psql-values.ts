// The forms in which psql prints typed values. Output may have them, while a parameter takes only the usual form.
import type { ValueType } from './expectation.ts';
import { isOfType } from './value-type.ts';

const calendarPart = String.raw`[+-]?\d{1,10} (?:year|mon|day)s?`;
const clock = String.raw`[+-]?\d{2,10}:[0-5]\d:[0-5]\d(?:\.\d{1,6})?`;

/** A value does not begin inside another one: the `04:00:00` of `3 days 04:00:00` is no interval of its own. */
const start = String.raw`(?<![\w.+-]|\d:|\d (?:year|mon|day)s? |-\d\d )`;
const end = String.raw`(?!\w|[.:+-]\d)`;

const form = (pattern: string): RegExp => new RegExp(`${start}(?:${pattern})${end}`, 'y');

const forms: Readonly<Partial<Record<ValueType, RegExp>>> = {
  boolean: form('[tf]'),
  // Matches `2027-01-08 10:42:52.32+00`, and the same without a zone.
  timestamp: form(
    String.raw`\d{4}-\d\d-\d\d \d\d:\d\d:\d\d(?:\.\d{1,6})?(?:[+-]\d\d(?::\d\d){0,2})?`,
  ),
  // Matches `00:03:00`, `3 days` and `1 year 2 mons -3 days +04:05:06.7`.
  duration: form(`${calendarPart}(?: ${calendarPart}){0,2}(?: ${clock})?|${clock}`),
  // Matches `8192 bytes`, `-20 GB` and a setting's `128MB`.
  bytes: form(String.raw`-?\d{1,20} ?(?:bytes|[kMGTP]B)`),
};

/** Returns the end of the value that starts at `from`, if it has psql's form. */
export function endOfPsqlValue(type: ValueType, text: string, from: number): number | undefined {
  const token = forms[type];
  if (token === undefined) return undefined;
  token.lastIndex = from;
  return token.test(text) ? token.lastIndex : undefined;
}

export function isPsqlValue(type: ValueType, text: string): boolean {
  if (endOfPsqlValue(type, text, 0) !== text.length) return false;
  return type !== 'timestamp' || isOfType(type, `${splitPsqlTime(text).local}Z`);
}

/** Returns whether a placeholder of this type accepts the whole text. */
export function isPrintedValue(type: ValueType, text: string): boolean {
  return isOfType(type, text) || isPsqlValue(type, text);
}

/** Splits `2027-01-08 10:42:52+05:30` into its local time and its offset, which is empty if it has no zone. */
export function splitPsqlTime(text: string): { readonly local: string; readonly offset: string } {
  const [offset = ''] = /[+-]\d\d(?::\d\d){0,2}$/.exec(text) ?? [];
  return { local: text.slice(0, text.length - offset.length), offset };
}
