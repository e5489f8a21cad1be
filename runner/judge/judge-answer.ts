// Judges the answer to a question. Unlike a command's output, it must be a whole choice: `no errors` is not `errors`.
import { oneOf } from '../model/one-of.ts';
import type { Parameter } from '../model/parameter.ts';
import { type Choice, listChoices, nameAnswer, type Reply } from '../model/question.ts';
import type { Step } from '../model/runbook.ts';
import { matchLine } from './matchers/match-line.ts';
import { describeUnfit, validateValue } from './validate-value.ts';

type Values = Readonly<Record<string, string>>;

/** What the page knows when it asks. A value that has the name of a parameter must also suit that. */
export interface Asking {
  readonly variables: Values;
  readonly parameters: readonly Parameter[];
}

/** Returns why the value does not suit the field, if that is so. */
export function refuseField(
  field: Choice['fields'][number],
  value: string,
  { variables, parameters }: Asking,
): string | undefined {
  const parameter = parameters.find(({ name }) => name === field.capture);
  const wanted = validateValue(value, { parameter, placeholders: [field], variables });
  return wanted && describeUnfit(field.capture, wanted);
}

/** Returns the reply, or the reason why the values do not suit the choice. */
export function judgeChoice(
  { row, fields }: Choice,
  values: Values,
  asking: Asking,
): Reply | string {
  const [reason] = fields.flatMap(
    (field) => refuseField(field, values[field.capture] ?? '', asking) ?? [],
  );
  const captured = fields.map(({ capture }) => [capture, values[capture] ?? '']);
  return reason ?? { row, captured: Object.fromEntries(captured) };
}

/** Returns the reply, or the reason why the text is none. A mistyped answer does not take `anything else`. */
export function judgeAnswer(step: Step, text: string, asking: Asking): Reply | string {
  const choices = listChoices(step);
  const reasons: string[] = [];
  for (const choice of choices) {
    if (choice.lines.length === 0 && choice.label === text)
      return { row: choice.row, captured: {} };
    for (const line of choice.lines) {
      const match = matchLine(line, text, asking.variables);
      if (match.kind === 'match')
        return judgeChoice(choice, Object.fromEntries(match.captured), asking);
      if (match.reason !== undefined) reasons.push(match.reason);
    }
  }
  const labels = oneOf(choices.map(({ label }) => label));
  return reasons[0] ?? `Unexpected answer \`${text}\` to \`${step.id}\`, expected ${labels}`;
}

/** Returns what the caller's values say to a question, if they answer it: by its name, or with all values of a choice. */
export function judgeGivenAnswer(
  step: Step,
  given: Values,
  asking: Asking,
): Reply | string | undefined {
  const text = given[nameAnswer(step)];
  const [only, other] = listChoices(step).filter((choice) => isFilled(choice, given, asking));
  if (only !== undefined && other === undefined) {
    const isNamedLikeValue = only.fields.some(({ capture }) => capture === nameAnswer(step));
    if (text === undefined || isNamedLikeValue) return judgeChoice(only, given, asking);
  }
  return text === undefined ? undefined : judgeAnswer(step, text, asking);
}

/** A parameter of the page is given whatever the person would answer, so it does not choose a row. */
function isFilled({ row, fields }: Choice, given: Values, { parameters }: Asking): boolean {
  const names = fields.map(({ capture }) => capture);
  const isOwn = (name: string) =>
    row === undefined || parameters.every((parameter) => parameter.name !== name);
  return names.some(isOwn) && names.every((name) => Object.hasOwn(given, name));
}
