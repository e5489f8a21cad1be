// Progress of a run with several runbooks, and an estimate of the remaining time.
import type { RunEvent } from '../../model/event.ts';

export type RunProgressEvent = Extract<RunEvent, { readonly kind: 'run-progressed' }>;

/** Share of the work that must be done before an estimate is possible. */
const tellingShare = 0.05;

export class RunProgress {
  /** In milliseconds, by runbook. */
  readonly #expected: readonly number[];
  readonly #clock: () => number;
  readonly #startedAt: number;
  readonly #begun = new Map<number, number>();
  readonly #finished = new Set<number>();

  constructor(expected: readonly number[], clock: () => number) {
    this.#expected = expected;
    this.#clock = clock;
    this.#startedAt = clock();
  }

  begin(runbook: number): void {
    this.#begun.set(runbook, this.#clock());
  }

  finish(runbook: number): void {
    this.#finished.add(runbook);
  }

  now(): RunProgressEvent {
    const runbooks = this.#expected.length;
    const finished = this.#finished.size;
    const remainingMs = this.#remaining();
    const event = { kind: 'run-progressed', runbooks, finished } as const;
    return remainingMs === undefined ? event : { ...event, remainingMs };
  }

  /** Extrapolates from the ratio of actual to expected time so far, which includes the effect of parallel runs. */
  #remaining(): number | undefined {
    const now = this.#clock();
    const all = this.#expected.reduce((sum, ms) => sum + ms, 0);
    const done = this.#expected.reduce(
      (sum, ms, runbook) => sum + this.#doneOf(runbook, ms, now),
      0,
    );
    if (all === 0 || done / all < tellingShare) return undefined;
    return ((now - this.#startedAt) * (all - done)) / done;
  }

  #doneOf(runbook: number, expectedMs: number, now: number): number {
    if (this.#finished.has(runbook)) return expectedMs;
    const begunAt = this.#begun.get(runbook);
    // A runbook that takes longer than expected is still not complete.
    return begunAt === undefined ? 0 : Math.min(now - begunAt, expectedMs * 0.9);
  }
}
