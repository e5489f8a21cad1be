// The transaction of an SQL change whose statements have all run. Its psql waits until the runner has a verdict.
import type { Observation } from '../model/observation.ts';
import type { Attempt, Session } from './session.ts';

export interface EndedTransaction {
  /** With `unknown`, the `COMMIT` was sent, and the server's answer has not arrived. */
  readonly state: 'committed' | 'rolled-back' | 'unknown';
  /** The whole step as it is now. It is absent if the end of the transaction changes nothing about the verdict. */
  readonly failure?: Observation;
}

/** A rollback takes one round trip. If psql hangs, its end rolls the transaction back too. */
const rollbackLimitMs = 10_000;

/** psql ends with this code if the server has answered with an error, and with another one if the connection is lost. */
const refusedCode = 3;

export class OpenTransaction {
  readonly #session: Session;
  readonly #attempt: Attempt;
  readonly #observation: Observation;
  /** The step's deadline on the monotonic clock, in milliseconds. */
  readonly #endsAt: number;

  /** `observation` is the result of `attempt`, which has just arrived. */
  constructor(session: Session, attempt: Attempt, observation: Observation) {
    this.#session = session;
    this.#attempt = attempt;
    this.#observation = observation;
    this.#endsAt = performance.now() + attempt.limitMs - observation.durationMs;
  }

  /** Rolls back instead if the run has been interrupted, or the step has no time left. */
  async commit(): Promise<EndedTransaction> {
    const before = this.#observation;
    const { signal, endingAtLimit } = this.#attempt;
    const limitMs = this.#endsAt - performance.now();
    if (signal?.aborted || limitMs <= 0) {
      const ending = signal?.aborted ? ({ kind: 'interrupted' } as const) : endingAtLimit;
      return { ...(await this.rollBack()), failure: { ...before, ending } };
    }
    const after = await this.#session.run({ ...this.#attempt, mode: 'commit', limitMs });
    const exitCode = after.ending.kind === 'completed' ? after.ending.exitCode : undefined;
    if (exitCode === 0) return { state: 'committed' };
    const failure = {
      ...after,
      stdout: Buffer.concat([before.stdout, after.stdout]),
      stderr: Buffer.concat([before.stderr, after.stderr]),
      durationMs: before.durationMs + after.durationMs,
    };
    return { state: exitCode === refusedCode ? 'rolled-back' : 'unknown', failure };
  }

  /** No signal cancels this, because the shell takes no other step until it has its answer. */
  async rollBack(): Promise<EndedTransaction> {
    const limits = { limitMs: rollbackLimitMs, signal: undefined };
    await this.#session.run({ ...this.#attempt, mode: 'rollback', ...limits });
    return { state: 'rolled-back' };
  }
}
