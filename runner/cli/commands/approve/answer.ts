// Takes a person's answer to a question that an assistant has come to.
import type { ApprovalRequest } from '../../../incident/live/approvals/request.ts';
import {
  type FilledForm,
  fillChoice,
  listChoiceLines,
} from '../../../incident/screens/question.ts';
import type { Io } from '../../../system/io.ts';

/** Resolves to undefined if the person gives none. The run checks the values, and asks again if they do not suit. */
export async function readAnswer(
  choices: NonNullable<ApprovalRequest['choices']>,
  io: Io,
): Promise<FilledForm | undefined> {
  const terminal = await io.stdin.openTerminal(io.signal);
  const say = (line: string) => terminal.print(`${line}\n`);
  const ask = async (prompt: string, hidden = false): Promise<string | undefined> => {
    const answer = await terminal.ask(prompt, { hidden });
    return answer.kind === 'text' ? answer.text : undefined;
  };
  for (const line of listChoiceLines(choices)) await say(line);
  const isOnlyValues = choices.length === 1 && choices[0]?.fields.length;
  const typed = isOnlyValues ? '1' : await ask(`Your answer, 1 to ${choices.length} › `);
  const choice = choices.findIndex((_, index) => typed === `${index + 1}`);
  if (choice < 0) return undefined;
  let hasLeft = false;
  const askForValue = async (prompt: string, isHidden: boolean): Promise<string> => {
    const text = hasLeft ? undefined : await ask(prompt, isHidden);
    hasLeft ||= text === undefined;
    return text ?? '';
  };
  const filled = await fillChoice(choices, choice, {
    ask: askForValue,
    say,
    refuse: () => undefined,
  });
  // Ctrl-C must not confirm a suggestion.
  return hasLeft ? undefined : filled;
}
