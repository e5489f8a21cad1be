// Says which step of a page can follow which, as its order, its tabs and its rows have it.
import type { DecisionRow } from '../../../model/decision.ts';
import { allSteps } from '../../../model/outline.ts';
import { listRollbackPath, rollbackSteps } from '../../../model/run-order.ts';
import type { Runbook, Step } from '../../../model/runbook.ts';
import { leadOf } from '../../../plan/route.ts';
import type { Values } from '../../../plan/walk/state.ts';
import type { PageLibrary } from '../library.ts';

/** These are the ids of the steps that can come after one step. */
interface Exits {
  /** This one follows if no row is taken. */
  readonly below: string | undefined;
  /** There is one for each row. A row that ends the procedure or leaves the page has none. */
  readonly rows: readonly (string | undefined)[];
}

const exitsByPage = new WeakMap<Runbook, ReadonlyMap<string, Exits>>();

export class PageGraph {
  readonly page: Runbook;
  readonly #library: PageLibrary;
  readonly #steps: ReadonlyMap<string, Step>;
  readonly #exits: ReadonlyMap<string, Exits>;
  readonly #variables: Values;

  /** The variables choose the tabs. */
  constructor(library: PageLibrary, file: string, variables: Values) {
    this.page = library.getPage(file);
    this.#library = library;
    this.#steps = new Map(allSteps(this.page).map((step) => [step.id, step]));
    this.#exits = exitsByPage.get(this.page) ?? indexExits(library, this.page);
    exitsByPage.set(this.page, this.#exits);
    this.#variables = variables;
  }

  /** Returns whether a walk passes over the step, because its tab is not chosen or its loop has an empty list. */
  isPassedOver({ each = [] }: Step): boolean {
    return each.some(({ list, only }) => {
      const value = this.#variables[list];
      return only === undefined ? value?.trim() === '' : value !== only;
    });
  }

  /** Returns the step that follows if this row is taken, or if none is. */
  findNext(step: Step, row: number | undefined): Step | undefined {
    const { below, rows = [] } = this.#exits.get(step.id) ?? {};
    return this.#steps.get((row === undefined ? below : rows[row]) ?? '');
  }

  /** Returns the steps of a shortest path, with both ends. It passes none of the steps in `avoided`. */
  findPath(from: Step, goal: Step, avoided: readonly Step[] = []): readonly Step[] | undefined {
    const seen = new Set(avoided);
    const paths = seen.has(from) ? [] : [[from]];
    // The list grows while it is read, so that shorter paths come first.
    for (const path of paths) {
      const last = path.at(-1) ?? from;
      if (last.id === goal.id) return path;
      for (const next of this.#listNext(last)) {
        if (seen.has(next)) continue;
        seen.add(next);
        paths.push([...path, next]);
      }
    }
    return undefined;
  }

  /**
   * Returns a path to the step from where a reader begins: at the top of the page, or else at that of the Rollback or of
   * the step's own section. A Rollback never depends on the steps that it takes back.
   */
  findPathFromTop(goal: Step): readonly Step[] {
    const { page } = this;
    const isRollback = rollbackSteps(page).some(({ id }) => id === goal.id);
    const procedure = this.#library.listProcedure(page.file, goal);
    const tops = [
      isRollback ? undefined : this.#library.getProgram(page.file).source.steps[0],
      listRollbackPath(page)[0],
      procedure[0],
    ];
    for (const top of tops) {
      const from = this.#steps.get(top?.id ?? '');
      const path = from && this.findPath(from, goal);
      if (path) return path;
    }
    // No row leads there with these tabs, so the step depends on all that stands above it.
    const above = procedure.slice(
      0,
      procedure.findIndex(({ id }) => id === goal.id),
    );
    return [...above.flatMap(({ id }) => this.#steps.get(id) ?? []), goal];
  }

  #listNext(step: Step): readonly Step[] {
    const rows = this.isPassedOver(step) ? undefined : step.decision?.rows.keys();
    return [...(rows ?? [undefined])].flatMap((row) => this.findNext(step, row) ?? []);
  }
}

function indexExits(library: PageLibrary, page: Runbook): ReadonlyMap<string, Exits> {
  const exits = new Map<string, Exits>();
  for (const step of allSteps(page)) {
    const procedure = library.listProcedure(page.file, step);
    const below = procedure[procedure.findIndex(({ id }) => id === step.id) + 1]?.id;
    const follow = (row: DecisionRow): string | undefined => {
      const { way, to } = leadOf(page, row, library);
      if (way.kind === 'next') return below;
      if (way.kind === 'jump') return way.step;
      return to?.page.file === page.file ? to.course.steps[0]?.id : undefined;
    };
    exits.set(step.id, { below, rows: (step.decision?.rows ?? []).map(follow) });
  }
  return exits;
}
