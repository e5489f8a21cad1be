import type { PastedStep } from '../../runner/browser.ts';

/** What the build tells the page's script about a step, as JSON in `data-step`. */
export interface StepData {
  readonly needs: readonly Need[];
  /** Absent if pasted output cannot be judged. */
  readonly check?: PastedStep;
  /** Captures that must not be stored or shown. */
  readonly secrets?: readonly string[];
}

/** A variable of the step that the page can supply: a parameter, a capture, or the element of a loop. */
export interface Need {
  readonly name: string;
  /** An earlier command assigns it, so the value in the reader's shell comes first. */
  readonly isSetInShell?: true;
  /** The command has no use for it, but the check of its output has. */
  readonly isForCheck?: true;
  /** For an element: the variable with its list. */
  readonly list?: string;
}
