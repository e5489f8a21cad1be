// A draft is one transition in progress. It has a private copy of the state, and collects the effects that the caller
// must carry out.
import type { DecisionRow } from '../../model/decision.ts';
import type { Omission } from '../../model/report.ts';
import type { Step } from '../../model/runbook.ts';
import type { Program } from './program.ts';
import { type Bindings, type CallFrame, copyFrames, type WalkState } from './state.ts';

/** A halt ends a run for another reason than a step's verdict, such as a row that says `Stop`. */
export interface Halt {
  readonly kind: 'fail' | 'escalation';
  readonly reason: string;
  readonly file: string;
  readonly step: Step;
  /** The row of that step which hands over to a person, if that is the reason. */
  readonly row?: DecisionRow;
}

export class Draft {
  readonly program: Program;
  readonly state: WalkState;
  readonly bindings: Record<string, string | null> = {};
  readonly omissions: Omission[] = [];
  /** Variables that were read, and that the caller has not supplied. If there are any, the draft is discarded. */
  readonly unknown = new Set<string>();
  halt: Halt | undefined;
  readonly #variables: Bindings;

  constructor(program: Program, state: WalkState, variables: Bindings) {
    this.program = program;
    this.state = {
      ...state,
      stack: copyFrames(state.stack),
      undo: state.undo && { ...state.undo },
    };
    this.#variables = variables;
  }

  get frame(): CallFrame {
    const frame = this.state.stack.at(-1);
    if (frame === undefined) throw new Error('The walk is over');
    return frame;
  }

  get file(): string {
    return this.program.getBody(this.frame).file;
  }

  get step(): Step {
    const step = this.program.findStep(this.frame);
    if (step === undefined) throw new Error('The walk is at no step');
    return step;
  }

  /** Returns the value of a variable, or null if it has none or the caller has not supplied it. */
  read(name: string): string | null {
    if (Object.hasOwn(this.bindings, name)) return this.bindings[name] ?? null;
    if (Object.hasOwn(this.#variables, name)) return this.#variables[name] ?? null;
    this.unknown.add(name);
    return null;
  }

  readAll(names: readonly string[]): Bindings {
    return Object.fromEntries(names.map((name) => [name, this.read(name)]));
  }

  /** Gives variables their earlier values. One that has not changed is left alone, so that a shell array stays an array. */
  restore(values: Bindings): void {
    for (const [name, value] of Object.entries(values))
      if (this.read(name) !== value) this.bindings[name] = value;
  }

  /** Moves to a step of the current procedure, or past its end, and forgets what the last step has found. */
  goTo(step: string | undefined): void {
    this.frame.step = step ?? null;
    this.frame.findings = [];
  }

  goToNext(): void {
    this.goTo(this.program.findStep(this.frame, 1)?.id);
  }

  /** Ends the run at the current step. */
  stop(kind: Halt['kind'], reason: string, row?: DecisionRow): void {
    this.state.isStopped = true;
    this.halt = { kind, reason, file: this.file, step: this.step, ...(row && { row }) };
  }
}
