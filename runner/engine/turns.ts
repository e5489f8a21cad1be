// Lets the lead of a run ask for the next step, where the engine would call it with each one.
import type { StepDecision, StepTurn } from '../run/step-controller.ts';

export class Turns {
  #next = Promise.withResolvers<StepTurn | undefined>();
  #waiting:
    | { readonly turn: StepTurn; readonly decision: PromiseWithResolvers<StepDecision> }
    | undefined;

  /** The step that waits for a decision. */
  get current(): StepTurn {
    if (this.#waiting === undefined) throw new Error('The run is at no step');
    return this.#waiting.turn;
  }

  get isWaiting(): boolean {
    return this.#waiting !== undefined;
  }

  /** Resolves to undefined after the last step. */
  next(): Promise<StepTurn | undefined> {
    return this.#next.promise;
  }

  /** The engine has come to a step. */
  offer(turn: StepTurn): Promise<StepDecision> {
    this.#waiting = { turn, decision: Promise.withResolvers() };
    this.#next.resolve(turn);
    return this.#waiting.decision.promise;
  }

  /** An error is thrown where the engine waits, so that Teardown still follows. */
  decide(decision: StepDecision | Error): void {
    const waiting = this.#waiting;
    if (waiting === undefined) throw new Error('The run is at no step');
    this.#waiting = undefined;
    this.#next = Promise.withResolvers();
    if (decision instanceof Error) waiting.decision.reject(decision);
    else waiting.decision.resolve(decision);
  }

  /** The engine has no step left. */
  close(): void {
    this.#next.resolve(undefined);
  }
}
