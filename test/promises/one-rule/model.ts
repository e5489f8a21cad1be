// A small model of when a step may run. It shares no code with the product. It turns an operator's wishes into the moves
// that one way has, and says which commands must then be executed, with which values.
import type { Name, Story, StoryStep, Wish } from './story.ts';

export type Way = 'run' | 'guide' | 'mcp' | 'browser';
type Values = Partial<Record<Name, string>>;

export interface Move extends Omit<Wish, 'action'> {
  readonly action: Wish['action'] | 'answer';
  readonly step: StoryStep;
  /** The last try of this change has failed, so its undo comes first. */
  readonly undoesFirst: boolean;
}

/** A sitting is one start of a program, or one visit of a page. */
export interface Sitting {
  readonly way: Way;
  readonly mode: 'start' | 'resume' | 'undo';
  /** The changes that are undone before the first move. */
  readonly undone: StoryStep[];
  readonly moves: Move[];
  readonly effects: string[];
  end: 'finished' | 'quit' | 'kill';
  /** What has kept a step from running. */
  readonly obstacles: string[];
}

interface Run {
  at: number;
  values: Values;
  readonly results: Map<StoryStep, { readonly hasPassed: boolean; readonly values: Values }>;
  changes: { readonly step: StoryStep; readonly values: Values }[];
  readonly overridden: Set<StoryStep>;
  /** The question, until the operator has tried a change below it. */
  answered?: StoryStep | undefined;
  isUndone: boolean;
}

const isChange = ({ kind }: StoryStep) => kind === 'mutating' || kind === 'destructive';
const line = (name: string, { uses }: StoryStep, values: Values) =>
  [name, ...uses.map((each) => values[each])].join(' ');

export class Model {
  readonly #story: Story;
  readonly #way: Way;
  readonly #runs: Run[] = [];
  #run!: Run;
  #sitting!: Sitting;
  /** An assistant keeps the first approval of a step while it waits for the second. */
  #approved: StoryStep | undefined;

  constructor(story: Story, way: Way) {
    this.#story = story;
    this.#way = way;
  }

