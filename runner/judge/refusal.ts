// Recognizes the message with which a tool declines to act.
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
