// Describes the values that a parameter takes.
import type { RunbookFacts } from '../../runner/index.ts';

type Parameter = RunbookFacts['parameters'][number];

/** A short description of valid values; empty if the example says enough. */
export function parameterForm({ type, choices }: Parameter): string {
  return choices === undefined ? (forms[type] ?? '') : `One of ${choices.map(quote).join(', ')}.`;
}

const forms: Readonly<Partial<Record<Parameter['type'], string>>> = {
  word: 'One word.',
  integer: 'A whole number.',
  number: 'A number.',
  boolean: '`true` or `false`.',
  timestamp: 'Date and time, such as `2026-01-05T10:00:00Z`.',
  duration: 'A duration, such as `90s`.',
  bytes: 'A number of bytes, such as `512Mi`.',
  percent: 'A percentage, such as `55%`.',
  secret: 'A secret, which is never shown.',
};

function quote(text: string): string {
  return `\`${text}\``;
}
