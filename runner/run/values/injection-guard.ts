// Refuses a step that would run captured output, a loop's element or a label as code.

import { includeUndos } from '../../model/outline.ts';
import type { Parameter } from '../../model/parameter.ts';
import { ownerOf, type Plan, type PlannedPhase } from '../../model/plan.ts';
import { routedSteps } from '../../model/route.ts';
import type { Step } from '../../model/runbook.ts';
import { alertVariable } from '../../model/scenario.ts';
import type { OutsideValue } from '../../page/check/taint/hazard.ts';
import { classifyLabel } from '../../page/check/taint/origin.ts';
import { describeInjection, TaintTracker } from '../../page/check/taint/tracker.ts';
import { listCaptures } from '../../plan/walk/program.ts';
import { readVariables } from '../../shell/kept-variables.ts';
import type { Session } from '../../shell/session.ts';

type Values = Readonly<Record<string, string>>;

/** Of the page and of those that it links to. */
export function listParameters({ runbook, route }: Plan): readonly Parameter[] {
  const linked = Object.values(route?.courses ?? {}).flatMap(({ parameters }) => parameters);
  return [...new Set([...(runbook.runbook?.parameters ?? []), ...linked])];
}

/** Without those of fixtures and scenarios. */
export function listPageSteps({ phases, route, undoneSteps = [] }: Plan): readonly Step[] {
  const own = phases.filter(({ kind }) => ownerOf(kind) === 'page');
  return [
    ...new Set(
      [...own, { steps: undoneSteps }, ...routedSteps(route)].flatMap(({ steps }) =>
        includeUndos(steps),
      ),
    ),
  ];
}

/** Labels that are known before the run are refused there, by `refuseLabelsAsCode`. */
export class InjectionGuard {
  readonly #plan: Plan;
  readonly #tracker = new TaintTracker();
  readonly #captures: ReadonlySet<string>;
  /** By element. */
  readonly #lists: ReadonlyMap<string, string>;
  readonly #labelled: readonly Parameter[];
  /** The values that the tracker has been told. */
  readonly #told = new Map<string, string>();

  constructor(plan: Plan) {
    const steps = listPageSteps(plan);
    const loops = steps.flatMap(({ each = [] }) => each).filter(({ only }) => only === undefined);
    this.#plan = plan;
    this.#lists = new Map(loops.map(({ element, list }) => [element, list]));
    this.#labelled = listParameters(plan).filter(({ label }) => label !== undefined);
    this.#captures = new Set(steps.flatMap(listCaptures));
    for (const [name, value] of Object.entries(plan.target?.env ?? {}))
      this.#tracker.set(name, value);
  }

  /** To be called for each step before it runs. Resolves to the reason why it must not. */
  async refuse(
    { kind }: Pick<PlannedPhase, 'kind'>,
    step: Step,
    values: Values,
    session?: Session,
  ): Promise<string | undefined> {
    const sources = this.#captures.size + this.#lists.size + this.#labelled.length;
    const hasSources = sources > 0 || this.#plan.alertName !== undefined;
    if (!hasSources || ownerOf(kind) !== 'page') return undefined;
    const tracker = this.#tracker;
    for (const [name, value] of Object.entries(values)) {
      if (this.#told.get(name) !== value) tracker.set(name, value, this.#classify(name, value));
      this.#told.set(name, value);
    }
    let found = tracker.follow(step);
    if (found !== undefined && session !== undefined) {
      // An earlier step may have cut a harmless part out of the value.
      for (const [name, { value }] of await readVariables(tracker.listCopies(), session))
        tracker.narrow(name, value);
      found = tracker.follow(step);
    }
    for (const name of listCaptures(step)) this.#told.delete(name);
    if (found === undefined) return undefined;
    const { message, hint } = describeInjection(found, step);
    return `${message}. The step has not run: ${hint}`;
  }

  #classify(name: string, value: string): OutsideValue['origin'] | undefined {
    const list = this.#lists.get(name);
    if (this.#captures.has(name)) return 'output';
    if (list !== undefined) return this.#tracker.isSpelledOut(list, value) ? 'declared' : 'output';
    if (name === alertVariable && value === this.#plan.alertName) return 'label';
    const parameter = this.#labelled.find((each) => each.name === name);
    return parameter && value !== this.#plan.parameters[name]
      ? classifyLabel(parameter, value)
      : undefined;
  }
}
