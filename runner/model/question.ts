// A question is a step by hand whose table offers choices, or whose sample takes values. A person gives its output.
import { describeWhen } from './decision.ts';
import type { Placeholder, TextLine } from './expectation.ts';
import type { Step } from './runbook.ts';

export interface Choice {
  /** Absent: the question has no table, and only takes values. */
  readonly row?: number;
  /** The first cell of the row, without backticks. */
  readonly label: string;
  /** The ways to say it in one line. A row such as `anything else` has none. */
  readonly lines: readonly Extract<TextLine, { kind: 'pieces' }>[];
  /** The values that it takes, each once. */
  readonly fields: readonly (Placeholder & { readonly capture: string })[];
}

/** What a person has answered. */
export interface Reply {
  readonly row?: number | undefined;
  readonly captured: Readonly<Record<string, string>>;
}

export function isQuestion({ isByHand, decision, captures }: Step): boolean {
  return isByHand === true && (decision !== undefined || captures.length > 0);
}

/** A value that was given beforehand does not say for which element it is, so it answers no question that is repeated. */
export function isAskedForEach(rounds: Readonly<Record<string, { readonly of: number }>>): boolean {
  return Object.values(rounds).some(({ of }) => of > 1);
}

/** The row `still the same` is no choice, because the run takes it by itself. */
export function listChoices({ decision, expectations }: Step): readonly Choice[] {
  if (decision === undefined) {
    const sample = expectations.flatMap((each) => (each.kind === 'text' ? each.lines : []));
    const lines = sample.filter((line) => line.kind === 'pieces');
    return [{ label: lines[0]?.source ?? '', lines, fields: listFields(lines) }];
  }
  return decision.rows.flatMap((each, row) => {
    if (each.when.kind === 'same') return [];
    const lines = each.when.kind === 'lines' ? each.when.lines : [];
    return { row, label: describeWhen(each).replaceAll('`', ''), lines, fields: listFields(lines) };
  });
}

function listFields(lines: Choice['lines']): Choice['fields'] {
  const fields = lines
    .flatMap(({ pieces }) => pieces)
    .flatMap((piece) =>
      typeof piece === 'string' || piece.capture === undefined
        ? []
        : { ...piece, capture: piece.capture },
    );
  return [...new Map(fields.map((field) => [field.capture, field])).values()];
}

/** Returns the parameter that answers a question, as `OWNER_ANSWERED` does for the step `owner-answered`. */
export function nameAnswer({ id }: Step): string {
  return id.toUpperCase().replaceAll('-', '_');
}

/** Returns all names with which `--param` can answer the questions among these steps. */
export function listAnswerNames(steps: readonly Step[]): readonly string[] {
  return steps
    .filter(isQuestion)
    .flatMap((step) => [
      nameAnswer(step),
      ...listChoices(step).flatMap(({ fields }) => fields.map(({ capture }) => capture)),
    ]);
}
