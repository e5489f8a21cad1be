// Leads a user through one page. Every step needs the user's decision.

import type { RunEvent } from '../../model/event.ts';
import { isQuestion, type Reply } from '../../model/question.ts';
import type { StepReport } from '../../model/report.ts';
import { isChange } from '../../model/step-class.ts';
import { findRow } from '../../plan/walk/decisions.ts';
import { createFinding, isSameFinding } from '../../plan/walk/finding.ts';
import type { Destination } from '../../plan/walk/seek.ts';
import { formatTime } from '../../results/report/format-time.ts';
import { safeLine } from '../../results/report/safe-lines.ts';
import { formatTrouble } from '../../results/report/step-trouble.ts';
import type { Passing, RanStep, StepDecision, StepTurn } from '../../run/step-controller.ts';
import { interruptWith } from '../../system/ctrl-c.ts';
import type { Brief } from '../live/briefer.ts';
import { undoesBeforeRetry } from '../live/undo-notes.ts';
import { nameOf } from '../screens/step-place.ts';
import { type AfterFailure, Dialogue, type Gate } from './dialogue.ts';
import { type GoingBack, listEarlierQuestions } from './earlier-answers.ts';
import { LiveLine } from './live-line.ts';
import { mark, Presenter } from './presenter.ts';
import { type Answered, askQuestion } from './question.ts';
import { awaitSecondPerson } from './second-person.ts';
import type { SessionOptions } from './session-options.ts';

export class GuideSession {
  readonly #options: SessionOptions;
  readonly #dialogue: Dialogue;
  readonly #presenter: Presenter;
  /** Whether the run has reached the step at which it starts. */
  #hasBegun: boolean;
  /** The last step that the run has offered. */
  #offered: string | undefined;
  #live: LiveLine | undefined;
  /** The step at which the user quit, if so. */
  leftAt: string | undefined;

  constructor(options: SessionOptions) {
    this.#options = options;
    this.#dialogue = new Dialogue(options);
    this.#presenter = new Presenter(options);
    this.#hasBegun = options.startAt === undefined;
  }

  get hasRefused(): boolean {
    return this.#dialogue.hasRefused;
  }

