// Where the decisions of a plan lead.
import type { Parameter } from './parameter.ts';
import type { Step } from './runbook.ts';

/** A section, or the main path of another page, that a row leads to. */
export interface Procedure {
  readonly file: string;
  readonly title: string;
  readonly steps: readonly Step[];
  /** Those of its page's parameters that it needs. They are handed on by name. */
  readonly parameters: readonly Parameter[];
}

/** What one row does. `course` is a key of `Route.courses`. */
export type Transition =
  /** Follow the procedure, then run the deciding step again. */
  | { readonly kind: 'remedy'; readonly course: string }
  /** Go on below the table. */
  | { readonly kind: 'next' }
  /** End the procedure that has the step, or the page. */
  | { readonly kind: 'return' }
  /** Go on at this step of the same page. Absent: the page is done. */
  | { readonly kind: 'jump'; readonly step?: string }
  /** Follow the procedure instead of the rest of the page. */
  | { readonly kind: 'leave'; readonly course: string }
  /** Follow the procedure, if there is one, and hand over to a person. */
  | { readonly kind: 'stop'; readonly course?: string };

/** Another page that a decision leads to. */
export interface LinkedPage {
  readonly owner?: string;
  readonly title: string;
  readonly sha256: string;
  readonly digest?: string | undefined;
  /** Their names. */
  readonly parameters: readonly string[];
  /** They run when the run first reaches the page, and again for other values of its parameters. */
  readonly setup: readonly Step[];
  readonly teardown: readonly Step[];
}

export interface Route {
  /** By `stepKey`, one for each row of the step's decision. */
  readonly ways: Readonly<Record<string, readonly Transition[]>>;
  /** By `FILE#ANCHOR`, or `FILE` for a main path. */
  readonly courses: Readonly<Record<string, Procedure>>;
  /** By file. */
  readonly pages: Readonly<Record<string, LinkedPage>>;
}

export function stepKey(file: string, { id }: Pick<Step, 'id'>): string {
  return `${file} ${id}`;
}

/** Every step that only a decision leads to, with its file. A step of several procedures is listed for each. */
export function routedSteps(
  route: Route | undefined,
): readonly { readonly file: string; readonly steps: readonly Step[] }[] {
  const setups = Object.entries(route?.pages ?? {}).map(([file, { setup }]) => ({
    file,
    steps: setup,
  }));
  return [...setups, ...Object.values(route?.courses ?? {})];
}
