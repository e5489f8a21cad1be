// Checks a value before it goes into a command that a reader copies.
import type { Parameter } from '../../model/parameter.ts';
import { wantedInstead } from '../../model/parameter-value.ts';
import { readMoment } from './moment.ts';

/** Tells a reader why the runner would refuse the value. In a terminal, a line break would also begin a command. */
export function findFlaw(value: string, parameter: Partial<Parameter>): string | undefined {
  if (/[\p{Cc}\p{Bidi_Control}]/u.test(value))
    return 'it has a line break or another control character';
  const findWanted = (text: string) => wantedInstead({ type: 'string', ...parameter }, text);
  const wanted = findWanted(value);
  if (wanted === undefined) return findFlawInMoment(value, parameter);
  if (value === '') return 'it is empty';
  if (findWanted(value.toLowerCase()) === undefined) return 'it must be in lower case';
  const { pattern, example } = parameter;
  return pattern && example && wanted.includes(pattern)
    ? `it must look like \`${example}\``
    : `it must be ${wanted}`;
}

/** If the example is a moment, a value that begins with a date must be one too. */
function findFlawInMoment(value: string, { example = '' }: Partial<Parameter>): string | undefined {
  const isMeant =
    example.includes(':') && readMoment(example) !== undefined && /^\d{4}-/.test(value);
  if (!isMeant || readMoment(value) !== undefined) return undefined;
  return `it must be a date and a time that exist, with a time zone, such as \`${example}\``;
}
