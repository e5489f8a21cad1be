// What somebody has to know before agreeing to a step, in `guide` and in `approve`.

import { escapeControls } from '../../model/escape-controls.ts';
import { describePlace, type Place } from '../../model/place.ts';
import type { ShellParts } from '../../model/shell-parts.ts';

/** Secrets are masked in all of it. */
export interface Briefing {
  /** The variables that the step uses. */
  readonly values: Readonly<Record<string, string>>;
  /** The working directory, unless it is the one in which the shell began. */
  readonly directory?: string | undefined;
  /** Where the step would act now. */
  readonly place?: Place | undefined;
  /** One sentence for each step above that did not pass or did not run. */
  readonly above: readonly string[];
  /** Sentences about earlier runs of the step, and about state that is not what the steps above left. */
  readonly warnings: readonly string[];
}

export function briefingLines(briefing: Briefing): string[] {
  const { values, directory, place = {}, above, warnings } = briefing;
  return [
    ...Object.entries(values).map(([name, value]) => `  ${name}=${value === '' ? "''" : value}`),
    ...(directory === undefined ? [] : [`  in the directory ${directory}`]),
    ...(Object.keys(place).length === 0 ? [] : [`  acts on ${describePlace(place)}`]),
    ...[...above, ...warnings].map((text) => `! ${text}`),
  ].map((line) => escapeControls(line).replaceAll('\n', '\\n'));
}

/** The text of a step by hand, as its reader needs it. A variable without a value keeps its name. */
export function fillIn(text: string, values: Briefing['values']): string {
  return text.replaceAll(/\$(?:\{(\w+)\}|(\w+))/g, (whole, braced?: string, bare?: string) => {
    const name = braced ?? bare ?? '';
    return Object.hasOwn(values, name) ? (values[name] ?? whole) : whole;
  });
}

/** Empty if there are no parts. */
export function describeParts({ variables, functions, directory }: ShellParts): string {
  return [
    ...variables.map((name) => `the variable \`${name}\``),
    ...functions.map((name) => `the function \`${name}\``),
    ...(directory === undefined ? [] : [`the working directory \`${directory}\``]),
  ].join(', ');
}