  /** Handles one step, from its description to the decision about the next one. */
  readonly lead = async (turn: StepTurn): Promise<StepDecision> => {
    const { signal, steps, startAt, asksAbove, resumed, briefer, recorder } = this.#options;
    this.#offered = turn.step.id;
    if (this.leftAt !== undefined) return { kind: 'stop', reason: 'Quit before this step' };
    if (signal.aborted) return this.#leave(turn);
    if (!this.#hasBegun) {
      if (steps.indexOf(turn.step) < steps.findIndex(({ id }) => id === startAt))
        return { kind: 'skip', reason: 'Above the step at which the run started' };
      this.#hasBegun = true;
      if (asksAbove && !(await this.#dialogue.askForCapturesAbove(turn.step)))
        return this.#leave(turn);
      recorder.jump(turn);
    }
    const isDone =
      turn.phase.kind === 'teardown' && resumed?.tornDown.has(nameOf(briefer.placeOf(turn)));
    return isDone ? { kind: 'go-on' } : await this.#offer(turn);
  };

  /** Handles events while a step runs, and those of the fixture. */
  readonly onEvent = (event: RunEvent): void => {
    const { colors } = this.#options.look();
    if (event.kind === 'attempt-finished' && event.reason !== undefined) {
      this.#live?.note(`attempt ${event.attempt}: ${event.reason}`);
    }
    if (event.kind === 'step-revised') this.#revise(event.report);
    if (event.kind === 'step-finished') this.#tellLeftOut(event.report);
    if (event.kind !== 'step-finished' || !event.report.phase.startsWith('fixture-')) return;
    const { report } = event;
    const isUp = report.phase === 'fixture-setup' ? 'fixture' : 'fixture, taken down';
    const line = `${mark(report, colors)} ${colors.dim(`${isUp}: ${report.title}, ${formatTime(report.durationMs)}`)}`;
    void this.#say(line, ...formatTrouble(report, colors));
  };

  /** The run itself leaves out a step of Teardown whose variables this process does not have. */
  #tellLeftOut({ id, phase, reason = '' }: StepReport): void {
    if (phase !== 'teardown' || id === this.#offered || this.leftAt !== undefined) return;
    void this.#say(...this.#dialogue.wrapped(`Step \`${id}\` is left out. ${reason}.`), '');
  }

  /** A background step failed after it was reported as passed: corrects screen and journal. */
  #revise(report: StepReport): void {
    if (!this.#options.recorder.revise(report)) return;
    const { colors } = this.#options.look();
    const line = `${mark(report, colors)} ${report.id} has since failed`;
    const trouble = formatTrouble(report, colors).map((text) => `  ${text}`.trimEnd());
    void this.#say(line, ...trouble, '');
  }

  async #offer(turn: StepTurn): Promise<StepDecision> {
    const { skipReason } = turn.step;
    this.#options.briefer.noteVisit(turn);
    const sectionReason = this.#dialogue.sectionReason(turn);
    if (sectionReason !== undefined) return this.#skip(turn, sectionReason);
    await this.#presenter.present(turn);
    if (skipReason === undefined) return await this.#untilDecided(turn);
    await this.#say(`The page skips this step: ${skipReason}`, '');
    return this.#skip(turn, skipReason);
  }

  async #untilDecided(turn: StepTurn): Promise<StepDecision> {
    for (let isAgain = false; ; isAgain = true) {
      const gate = await this.#ask(turn, isAgain);
      if (gate.kind !== 'run') return await this.#leaveOut(turn, gate);
      const ran = await this.#run(turn, gate.reply);
      if (this.#options.signal.aborted) return this.#leave(turn);
      const after =
        ran.report.outcome === 'pass'
          ? await this.#afterPass(turn, ran)
          : await this.#dialogue.afterFailure(turn, this.#listEarlier(turn, true));
      if (after === undefined) return { kind: 'go-on' };
      if (after.kind !== 'retry') return this.#follow(turn, after);
      if (undoesBeforeRetry(turn))
        return await this.#goOn(turn, { reason: 'To try again', request: 'retry' });
    }
  }

  /** Goes on without running the step. */
  async #leaveOut(turn: StepTurn, gate: Exclude<Answered, { kind: 'run' }>): Promise<StepDecision> {
    if (gate.kind === 'quit') return this.#leave(turn);
    return gate.kind === 'go-back' ? this.#goBack(gate) : await this.#skip(turn, gate.reason);
  }

  async #ask(turn: StepTurn, isAgain: boolean): Promise<Answered> {
    const { step } = turn;
    const earlier = this.#listEarlier(turn, isAgain);
    // A question that is a change has the holds and the approvals of any other.
    if (!isQuestion(step) || isChange(step)) {
      const gate = await this.#agree(turn, isAgain, earlier);
      if (!isQuestion(step) || gate.kind !== 'run') return gate;
    }
    const brief = await this.#brief(turn, false);
    return await askQuestion(turn, brief, this.#options, isChange(step) ? [] : earlier);
  }

  /** Returns the questions to which the user may go back. A change that was tried must first be settled. */
  #listEarlier(turn: StepTurn, wasTried: boolean): readonly Destination[] {
    return wasTried && isChange(turn.step) ? [] : listEarlierQuestions(turn, this.#options);
  }

