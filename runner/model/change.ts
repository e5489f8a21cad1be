/** A step that has changed the system, or has begun to. Each try of a step is a change of its own. */
export interface Change {
  /** The number of its visit in the run. */
  readonly at: number;
  readonly file: string;
  readonly step: string;
  /** The elements of the loops around it. */
  readonly elements: Readonly<Record<string, string>>;
  /** The variables for its undo, as the change left them; `PWD` is its directory. Null: without a value. */
  readonly values: Readonly<Record<string, string | null>>;
  /** Variables for its undo whose values nobody knows. The undo waits until a person has set them. */
  readonly lost?: readonly string[];
  /**
   * Why its undo may not restore what was there. `repeated`: a later try may have replaced the copy that this one
   * saved. `edited`: the page has other commands for the step now. `overtaken`: a later change cannot be undone.
   * `unloaded`: the variables that it has loaded from elsewhere ended with its shell.
   */
  readonly caveat?: 'repeated' | 'edited' | 'overtaken' | 'unloaded';
}

/** Undefined if nothing speaks against the undo. */
export function describeCaveat({ caveat, step }: Change): string | undefined {
  switch (caveat) {
    case 'repeated':
      return `\`${step}\` ran again after this try, and may have replaced the copy that this undo restores. Check the result`;
    case 'edited':
      return `\`${step}\` had other commands when it ran, so this undo may not fit. The journal has the old ones`;
    case 'overtaken':
      return `A change after \`${step}\` cannot be undone, and this undo expects the state before that change. It may do harm now`;
    case 'unloaded':
      return `The variables that \`${step}\` has loaded ended with its shell. Without them, this undo may act on another target, so set them first`;
    default:
      return caveat satisfies undefined;
  }
}
