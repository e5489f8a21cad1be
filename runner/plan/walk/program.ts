// A program has all the steps that a walk can reach. It indexes them once, and never changes.

import type { Change } from '../../model/change.ts';
import { type Procedure, type Route, routedSteps, stepKey } from '../../model/route.ts';
import type { Step } from '../../model/runbook.ts';
import { exportedNames, namesSetBy } from '../../model/step-variables.ts';
import type { CallFrame } from './state.ts';

export interface ProgramSource {
  readonly file: string;
  /** The main path. */
  readonly steps: readonly Step[];
  readonly route?: Route | undefined;
  /** Names of the page's parameters, and of all values that the caller has given. */
  readonly parameters: readonly string[];
  /** Secret parameters stay in the reader's shell, and are not handed on. */
  readonly omitsSecrets?: boolean;
  /** Whether a value only stands for one that was valid, as a masked one does in a record. Default: none does. */
  readonly isStandIn?: (value: string) => boolean;
  /** The step at which the main path goes on if a row ends the page above it. */
  readonly rollbackFrom?: string | undefined;
  /** The main path of an earlier run, whose changes are undone after `steps`. */
  readonly undoneSteps?: readonly Step[] | undefined;
}

export interface Body extends Procedure {
  /** By id, the index of each step. */
  readonly places: ReadonlyMap<string, number>;
}

export class Program {
  readonly source: ProgramSource;
  readonly hasUndo: boolean;
  /** The parameters of all procedures. */
  readonly handed: ReadonlySet<string>;
  /** Variables that have a value on some paths, or in some turns of a loop, and not in others. */
  readonly scoped: ReadonlySet<string>;
  /** The variables that have the items of a loop, or that choose a tab. */
  readonly lists: ReadonlySet<string>;
  /** All variables that a step sets. */
  readonly written: ReadonlySet<string>;
  /** Variables that the steps or the runner export, so that a program may read them although no command names them. */
  readonly exported: ReadonlySet<string>;
  readonly #steps = new Map<string, Step>();
  readonly #bodies = new Map<string, Body>();

  constructor(source: ProgramSource) {
    this.source = source;
    const { file, steps, route, undoneSteps = [] } = source;
    const routed = routedSteps(route);
    for (const part of [{ file, steps: [...undoneSteps, ...steps] }, ...routed])
      for (const step of part.steps) this.#steps.set(stepKey(part.file, step), step);
    const all = [...this.#steps.values()];
    this.hasUndo = all.some(({ undo }) => undo);
    this.written = new Set(all.flatMap(namesSetBy));
    this.lists = new Set(all.flatMap(({ each = [] }) => each.map(({ list }) => list)));
    this.handed = new Set(
      Object.values(route?.courses ?? {}).flatMap(({ parameters }) =>
        parameters.map(({ name }) => name),
      ),
    );
    // Without a loop or a table, every step runs, and so every capture has its value.
    const hasPaths = all.some(({ each, decision }) => each ?? decision);
    this.scoped = new Set([
      ...this.handed,
      ...all.flatMap(({ each = [] }) => each.map(({ element }) => element)),
      ...(hasPaths ? all.flatMap(listCaptures) : []),
    ]);
    this.exported = new Set([
      ...this.scoped,
      ...all.flatMap(listCaptures),
      ...all.flatMap(exportedNames),
    ]);
  }

  /** Returns the steps of one page, as far as the walk can reach them. */
  listSteps(file: string): readonly Step[] {
    return [...this.#steps].flatMap(([key, step]) => (key === stepKey(file, step) ? step : []));
  }

  findChange({ file, step }: Pick<Change, 'file' | 'step'>): Step | undefined {
    return this.#steps.get(stepKey(file, { id: step }));
  }

  /** Returns a procedure, with its page's Setup if that has to run. It has no steps if the pages no longer have it. */
  getBody({ procedure, hasSetup }: Pick<CallFrame, 'procedure' | 'hasSetup'>): Body {
    const key = `${hasSetup} ${procedure}`;
    const known = this.#bodies.get(key);
    if (known !== undefined) return known;
    const { file, steps: main, route } = this.source;
    const own = route?.courses[procedure] ?? {
      file,
      title: '',
      parameters: [],
      steps: procedure === '' ? main : [],
    };
    const setup = hasSetup ? (route?.pages[own.file]?.setup ?? []) : [];
    const steps = [...setup, ...own.steps];
    const body = { ...own, steps, places: new Map(steps.map(({ id }, index) => [id, index])) };
    this.#bodies.set(key, body);
    return body;
  }

  /** Returns the index of the frame's step. After the last step, that is the number of steps. */
  findIndex(frame: CallFrame): number {
    const { steps, places } = this.getBody(frame);
    return places.get(frame.step ?? '') ?? steps.length;
  }

  findStep(frame: CallFrame, offset = 0): Step | undefined {
    return this.getBody(frame).steps[this.findIndex(frame) + offset];
  }
}

/** Returns the variables that a step's expectations and all its rows can capture. */
export function listCaptures({ captures, decision }: Step): readonly string[] {
  return [...captures, ...(decision?.rows ?? []).flatMap((row) => row.captures)];
}
