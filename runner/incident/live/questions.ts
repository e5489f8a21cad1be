// Prompts before the first step: for parameters without a value, and for secrets, which journals do not contain.

import { UserError } from '../../errors.ts';
import { namesSecret } from '../../mask/names.ts';
import type { Parameter } from '../../model/parameter.ts';
import { refuseValue, shortestSecret } from '../../model/parameter-value.ts';
import type { Terminal } from '../../system/terminal.ts';
import type { ScreenStyle } from '../screens/screens.ts';
import { wrapText } from './wrap-text.ts';

/** Thrown if the user quits at a prompt before the first step. Nothing has run. */
export class LeftAtStart extends Error {}

export interface Asking {
  readonly terminal: Terminal;
  readonly look: ScreenStyle;
}

/** Prompts until the value is valid. */
export async function askForParameter(
  parameter: Parameter,
  { terminal, look }: Asking,
): Promise<string> {
  const { name, description, example, choices, type } = parameter;
  const among = choices ? `one of ${choices.join(', ')}` : example && `such as \`${example}\``;
  const text = `${name}: ${description}${among && ` (${among})`}`;
  await terminal.print(`${wrapped(text, look)}\n`);
  const isHidden = type === 'secret' || namesSecret(name);
  return await askUntilFits(`${name} › `, isHidden, { terminal, look }, (value) =>
    refuseValue(parameter, value),
  );
}

/** Prompts for a secret of an earlier run, because journals do not contain it. */
export async function askForSecret(name: string, asking: Asking): Promise<string> {
  return await askUntilFits(`${name}, a secret, again › `, true, asking, (value) =>
    value.length >= shortestSecret
      ? undefined
      : `Unexpected length, expected at least ${shortestSecret} characters`,
  );
}

/** Prompts for the list of a loop that an earlier run computed, because journals do not contain it. */
export async function askForList(name: string, asking: Asking): Promise<string> {
  return await askUntilFits(`${name}, the list of a loop, again › `, false, asking, (value) =>
    value === '' ? 'Unexpected empty list, expected its elements' : undefined,
  );
}

async function askUntilFits(
  prompt: string,
  hidden: boolean,
  { terminal, look }: Asking,
  refuse: (value: string) => string | undefined,
): Promise<string> {
  for (;;) {
    const value = await askOrLeave(prompt, terminal, hidden);
    const refusal = refuse(value);
    if (refusal === undefined) return value;
    await terminal.print(`${wrapped(`${refusal}.`, look)}\n`);
  }
}

/** Prompts until the answer is `y` (true) or `n`. */
export async function askYesOrNo(question: string, { terminal, look }: Asking): Promise<boolean> {
  await terminal.print(`${wrapped(question, look)}\n`);
  for (;;) {
    const answer = await askOrLeave('y or n › ', terminal);
    if (answer === 'y' || answer === 'n') return answer === 'y';
  }
}

/** Asks for the name of a target whose policy requires confirmation. */
export async function confirmTarget(name: string, { terminal }: Asking): Promise<void> {
  const typed = await askOrLeave(`Type \`${name}\` to begin › `, terminal);
  if (typed === name) return;
  throw new UserError(
    `Unexpected answer \`${typed}\`, expected the name of the target, \`${name}\`; nothing was run`,
  );
}

async function askOrLeave(prompt: string, terminal: Terminal, hidden = false): Promise<string> {
  const answer = await terminal.ask(prompt, { hidden });
  if (answer.kind === 'text') return answer.text;
  throw new LeftAtStart();
}

function wrapped(text: string, { width }: ScreenStyle): string {
  return wrapText(text, width).join('\n');
}
