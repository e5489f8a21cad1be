// Decides which failed attempts of a repeated step a writer sees in full while the step goes on trying.

/** More would only be a value that keeps moving, which the live line shows. */
const shownMax = 3;

export class EarlyMismatches {
  readonly #shown = new Set<string>();
  #last: string | undefined;

  /** The first mismatch of a step at once, and a different one when it has come twice in a row. */
  isWorthShowing(attempt: number, reason: string): boolean {
    if (attempt === 1) this.#shown.clear();
    const hasSettled = reason === this.#last && !this.#shown.has(reason);
    this.#last = reason;
    const isShown = attempt === 1 || (hasSettled && this.#shown.size < shownMax);
    if (isShown) this.#shown.add(reason);
    return isShown;
  }
}
