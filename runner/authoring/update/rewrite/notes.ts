// Notes of an update for the page's author: open decisions, and values that may vary.
import { labelSecret, replaceSpans } from '../../../mask/secrets.ts';
import type { Observation } from '../../../model/observation.ts';
import type { Step } from '../../../model/runbook.ts';
import type { FindSecrets, UpdateTools } from './tools.ts';
import { findVolatile } from './volatile.ts';

/** A change that needs the author's decision, because it would weaken the page. */
export interface Decision {
  /** In the page before the update. */
  readonly line: number;
  readonly step: string;
  readonly reason: string;
}

export interface UpdateHint {
  readonly line: number;
  readonly step: string;
  readonly message: string;
}

export class Notes {
  readonly #decisions = new Map<string, Decision>();
  readonly #hints = new Map<string, UpdateHint>();

  get decisions(): readonly Decision[] {
    return [...this.#decisions.values()].toSorted((a, b) => a.line - b.line);
  }

  get hints(): readonly UpdateHint[] {
    return [...this.#hints.values()].toSorted((a, b) => a.line - b.line);
  }

  hasDecision({ id }: Step): boolean {
    return [...this.#decisions.values()].some(({ step }) => step === id);
  }

  dropHints({ id }: Step): void {
    for (const [key, { step }] of this.#hints) if (step === id) this.#hints.delete(key);
  }

  /** Reasons quote the output, so secrets in them are masked. */
  decide(
    step: Step,
    place: { readonly line: number; readonly reason: string },
    findSecrets: FindSecrets,
  ): void {
    const reason = replaceSpans(place.reason, findSecrets(place.reason), ({ name }) =>
      labelSecret(name),
    );
    this.#decisions.set(`${place.line} ${reason}`, { line: place.line, step: step.id, reason });
  }

  /** `written`: the new text on the page, in or below `line`. */
  hint(
    {
      step,
      observation,
      previous,
    }: { readonly step: Step; readonly observation: Observation; readonly previous?: Observation },
    { line, written }: { readonly line: number; readonly written: readonly string[] },
    { outputLines }: Pick<UpdateTools, 'outputLines'>,
  ): void {
    const say = (message: string): void => {
      this.#hints.set(`${line} ${message}`, { line, step: step.id, message });
    };
    for (const { value, mark } of findVolatile(written)) {
      say(`\`${value}\` may be different next time; \`${mark}\` would match any value`);
    }
    if (previous === undefined) return;
    const earlier = new Set(outputLines(previous.stdout));
    const lines = new Set(outputLines(observation.stdout).filter((text) => !earlier.has(text)));
    // Only considers lines that were written to the page.
    const varying = written.find((text) => lines.has(text));
    if (varying !== undefined)
      say(`\`${varying.trim()}\` was not in the output of the previous attempt`);
  }
}
