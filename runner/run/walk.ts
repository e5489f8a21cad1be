// Walks through the steps of a phase: repeats loops, and follows the rows of decisions. It executes nothing itself.
import { elementsOf, type Loop } from '../model/decision.ts';
import { refuseValue } from '../model/parameter-value.ts';
import type { Plan, PlannedPhase } from '../model/plan.ts';
import { type Course, stepKey, type Way } from '../model/route.ts';
import type { Step } from '../model/runbook.ts';
import { namesSetBy } from '../model/step-variables.ts';
import { TriedRemedies } from './tried-remedies.ts';

type Values = Readonly<Record<string, string>>;

export interface Visit {
  /** With the file of the step, which may be that of another page. */
  readonly phase: PlannedPhase;
  readonly step: Step;
  /** The elements of the loops around it. */
  readonly elements: Values;
  /** Whether a decision has led here, so that the step is none of the phase's own. */
  readonly isRouted: boolean;
  /** Where the decision has led, with the Setup that runs before it. */
  readonly course?: Course | undefined;
  /** For each of `elements`, its position in the list. */
  readonly rounds: Readonly<Record<string, Round>>;
}

export interface Round {
  /** From 1. */
  readonly at: number;
  readonly of: number;
}

export interface Visited {
  /** Nothing is repeated and no row is followed any more. The remaining steps are still visited, to be reported. */
  readonly isStopped: boolean;
  /** Index of the row to follow. Absent: the next step follows. */
  readonly row?: number | undefined;
  readonly captured?: Values;
}

/** An end of the run that is no step's verdict. */
export interface Halt {
  readonly kind: 'fail' | 'escalation';
  readonly reason: string;
  readonly at: Pick<Visit, 'phase' | 'step'>;
}

export interface Traveller {
  readonly visit: (visit: Visit) => Promise<Visited>;
  /** The values of those variables that are set in the shell. */
  readonly read: (names: readonly string[]) => Promise<ReadonlyMap<string, string>>;
  readonly set: (values: Values) => Promise<void>;
  /** All later visits are stopped. */
  readonly halt: (halt: Halt) => void;
}

export async function walk(plan: Plan, phase: PlannedPhase, traveller: Traveller): Promise<void> {
  await new Walk(plan, phase, traveller).follow({ file: phase.file, steps: phase.steps });
}

/** Leaves the courses of a page until one has the step. Without a step, until the page is done. */
interface Jump {
  readonly file: string;
  readonly step?: string | undefined;
  /** Leaves only the innermost course. */
  readonly isReturn?: true;
}

interface Place extends Pick<Visit, 'elements' | 'rounds' | 'course'> {
  /** Keys of the courses that have led here. */
  readonly trail: readonly string[];
  /** How many of a step's loops have been entered. */
  readonly depth: number;
}

class Walk {
  readonly #plan: Plan;
  readonly #phase: PlannedPhase;
  readonly #traveller: Traveller;
  /** Variables that the pages have set. Others, such as those of the caller's shell, are not handed on. */
  readonly #named: Set<string>;
  readonly #entered = new Set<string>();
  #isStopped = false;

  constructor(plan: Plan, phase: PlannedPhase, traveller: Traveller) {
    this.#plan = plan;
    this.#phase = phase;
    this.#traveller = traveller;
    const declared = (plan.runbook.runbook?.parameters ?? []).map(({ name }) => name);
    this.#named = new Set([...Object.keys(plan.parameters), ...declared]);
  }

