// The formats of typed values in text. Every runbook on the site loads this first, so their arithmetic is in quantity.ts.
import type { ValueType } from './expectation.ts';

/** All types, in the order used in messages. */
export const valueTypes: readonly ValueType[] = [
  'any',
  'word',
  'string',
  'integer',
  'number',
  'boolean',
  'timestamp',
  'duration',
  'bytes',
  'percent',
  'list',
  'secret',
];

/** Types whose length in a line is determined by their own characters: the longest match at a position. */
export type FixedType = Exclude<ValueType, 'any' | 'string' | 'list' | 'word' | 'secret'>;

// The repetition limits keep the matching time linear, even for a line of a million digits.
const tokens: Readonly<Record<FixedType, RegExp>> = {
  integer: /[+-]?\d{1,400}(?!\d)/y,
  number: /[+-]?\d{1,400}(?!\d)(?:\.\d{1,400})?(?:[eE][+-]?\d{1,3})?/y,
  boolean: /true|false/y,
  timestamp: /\d{4}-\d{2}-\d{2}[Tt ]\d{2}:\d{2}:\d{2}(?:\.\d{1,9})?(?:[Zz]|[+-]\d{2}:\d{2})/y,
  duration: /(?:\d{1,20}(?:\.\d{1,20})?(?:ns|us|\u00b5s|ms|s|m|h)){1,7}/y,
  // A single letter (`12K`) means 1,000 in some tools and 1,024 in others, so it is not accepted as a unit.
  bytes: /\d{1,20}(?:\.\d{1,20})?(?: ?(?:[KMGTPE]iB?|[kKMGTPE]?B))?(?![\dA-Za-z])/y,
  percent: /[+-]?\d{1,20}(?:\.\d{1,20})? ?%/y,
};

/** End of the value of this type that starts at `from`; undefined if there is none. */
export function endOfToken(type: FixedType, text: string, from: number): number | undefined {
  const token = tokens[type];
  token.lastIndex = from;
  return token.test(text) ? token.lastIndex : undefined;
}

/** Whether the whole `text` is a value of this type. The empty text is not. */
export function isOfType(type: ValueType, text: string): boolean {
  switch (type) {
    case 'any':
    case 'string':
      return text.length > 0;
    case 'list':
      return /[^\s,]/.test(text);
    case 'word':
    case 'secret':
      return /^\S+$/.test(text);
    case 'timestamp':
      return endOfToken(type, text, 0) === text.length && readTimestamp(text) !== undefined;
    default:
      return endOfToken(type, text, 0) === text.length;
  }
}

/** Splits an RFC 3339 time into its whole seconds, as Unix milliseconds, and the rest, such as `.25`. An invalid date gives undefined. */
export function readTimestamp(text: string): { ms: number; fraction: string } | undefined {
  const [, start = '', fraction = '', zone = ''] =
    /^(.{19})(\.\d+)?(.*)$/.exec(text.replace(' ', 'T').toUpperCase()) ?? [];
  const ms = Date.parse(`${start}${zone}`);
  return Number.isNaN(ms) ? undefined : { ms, fraction };
}
