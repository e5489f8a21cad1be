// Says what a field for a captured value takes, and tidies what a reader has typed into it.
import { listCapturing } from '../../judge/validate-value.ts';
import type { ValueType } from '../../model/expectation.ts';
import { listChoices } from '../../model/question.ts';
import type { Step } from '../../model/runbook.ts';

export interface Field {
  readonly type: ValueType | undefined;
  /** The answer's own text that follows the value at once, as `.service` does in `<JOB word>.service`. */
  readonly suffix: string;
}

export function describeField(
  steps: readonly Step[],
  row: number | undefined,
  name: string,
): Field {
  const lines = steps
    .flatMap(listChoices)
    .flatMap((choice) => (choice.row === row ? choice.lines : []));
  const [after] = lines.flatMap(({ pieces }) =>
    pieces.filter((_, at) => {
      const before = pieces[at - 1];
      return typeof before === 'object' && before.capture === name;
    }),
  );
  const [suffix = ''] = (typeof after === 'string' && /^[.@:-]\w+/.exec(after)) || [];
  return { type: listCapturing(steps, name)[0]?.type, suffix };
}

/** A list may have one element on each line, a word may have blanks around its commas, and the suffix may be typed too. */
export function tidyAnswer(text: string, { type, suffix = '' }: Partial<Field>): string {
  const typed = text.trim();
  const value = suffix && typed.endsWith(suffix) ? typed.slice(0, -suffix.length) : typed;
  if (type === 'list') return value.replaceAll(/,?\s+/g, ' ');
  return type === 'word' ? value.replaceAll(/\s*,\s*/g, ',') : value;
}
