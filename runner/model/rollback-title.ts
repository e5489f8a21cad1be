// Says whether a heading or a bold line sounds like a Rollback, without being called so.

/** Matches `Rolling back`, `Step 3: Rollback`, `Roll it back`, `Revert the change`, `How to undo` and `Backout plan`. */
const similarTitle =
  /\b(?:roll(?:ing)?(?: \w+){0,3}[ -]?backs?|revert(?:ing)?|undo(?:ing)?|back(?:ing)?[ -]?out|go(?:ing)? back)\b/i;

/** Matches `Fallback`, `Downgrade`, `Restore the previous version` and `If something goes wrong`. */
const retreatTitle =
  /\b(?:fall(?:ing)?[ -]?back|downgrad(?:e|ing)|(?:restor(?:e|ing)|return(?:ing)? to) the (?:previous|old|last|former|original)|if (?:\w+ ){1,3}(?:goes|went) wrong)\b/i;

export function resemblesRollback(title: string): boolean {
  return similarTitle.test(title) || retreatTitle.test(title);
}