  async follow(
    { file, steps }: Pick<Course, 'file' | 'steps'>,
    place: Place = { elements: {}, rounds: {}, trail: [], depth: 0 },
  ): Promise<Jump | undefined> {
    for (let at = 0, step = steps[0]; step !== undefined; step = steps[at]) {
      const loop = step.each?.[place.depth];
      let end = at + 1;
      while (loop && steps[end]?.each?.[place.depth]?.scope === loop.scope) end += 1;
      const jump = await (loop === undefined
        ? this.#decide(file, step, place)
        : this.#repeat({ file, steps: steps.slice(at, end) }, step, loop, place));
      at = jump === undefined ? end : steps.findIndex(({ id }) => id === jump.step);
      if (jump !== undefined && at < 0) return jump;
    }
    return undefined;
  }

  async #repeat(
    body: Pick<Course, 'file' | 'steps'>,
    first: Step,
    { element, list, only }: Loop,
    place: Place,
  ): Promise<Jump | undefined> {
    const inner = { ...place, depth: place.depth + 1 };
    const value = this.#isStopped ? '' : (await this.#traveller.read([list])).get(list);
    if (value === undefined)
      this.#halt(
        'fail',
        `\`${list}\` has no value, so \`${first.id}\` cannot be repeated for it`,
        body.file,
        first,
      );
    if (this.#isStopped) return this.follow(body, inner);
    if (only !== undefined) return value === only ? this.follow(body, inner) : undefined;
    const all = elementsOf(value ?? '');
    for (const [index, each] of all.entries()) {
      const rounds = { ...place.rounds, [element]: { at: index + 1, of: all.length } };
      const elements = { ...place.elements, [element]: each };
      await this.#traveller.set({ [element]: each });
      const jump = await this.follow(body, { ...inner, elements, rounds });
      if (jump !== undefined || this.#isStopped) return jump;
    }
    return undefined;
  }

  /** Visits the step, and again after each remedy. */
  async #decide(file: string, step: Step, place: Place): Promise<Jump | undefined> {
    const tried = new TriedRemedies();
    for (;;) {
      const { row = -1, captured } = await this.#visit(file, step, place);
      const way = this.#plan.route?.ways[stepKey(file, step)]?.[row];
      const taken = step.decision?.rows[row];
      if (way === undefined || taken === undefined || this.#isStopped) return undefined;
      if (way.kind === 'next') return undefined;
      if (way.kind === 'return') return { file, isReturn: true };
      if (way.kind === 'jump') return { file, step: way.step };
      const inVain = way.kind === 'remedy' ? tried.add(step, taken, captured) : undefined;
      if (inVain !== undefined) return this.#halt('fail', inVain, file, step);
      const jump = await this.#enter(way, { file, step }, place);
      if (this.#isStopped) return undefined;
      if (way.kind === 'stop') return this.#halt('escalation', taken.title, file, step);
      if (jump !== undefined || way.kind === 'leave') return jump ?? { file };
      // The remedy may have repeated steps for a variable of the same name.
      await this.#traveller.set(place.elements);
    }
  }

  async #enter(
    way: Extract<Way, { readonly course?: string }>,
    from: { readonly file: string; readonly step: Step },
    place: Place,
  ): Promise<Jump | undefined> {
    const key = way.course ?? '';
    const course = this.#plan.route?.courses[key];
    if (course === undefined) return undefined;
    const problem = place.trail.includes(key)
      ? `The pages lead in a circle: “${course.title}” is reached again before it has ended`
      : await this.#handOn(course);
    if (problem !== undefined) return this.#halt('fail', problem, from.file, from.step);
    const setup = this.#entered.has(course.file) ? [] : this.#plan.route?.pages[course.file]?.setup;
    this.#entered.add(course.file);
    const whole = { ...course, steps: [...(setup ?? []), ...course.steps] };
    const trail = [...place.trail, key];
    const jump = await this.follow(whole, { ...place, course: whole, trail, depth: 0 });
    // Another page's way ends with that page.
    return course.file === from.file && jump?.isReturn === undefined ? jump : undefined;
  }

  /** Gives the course its parameters. Resolves to the reason why it cannot be entered, if there is one. */
  async #handOn({ parameters, file }: Course): Promise<string | undefined> {
    const names = parameters.map(({ name }) => name).filter((name) => this.#named.has(name));
    const known = await this.#traveller.read(names);
    const values: Record<string, string> = {};
    for (const parameter of parameters) {
      const value = known.get(parameter.name) ?? parameter.default;
      if (value === undefined) return `\`${file}\` needs a value for \`${parameter.name}\``;
      const refused = refuseValue(parameter, value);
      if (refused !== undefined) return `${refused} (a parameter of \`${file}\`)`;
      values[parameter.name] = value;
    }
    await this.#traveller.set(values);
    return undefined;
  }

  async #visit(
    file: string,
    step: Step,
    { trail, depth: _depth, ...where }: Place,
  ): Promise<Visited> {
    const phase = file === this.#phase.file ? this.#phase : { ...this.#phase, file };
    const isRouted = trail.length > 0;
    const visited = await this.#traveller.visit({ phase, step, isRouted, ...where });
    const { decision: _, ...plain } = step;
    for (const name of [...namesSetBy(plain), ...Object.keys(visited.captured ?? {})])
      this.#named.add(name);
    this.#isStopped ||= visited.isStopped;
    return visited;
  }

  #halt(kind: Halt['kind'], reason: string, file: string, step: Step): undefined {
    this.#isStopped = true;
    this.#traveller.halt({ kind, reason, at: { phase: { ...this.#phase, file }, step } });
    return undefined;
  }
}
