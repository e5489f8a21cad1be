// Recognizes the message with which a tool declines to act.
import type { DecisionRow } from '../model/decision.ts';
import type { Expectation, TextLine } from '../model/expectation.ts';
import { renderLines } from './matchers/shown-lines.ts';

/** A message may go on with details and a hint, but a whole log below it is no reason for a hand-over. */
const linesMax = 12;

/** Returns the first line of the output that begins like a refusal, with the lines below it. */
export function findRefusal(
  starts: readonly string[] | undefined,
  output: string,
): string | undefined {
  if (starts === undefined) return undefined;
  const lines = renderLines(output);
  const first = lines.findIndex((line) => starts.some((start) => line.startsWith(start)));
  if (first < 0) return undefined;
  const message = lines.slice(first, first + linesMax).map((line) => line.trim());
  return message.filter((line) => line !== '').join('; ');
}

/** Whether an expectation, or the row that has matched, is about this refusal: its first line, or a detail below it. */
export function namesRefusal(
  expectations: readonly Expectation[],
  row: Pick<DecisionRow, 'when'> | undefined,
  refusal: string,
): boolean {
  const [message = ''] = refusal.split('; hint: ');
  const [first = ''] = message.split('; ');
  const isIn = (text: string, line: TextLine): boolean => {
    const pieces = line.kind === 'pieces' ? line.pieces : [];
    const words = pieces.filter((piece) => typeof piece === 'string').map((text) => text.trim());
    return words.join('') !== '' && words.every((word) => text.includes(word.split('; ')[0] ?? ''));
  };
  if (row?.when.kind === 'lines' && row.when.lines.some((line) => isIn(message, line))) return true;
  const [word = ''] = /\w+/.exec(first) ?? [];
  return expectations.some((each) =>
    each.kind === 'text'
      ? each.lines.some((line) => isIn(first, line))
      : each.kind === 'regex' && each.pattern.includes(word),
  );
}
