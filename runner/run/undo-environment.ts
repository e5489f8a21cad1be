// Gives an undo the environment that its change left. Programs such as `aws` and `psql` read their target from it, and
// a step may have set it by means that its text does not show, such as `source`.

import type { Change } from '../model/change.ts';
import type { Session } from '../shell/session.ts';
import {
  differences,
  isExported,
  readState,
  restoreParts,
  type ShellState,
} from '../shell/shell-state.ts';
import type { StepVisit } from './visit.ts';

export class UndoEnvironments {
  /** By the visit of each change that this process has made, the shell as that left it. */
  readonly #shells = new Map<number, ShellState>();

  readonly #foreign: readonly string[];

  /** Somebody else restores the variables `foreign`. */
  constructor(foreign: readonly string[]) {
    this.#foreign = foreign;
  }

  /** `execute` runs the step of the visit. */
  async around<Result>(
    { step, undoes, walk }: StepVisit,
    session: Session,
    execute: () => Promise<Result>,
  ): Promise<Result> {
    if (undoes !== undefined) return await this.#undo(undoes.change, session, execute);
    if (step.undo === undefined) return await execute();
    // The step may end its shell.
    const before = await readState(session);
    const result = await execute();
    const left = (await readState(session)) ?? before;
    if (left !== undefined) this.#shells.set(walk.state.clock, left);
    return result;
  }

  async #undo<Result>(
    { at, values, lost = [] }: Change,
    session: Session,
    execute: () => Promise<Result>,
  ): Promise<Result> {
    const then = this.#shells.get(at);
    const now = then && (await readState(session));
    if (then === undefined || now === undefined) return await execute();
    // The walk has set the variables that the page names, and a person may have corrected them since.
    const variables = differences(then, now)
      .variables.filter((name) => isExported(then, name) || isExported(now, name))
      .filter((name) => !this.#foreign.includes(name))
      .filter((name) => !Object.hasOwn(values, name) && !lost.includes(name));
    const parts = { variables, functions: [] };
    await restoreParts(parts, then, session);
    const result = await execute();
    await restoreParts(parts, now, session);
    return result;
  }
}
