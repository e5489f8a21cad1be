// Walks through the pages as they are now, and answers each step from the trace of a recorded run. Pure.
//
// After an edit that the trace cannot judge, the walk goes on as if the output had stayed the same. That proves
// nothing, but it finds the other edits on the way.
import { hasMask } from '../../mask/spans.ts';
import type { Plan } from '../../model/plan.ts';
import type { Step } from '../../model/runbook.ts';
import { firstLine, type StaleReason } from '../../model/stale-reason.ts';
import type { RecordedVisit, Trace } from '../../model/trace.ts';
import { isErasedByRollback, isJudgedBeforeCommit, mayCommit } from '../../model/transaction.ts';
import { usedNames } from '../../model/used-names.ts';
import type { DiffLine } from '../../model/verdict.ts';
import { digestCommand } from '../../page/digests.ts';
import type { Halt } from '../../plan/walk/draft.ts';
import { settleRow } from '../../plan/walk/futility.ts';
import { advanceWalk, type StepResult, type WalkEvent } from '../../plan/walk/machine.ts';
import { findPosition, type Position } from '../../plan/walk/position.ts';
import { Program } from '../../plan/walk/program.ts';
import { type Bindings, createWalkState, type WalkState } from '../../plan/walk/state.ts';
import { locateRow, type Spot } from '../../run/trace/places.ts';
import { createProgram } from '../../run/walk.ts';
import type { Locate } from './edited-pages.ts';
import { RecalledShell } from './recalled-shell.ts';
import { type ReplayedVerdict, recallAnswer, rejudgeStep } from './rejudge-step.ts';
import { ToldToPerson } from './told-to-person.ts';

export interface ReplayedStep {
  /** As the plan names it. */
  readonly file: string;
  readonly step: Step;
  /** Absent: the recorded run did not execute it. */
  readonly visit?: RecordedVisit | undefined;
  /** The row that is followed, among the page's own and the shared ones. */
  readonly row?: number | undefined;
  readonly captured: Readonly<Record<string, string>>;
}

export interface Replay {
  readonly path: readonly ReplayedStep[];
  /** Empty if the page would execute the same commands, and judge their output as good. */
  readonly stale: readonly StaleReason[];
}

export interface ReplaySource {
  readonly plan: Plan;
  readonly trace: Trace;
  /** Whether what the page told a person was part of the verdict. */
  readonly judgesHandOver: boolean;
  readonly locate: Locate;
}

export function replayTrace(source: ReplaySource): Replay {
  const phase = source.plan.phases.find(({ kind }) => kind === 'steps');
  if (phase === undefined) {
    const stale = source.trace.visits.slice(0, 1).map(({ id }) => `\`${id}\` no longer runs`);
    return { path: [], stale: stale.map((message) => ({ kind: 'page', message })) };
  }
  // An edit of a parameter shows in the digests of the run's inputs, whatever its value was.
  const program = new Program({ ...createProgram(source.plan, phase).source, isStandIn: hasMask });
  const start = createWalkState(phase.steps[0]?.id, source.trace.alert);
  return new Replayer(source, program, start).run();
}

const passed: StepResult = { kind: 'result', outcome: 'pass' };

class Replayer {
  readonly #source: ReplaySource;
  readonly #program: Program;
  readonly #shell: RecalledShell;
  readonly #told = new ToldToPerson();
  readonly #path: ReplayedStep[] = [];
  readonly #stale: StaleReason[] = [];
  /** The visits that have not been used yet. */
  readonly #left: RecordedVisit[];
  #state: WalkState;

  constructor(source: ReplaySource, program: Program, state: WalkState) {
    this.#source = source;
    this.#program = program;
    this.#state = state;
    this.#shell = new RecalledShell(source.trace.values);
    this.#left = [...source.trace.visits];
  }

