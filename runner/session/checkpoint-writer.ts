// What a journal needs to resume a walk anywhere, and to undo its changes.

import { readArray } from '../execute/bindings.ts';
import { isChange } from '../model/step-class.ts';
import type { Decided, UndoFacts } from '../present/journal-entry.ts';
import { createPatch } from '../present/patch.ts';
import type { StepTurn } from '../run/step-controller.ts';
import { mapBindings, mapState, type ValueMap } from '../walk/saved-state.ts';
import { listScopes } from '../walk/state.ts';
import { type Checkpoint, withheld } from './checkpoint-schema.ts';
import type { Variables } from './variables.ts';

export class CheckpointWriter {
  readonly #variables: Variables;
  /** As `NAME=value`. */
  readonly #computed = new Set<string>();
  #last: Checkpoint | undefined;

  constructor(variables: Variables) {
    this.#variables = variables;
  }

  /** Such a value may be a secret that nobody listed. It is written only as the list of a loop, or for an undo. */
  noteComputed(name: string, value: string): void {
    this.#computed.add(`${name}=${value}`);
  }

  async describeWalk({
    walk: { program, state },
    read,
  }: StepTurn): Promise<Pick<Decided, 'checkpoint'>> {
    const { steps, undoneSteps } = program.source;
    if (undoneSteps || !steps.some(({ decision, each, undo }) => decision ?? each ?? undo))
      return {};
    const names = [...listScopes(state.stack), state.undo].flatMap((scope) =>
      Object.keys(scope?.shadowed ?? {}),
    );
    const hide: ValueMap = (name, value) =>
      this.#computed.has(`${name}=${readArray(value)?.join(' ') ?? value}`)
        ? withheld
        : this.#hideSecret(name, value);
    const hideList: ValueMap = (name, value) =>
      this.#hideSecret(name, value) === value ? value : JSON.stringify([withheld]);
    const now = {
      state: mapState(state, hide, hideList),
      bindings: mapBindings(await read(names), hide),
    };
    const checkpoint = createPatch(this.#last, now);
    this.#last = now;
    return { checkpoint };
  }

  async describeChange({
    walk: { program, state },
    phase,
    step,
    undoes,
    undoNames,
    read,
    listExported,
  }: StepTurn): Promise<UndoFacts> {
    if (undoes !== undefined) return { undoes: undoes.change.at };
    if (!program.hasUndo || program.source.undoneSteps || phase.kind !== 'steps' || !isChange(step))
      return {};
    const unnamed = step.undo ? listExported().filter((name) => !undoNames.includes(name)) : [];
    const names = [...undoNames, ...unnamed.filter((name) => program.written.has(name))];
    const lost = unnamed.filter((name) => !program.written.has(name));
    const values = mapBindings(await read(names), this.#hideSecret);
    return { change: { at: state.clock, values, ...(lost.length > 0 && { lost }) } };
  }

  readonly #hideSecret: ValueMap = (name, value) =>
    this.#variables.shown(name, value) === value ? value : withheld;
}
