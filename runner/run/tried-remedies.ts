// Ends a decision whose remedies do not help.
import { type DecisionRow, describeWhen } from '../model/decision.ts';
import type { Step } from '../model/runbook.ts';

/** How often a remedy is tried for the same finding without a new one in between, and how many there may be in all. */
const triesMax = 2;
const remediesMax = 50;

export class TriedRemedies {
  readonly #seen = new Set<string>();
  /** Since the last finding that was new. */
  #recent: string[] = [];
  #count = 0;

  /** Returns the reason why the row is not followed again, if there is one. */
  add(
    { id }: Step,
    row: DecisionRow,
    captured: Readonly<Record<string, string>> = {},
  ): string | undefined {
    const finding = JSON.stringify([row.span.line, row.captures.map((name) => captured[name])]);
    this.#recent = this.#seen.has(finding) ? [...this.#recent, finding] : [finding];
    this.#seen.add(finding);
    this.#count += 1;
    const isInVain = this.#recent.filter((other) => other === finding).length > triesMax;
    if (!isInVain && this.#count <= remediesMax) return undefined;
    const after = isInVain ? `${triesMax} tries of “${row.title}”` : `${remediesMax} remedies`;
    return `The page does not mend this: after ${after}, \`${id}\` still reports ${describeWhen(row)}`;
  }
}