  run(): Replay {
    let event: WalkEvent | undefined = { kind: 'start' };
    while (event !== undefined) {
      const halt = this.#advance(event);
      const position = halt ? undefined : findPosition(this.#program, this.#state);
      if (position === undefined) this.#end(halt);
      event = position && this.#take(position);
    }
    return { path: this.#path, stale: this.#stale };
  }

  #advance(event: WalkEvent): Halt | undefined {
    let variables: Bindings = {};
    for (;;) {
      const next = advanceWalk(this.#program, this.#state, event, variables);
      if ('needs' in next) {
        variables = { ...variables, ...this.#shell.read(next.needs) };
        continue;
      }
      this.#state = next.state;
      this.#shell.bind(next.bindings);
      return next.halt;
    }
  }

  /** Returns undefined if the replay cannot go on. */
  #take(position: Position): StepResult | undefined {
    const { file, step } = position;
    if (step.skipReason !== undefined || step.isForLater)
      return { kind: 'result', outcome: 'skip' };
    const visit = this.#findVisit(position);
    if (visit === undefined) return this.#takeNew(position);
    if (step.isByHand && !visit.isAnswered) return this.#takeManual(position, visit);
    const answer = this.#judge(position, visit);
    if (answer === undefined) return undefined;
    this.#shell.bind(answer.captured);
    this.#shell.assign(visit.shell);
    const walk = { program: this.#program, state: this.#state };
    const row = settleRow(walk, step, answer);
    const isRolledBack =
      isJudgedBeforeCommit(step) &&
      !mayCommit(step, { ...answer, row }) &&
      isErasedByRollback(step);
    this.#path.push({ file, step, visit, row, captured: answer.captured });
    this.#told.noteOutput(step, row, visit, this.#state.stack.length - 1);
    return {
      ...passed,
      ...answer,
      outcome: 'pass',
      row,
      isRolledBack,
      undoValues: this.#shell.read(position.undoNames),
    };
  }

  /** Takes the next visit if it is of this step, which may have been renamed or edited. Passes over removed steps. */
  #findVisit({ file, step }: Position): RecordedVisit | undefined {
    const isOfStep = (visit: RecordedVisit): boolean =>
      visit.file === this.#source.locate(file) &&
      (visit.command === digestCommand(step) ||
        (visit.id === step.id && !this.#hasCommand(visit) && !step.isByHand));
    const at = this.#left.findIndex((visit) => isOfStep(visit) || this.#hasCommand(visit));
    const visit = this.#left[at];
    if (visit === undefined || !isOfStep(visit)) return undefined;
    const [removed] = this.#left.splice(0, at + 1);
    if (removed !== visit)
      this.#note(
        { file, span: step.span },
        `\`${removed?.id}\` no longer runs before \`${step.id}\``,
      );
    return visit;
  }

  /** Whether the walk can still come to a step with the command of this visit. */
  #hasCommand({ file, command }: RecordedVisit): boolean {
    const { route, runbook } = this.#source.plan;
    const page = [runbook.file, ...Object.keys(route?.pages ?? {})].find(
      (each) => this.#source.locate(each) === file,
    );
    const steps = page === undefined ? [] : this.#program.listSteps(page);
    return steps.some((step) =>
      [step, step.undo].some((each) => each && digestCommand(each) === command),
    );
  }

  /** The run has no output for this step. Without a table, the page goes on below it whatever it prints. */
  #takeNew({ file, step }: Position): StepResult | undefined {
    const isKnown = this.#source.trace.visits.some(
      (visit) => visit.file === this.#source.locate(file) && visit.command === digestCommand(step),
    );
    if (step.decision !== undefined || step.isByHand || isKnown) {
      this.#noteOtherPath(`\`${step.id}\``, { file, step });
      return undefined;
    }
    this.#note({ file, span: step.span }, `The recorded run did not execute \`${step.id}\``);
    this.#path.push({ file, step, captured: {} });
    return passed;
  }

  #takeManual({ file, step }: Position, visit: RecordedVisit): StepResult | undefined {
    this.#shell.assign(visit.shell);
    const instruction = this.#shell.fill(step.code);
    const { names = [], hasHandedOver } = this.#source.trace;
    // As in a run, a handover after the scenario has done this step is the one that must name the cause.
    const isLastBriefing = visit.asked === undefined || !hasHandedOver;
    const judgesHandOver = this.#source.judgesHandOver && isLastBriefing;
    const fault =
      this.#told.findUnasked(instruction, visit.asked ?? []) ??
      (judgesHandOver ? this.#told.findVagueness({ instruction }, names) : undefined);
    if (fault !== undefined) this.#contradict({ file, span: step.span }, fault);
    this.#path.push({ file, step, visit, captured: {} });
    return visit.asked === undefined ? undefined : passed;
  }

