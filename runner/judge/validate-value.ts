// The one validator of a value that a person, a link or an assistant gives in place of a parameter or a capture.
import type { Placeholder } from '../model/expectation.ts';
import type { Parameter } from '../model/parameter.ts';
import { wantedInstead } from '../model/parameter-value.ts';
import { placeholdersOf } from '../model/placeholders.ts';
import type { Step } from '../model/runbook.ts';
import { rejectValue, type Variables } from './matchers/placeholder.ts';

/** What a page says about one variable. */
export interface Declarations {
  readonly parameter?: Partial<Parameter> | undefined;
  /** Those that capture it. One of them must accept the value. */
  readonly placeholders?: readonly Placeholder[];
  /** For the answer to a question, which must also meet its placeholder's condition, the values to compare it with. */
  readonly variables?: Variables | undefined;
}

/** Returns the end of the sentence "It must be …", or undefined if the value suits its variable. */
export function validateValue(
  value: string,
  { parameter, placeholders = [], variables }: Declarations,
): string | undefined {
  const wanted = placeholders.map((placeholder) => {
    const isUnmet = variables && rejectValue(placeholder, value, variables) !== undefined;
    const match = isUnmet ? `a match of \`${placeholder.source}\`` : undefined;
    return wantedInstead({ type: placeholder.type }, value) ?? match;
  });
  if (wanted.length > 0 && !wanted.includes(undefined)) return wanted[0];
  return parameter && wantedInstead({ type: 'string', ...parameter }, value);
}

/** Returns a sentence without its period, which does not quote the value, because that may be a secret. */
export function describeUnfit(name: string, wanted: string): string {
  return `Unexpected value of \`${name}\`, expected ${wanted}`;
}

/** Returns the placeholders of a step's expectations and of all its rows. */
export function listPlaceholders({ expectations, decision }: Step): readonly Placeholder[] {
  return [
    ...expectations.flatMap(placeholdersOf),
    ...(decision?.rows ?? [])
      .flatMap(({ when }) => (when.kind === 'lines' ? when.lines : []))
      .flatMap(({ pieces }) => pieces.filter((piece) => typeof piece !== 'string')),
  ];
}

/** Returns the placeholders with which these steps capture a variable. */
export function listCapturing(steps: readonly Step[], name: string): readonly Placeholder[] {
  return steps.flatMap(listPlaceholders).filter(({ capture }) => capture === name);
}