  #goBack(decision: GoingBack): StepDecision {
    this.#options.recorder.goBack(decision.to);
    return decision;
  }

  /** A remedy that an earlier process has left half done is not dropped without a question. */
  async #afterPass(
    turn: StepTurn,
    { row: matched, captured }: RanStep,
  ): Promise<AfterFailure | undefined> {
    const { suspended, stack } = turn.walk.state;
    const [before, now] = [stack.at(-1)?.findings.at(-1), turn.step.decision?.rows[matched ?? -1]];
    if (
      suspended &&
      before &&
      now &&
      !isSameFinding(createFinding(turn.walk, now, captured, 0), before)
    ) {
      const left = { action: before.action, lastStep: suspended.frames.at(-1)?.step ?? '' };
      return await this.#dialogue.aboutOpenRemedy(turn, left, findRow(turn.step, before));
    }
    return undefined;
  }

  async #follow(
    turn: StepTurn,
    answer: Exclude<AfterFailure, { kind: 'retry' }>,
  ): Promise<StepDecision> {
    if (answer.kind === 'quit') return this.#leave(turn);
    if (answer.kind === 'go-back') return this.#goBack(answer);
    if (answer.kind === 'escalate') {
      const reason = 'The page has no answer to this';
      this.#options.recorder.halt({ kind: 'escalation', reason, file: turn.file, step: turn.step });
      return { kind: 'stop', reason };
    }
    return await this.#goOn(turn, { reason: answer.reason, ...answer.chosen });
  }

  async #goOn(turn: StepTurn, { reason, ...chosen }: Passing): Promise<StepDecision> {
    await this.#handOverTyped(turn);
    this.#options.recorder.pass(turn, { reason, ...chosen });
    return { kind: 'go-on', ...chosen };
  }

  /** A loop or another page may need what the user has typed. */
  async #handOverTyped({ inspect }: StepTurn): Promise<void> {
    const variables = this.#options.variables.takePending();
    if (Object.keys(variables).length > 0) await inspect({ variables, keepsLoss: true });
  }

  /** An answer holds for the state that was shown with the question. If that has changed since, asks again. */
  async #agree(
    turn: StepTurn,
    isAgain: boolean,
    earlier: readonly Destination[],
  ): Promise<Exclude<Gate, { kind: 'changed' }>> {
    let brief = await this.#brief(turn, false);
    let mustAsk = false;
    for (;;) {
      mustAsk ||= brief.isSurprising;
      const gate = await this.#dialogue.mayRun(turn, brief, { isAgain, mustAsk, earlier });
      if (gate.kind !== 'run' && gate.kind !== 'changed') return gate;
      const isAgreed = gate.kind === 'run' && (await awaitSecondPerson(turn, brief, this.#options));
      const stop = new AbortController();
      const now = await this.#brief(turn, true, stop);
      const isWanted = isAgreed && !stop.signal.aborted;
      if (isWanted && now.state === brief.state) return { kind: 'run' };
      await this.#options.approvals.withdraw();
      if (isWanted) await this.#say(...this.#dialogue.wrapped(askedAgain));
      mustAsk = true;
      brief = now;
    }
  }

  /** Ctrl-C aborts `stop`: a slow connection leaves time to think again. */
  async #brief(turn: StepTurn, probes: boolean, stop?: AbortController): Promise<Brief> {
    const { briefer, terminal } = this.#options;
    const brief = await terminal.duringWork(
      () => briefer.brief(turn, probes),
      () => stop?.abort(),
    );
    if (brief.news !== undefined) await this.#say(...this.#dialogue.wrapped(safeLine(brief.news)));
    return brief;
  }

  async #run(turn: StepTurn, reply: Reply | undefined): Promise<RanStep> {
    const { terminal, recorder, isLive } = this.#options;
    const stop = new AbortController();
    const { colors } = this.#options.look();
    const live = new LiveLine(terminal, { isLive, dim: colors.dim });
    this.#live = live;
    const ran = await terminal
      .duringWork(
        () => recorder.run(turn, () => turn.run({ signal: stop.signal, reply })),
        interruptWith(stop, () => live.awaitEnd()),
      )
      .finally(() => live.end());
    this.#live = undefined;
    this.#dialogue.output = ran.report;
    await this.#presenter.report(turn, ran);
    return ran;
  }

  async #skip(turn: StepTurn, reason: string): Promise<StepDecision> {
    await this.#handOverTyped(turn);
    this.#options.recorder.pass(turn, { reason });
    return { kind: 'skip', reason };
  }

  #leave(turn: StepTurn): StepDecision {
    this.leftAt = safeLine(nameOf(this.#options.briefer.placeOf(turn)));
    return { kind: 'stop', reason: 'Quit before this step' };
  }

  async #say(...lines: readonly string[]): Promise<void> {
    if (lines.length > 0) await this.#options.terminal.print(`${lines.join('\n')}\n`);
  }
}

const askedAgain = 'The step has not run, because its shell or its values have changed.';