  /** Returns undefined if it is not known how the page goes on. */
  #judge({ file, step }: Position, visit: RecordedVisit): ReplayedVerdict | undefined {
    const spot = { file, span: step.span };
    if (visit.command !== digestCommand(step))
      this.#note(spot, `The command of \`${step.id}\` has changed`);
    else if (!step.isByHand && !this.#hasSameValues(spot, step, visit)) return undefined;
    const judged = rejudgeStep(step, visit, this.#shell.variables);
    if (judged.kind === 'holds') {
      this.#compareCaptures(spot, visit, judged.answer);
      return judged.answer;
    }
    if (judged.kind === 'unknown') {
      const message = `The checks of \`${step.id}\` have changed, and the record lacks its whole output`;
      this.#note(spot, message);
    } else {
      const { message, mismatch, row } = judged;
      const at = row ? locateRow(file, row) : { file, span: mismatch?.span ?? step.span };
      this.#contradict(at, message, mismatch?.diff);
    }
    return step.decision === undefined ? recallAnswer(visit) : undefined;
  }

  /** A program may read a capture from its environment, although no step names it. */
  #compareCaptures(spot: Spot, { captured = {} }: RecordedVisit, answer: ReplayedVerdict): void {
    const known = this.#shell.variables;
    const [before, now] = [
      { ...known, ...captured },
      { ...known, ...answer.captured },
    ];
    const name = Object.keys(before).find((each) => before[each] !== now[each]);
    if (name !== undefined) this.#note(spot, `\`${name}\` would get another value, or none`);
  }

  #hasSameValues(spot: Spot, step: Step, { values = {} }: RecordedVisit): boolean {
    // After an edit that could not be judged, the values are a guess, and so is a difference.
    if (this.#stale.length > 0) return true;
    const name = usedNames(step).find((each) => !this.#shell.mayHave(each, values[each]));
    if (name === undefined) return true;
    if (this.#shell.variables[name] === undefined)
      this.#contradict(spot, `\`${name}\` no longer has a value for \`${step.id}\``);
    else this.#note(spot, `\`${step.id}\` would get another value of \`${name}\``);
    return false;
  }

  #end(halt: Halt | undefined): void {
    const { trace, judgesHandOver } = this.#source;
    const next = this.#left.find((visit) => this.#hasCommand(visit));
    if (halt !== undefined && (halt.kind === 'fail' || !trace.hasHandedOver || next)) {
      const message = `The page would now stop here, where the recorded run went on: ${halt.reason}`;
      this.#contradict(this.#locateLastRow(), message);
    } else if (next !== undefined || (halt === undefined && trace.hasHandedOver)) {
      this.#noteOtherPath('its end');
    } else if (this.#left[0] !== undefined) {
      this.#note(this.#locateLastRow(), `\`${this.#left[0].id}\` no longer runs`);
    } else if (halt !== undefined && judgesHandOver) {
      const message = this.#told.findVagueness({ reason: halt.reason }, trace.names ?? []);
      if (message !== undefined) this.#contradict(this.#locateLastRow(), message);
    }
  }

  #note(spot: Spot, message: string): void {
    this.#stale.push({ kind: 'page', ...spot, message });
  }

  /** A page that takes another path has to show that it still fixes this very cause. */
  #noteOtherPath(destination: string, at?: Pick<Position, 'file' | 'step'>): void {
    const last = this.#path.at(-1);
    const spot =
      at && last?.row === undefined ? { file: at.file, span: at.step.span } : this.#locateLastRow();
    this.#note(spot, `The page would take another path, to ${destination}`);
  }

  /** Only output that the page would really meet can contradict it. */
  #contradict(spot: Spot, message: string, diff: readonly DiffLine[] = []): void {
    const contradiction = this.#stale.length === 0 ? { diff } : undefined;
    this.#stale.push({ kind: 'page', ...spot, message, contradiction });
  }

  #locateLastRow(): Spot {
    const last = this.#path.at(-1);
    if (last === undefined) return { file: this.#source.plan.runbook.file, span: firstLine };
    const row = last.step.decision?.rows[last.row ?? -1];
    return row ? locateRow(last.file, row) : { file: last.file, span: last.step.span };
  }
}