  listSittings(): readonly Sitting[] {
    return this.#story.sittings.map(({ mode: wanted, wishes }) => {
      const mode = this.#isPossible(wanted) ? wanted : 'start';
      // In a terminal, only the guide goes on with an earlier run.
      const way = mode === 'start' || this.#way === 'browser' ? this.#way : 'guide';
      const lists = { undone: [], moves: [], effects: [], obstacles: [] };
      this.#sitting = { way, mode, ...lists, end: 'quit' };
      this.#approved = undefined;
      if (mode === 'undo') this.#undoAll();
      else this.#walk(wishes);
      return this.#sitting;
    });
  }

  #isPossible(mode: Sitting['mode']): boolean {
    const last = this.#runs.at(-1);
    if (last === undefined || last.isUndone) return false;
    if (mode === 'undo') return last.changes.some(({ step }) => step.hasUndo);
    return last.at < this.#story.steps.length;
  }

  #undoAll(): void {
    for (const { step } of this.#run.changes.toReversed())
      if (step.hasUndo) this.#sitting.undone.push(this.#undo(step));
    this.#run.isUndone = true;
    this.#sitting.end = 'finished';
  }

  #undo(step: StoryStep): StoryStep {
    const change = this.#run.changes.findLast((each) => each.step === step);
    this.#sitting.effects.push(line(`undo-${step.id}`, step, change?.values ?? {}));
    this.#run.changes = this.#run.changes.filter((each) => each !== change);
    this.#run.results.delete(step);
    return step;
  }

  #walk(wishes: readonly Wish[]): void {
    const { steps, hasTeardown } = this.#story;
    const sitting = this.#sitting;
    if (sitting.way === 'run' && this.#isRefusedFrom(0)) {
      sitting.obstacles.push('refusal');
      sitting.end = 'finished';
      return;
    }
    if (sitting.mode === 'start') {
      const lists = { results: new Map(), changes: [], overridden: new Set<StoryStep>() };
      this.#run = { at: 0, values: { TENANT: 'all' }, ...lists, isUndone: false };
      this.#runs.push(this.#run);
    } else if (this.#hasFailedChange()) sitting.undone.push(this.#undo(steps[this.#run.at]));
    for (const wish of wishes) if (this.#run.at === steps.length || !this.#move(wish)) break;
    if (this.#run.at === steps.length || sitting.way === 'run') sitting.end = 'finished';
    if (sitting.end === 'finished' && hasTeardown) sitting.effects.push('tidy');
  }

  #hasFailedChange(): boolean {
    const step = this.#story.steps[this.#run.at];
    return step.hasUndo && this.#run.results.get(step)?.hasPassed === false;
  }

  /** Returns whether the sitting goes on. */
  #move(wish: Wish): boolean {
    const run = this.#run;
    const { way, moves } = this.#sitting;
    const action = this.#choose(wish);
    if (action === 'quit' || action === 'kill') {
      this.#sitting.end = action;
      return false;
    }
    const at = run.at;
    const step = (action === 'change-answer' && run.answered) || this.#story.steps[at];
    const undoesFirst = action === 'run' && this.#hasFailedChange();
    const move = { ...wish, action, step, undoesFirst, insists: wish.insists && way !== 'run' };
    moves.push(move);
    if (undoesFirst) this.#undo(step);
    if (action === 'skip') this.#skip(move);
    else if (action === 'run') this.#try(move);
    else this.#answer(move);
    // Nobody can tell `run` to try again.
    return way !== 'run' || run.at > at;
  }

  #choose({ action }: Wish): Move['action'] {
    const { way } = this.#sitting;
    const usual = this.#story.steps[this.#run.at].kind === 'question' ? 'answer' : 'run';
    const canGoBack = way !== 'mcp' && this.#run.answered !== undefined;
    return way === 'run' || (action === 'change-answer' && !canGoBack) || action === 'run'
      ? usual
      : action;
  }

  #skip({ step, port }: Move): void {
    const canType = this.#sitting.way !== 'mcp';
    if (step.kind === 'find' && port === '81' && canType) this.#run.values.PORT = port;
    this.#run.at += 1;
  }

  /** An answer takes the place of the last one, and of what was found out below it. */
  #answer({ step, tenant }: Move): void {
    const run = this.#run;
    const { steps } = this.#story;
    run.at = steps.indexOf(step) + 1;
    const isFoundBelow = steps.slice(run.at).some(({ kind }) => kind === 'find');
    const PORT = isFoundBelow && run.values.PORT === '80' ? undefined : run.values.PORT;
    run.values = { PORT, TENANT: tenant };
    run.results.set(step, { hasPassed: true, values: { ...run.values } });
    run.answered = step;
  }

  #try(move: Move): void {
    const run = this.#run;
    const { step, fails } = move;
    if (isChange(step)) run.answered = undefined;
    const obstacle = this.#findObstacle(move);
    if (obstacle !== undefined) {
      this.#sitting.obstacles.push(obstacle);
      return;
    }
    this.#sitting.effects.push(line(step.id, step, run.values));
    if (step.kind === 'find' && !fails) run.values.PORT = '80';
    run.results.set(step, { hasPassed: !fails, values: { ...run.values } });
    if (isChange(step)) run.changes.push({ step, values: { ...run.values } });
    if (!fails) run.at += 1;
  }

  /** A browser does not know the target, and can ask nobody but its reader. */
  #findObstacle({ step, insists, second }: Move): string | undefined {
    const run = this.#run;
    const { way } = this.#sitting;
    if (way !== 'browser' && isChange(step) && this.#isRefusedFrom(run.at)) return 'refusal';
    if (step.uses.some((name) => run.values[name] === undefined)) return 'value';
    if (insists) run.overridden.add(step);
    if (this.#isHeld(step) && !run.overridden.has(step)) return 'hold';
    if (way === 'browser') return undefined;
    if (this.#isLeftOver(step) && !insists && this.#approved !== step) return 'leftover';
    const goesAlone = second === 'alone' && way !== 'mcp' && this.#story.policy !== 'never-alone';
    const waits = step.needsSecondPerson && second !== 'colleague' && !goesAlone;
    this.#approved = waits && way === 'mcp' ? step : undefined;
    return waits ? 'second-person' : undefined;
  }

  #isRefusedFrom(at: number): boolean {
    const { steps, policy } = this.#story;
    return (
      policy === 'no-destruction' && steps.slice(at).some(({ kind }) => kind === 'destructive')
    );
  }

  #isHeld(goal: StoryStep): boolean {
    const { at, results, values } = this.#run;
    return this.#story.steps.slice(0, isChange(goal) ? at : 0).some((step) => {
      const result = results.get(step);
      if (result?.hasPassed === false) return true;
      const finds = step.kind === 'find' && goal.uses.includes('PORT');
      const names: readonly Name[] = finds ? ['PORT'] : step.uses;
      const isCleared = result && names.every((name) => result.values[name] === values[name]);
      const isOtherTenant =
        step.kind === 'check' &&
        [step, goal].every(({ uses }) => uses.includes('TENANT')) &&
        result !== undefined &&
        result.values.TENANT !== values.TENANT;
      return isOtherTenant || (goal.kind === 'destructive' && !isCleared);
    });
  }

  /** A capture, such as the name of a backup, does not make it another change. */
  #isLeftOver(step: StoryStep): boolean {
    const { values } = this.#run;
    const last = this.#runs.findLast(
      (other) =>
        other !== this.#run &&
        other.changes.some(
          (each) =>
            each.step === step &&
            (!step.uses.includes('TENANT') || each.values.TENANT === values.TENANT),
        ),
    );
    const hasEndedWell = ({ at, results }: Run) =>
      at === this.#story.steps.length && [...results.values()].every(({ hasPassed }) => hasPassed);
    return step.hasUndo && last !== undefined && !hasEndedWell(last);
  }
}
