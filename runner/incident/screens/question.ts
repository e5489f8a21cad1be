// Asks a question at a terminal, in `guide` and in `approve`.
import { escapeControls } from '../../model/escape-controls.ts';

export interface FormField {
  readonly name: string;
  readonly isSecret: boolean;
  /** It comes from a link, a parameter or an assistant, and Enter confirms it. */
  readonly suggestion?: string | undefined;
}

export interface FormChoice {
  readonly label: string;
  /** What the page does then. */
  readonly action: string;
  readonly isSuggested: boolean;
  readonly fields: readonly FormField[];
}

export interface FilledForm {
  readonly choice: number;
  readonly values: Readonly<Record<string, string>>;
}

export interface FormTerminal {
  /** Resolves to the trimmed line. An empty one goes back. */
  readonly ask: (prompt: string, isHidden: boolean) => Promise<string>;
  readonly say: (line: string) => Promise<void>;
  /** Returns why a value does not suit a field of a choice, if that is so. */
  readonly refuse: (choice: number, name: string, value: string) => string | undefined;
}

/** A question that only takes values has one choice, which needs no number. */
export function listChoiceLines(choices: readonly FormChoice[]): readonly string[] {
  if (choices.length === 1) return [];
  return choices.map(({ label, action, isSuggested }, index) =>
    escapeControls(`  ${index + 1}  ${label}  →  ${action}${isSuggested ? '  (suggested)' : ''}`),
  );
}

/** Resolves to undefined if the person goes back. */
export async function fillChoice(
  choices: readonly FormChoice[],
  choice: number,
  { ask, say, refuse }: FormTerminal,
): Promise<FilledForm | undefined> {
  const values: Record<string, string> = {};
  for (const { name, isSecret, suggestion } of choices[choice]?.fields ?? []) {
    const hint = suggestion === undefined ? 'to go back' : `for ${escapeControls(suggestion)}`;
    while (!Object.hasOwn(values, name)) {
      const value = (await ask(`${name} (press Enter ${hint}) › `, isSecret)) || suggestion;
      if (value === undefined) return undefined;
      const reason = refuse(choice, name, value);
      if (reason === undefined) values[name] = value;
      else await say(escapeControls(`${reason}.`));
    }
  }
  return { choice, values };
}
