// Leads a user through one page. Every step needs the user's decision.

import type { RunEvent } from '../../model/event.ts';
import type { StepReport } from '../../model/report.ts';
import { nameOf } from '../../present/step-place.ts';
import { indexOfRow, type OpenRemedy } from '../../present/way-back.ts';
import { formatTime } from '../../report/format-time.ts';
import { safeLine } from '../../report/safe-lines.ts';
import { formatTrouble } from '../../report/step-trouble.ts';
import type { RanStep, StepDecision, StepTurn } from '../../run/step-controller.ts';
import type { Brief } from '../../session/briefer.ts';
import { undoesBeforeRetry } from '../../session/undo-notes.ts';
import { findRow } from '../../walk/decisions.ts';
import { createFinding, isSameFinding } from '../../walk/finding.ts';
import { findRecheckable } from '../../walk/suspend.ts';
import { type AfterFailure, Dialogue, type Gate } from './dialogue.ts';
import { LiveLine } from './live-line.ts';
import { mark, Presenter } from './presenter.ts';
import type { SessionOptions } from './session-options.ts';

export class GuideSession {
  readonly #options: SessionOptions;
  readonly #dialogue: Dialogue;
  readonly #presenter: Presenter;
  readonly #settled: Map<string, number | undefined>;
  #open: OpenRemedy | undefined;
  /** Whether the run has reached the step at which it starts. */
  #hasBegun: boolean;
  /** What is left to do before a restored walk offers its first step. */
  #catchUp: 'result' | 'recheck' | undefined;
  /** The last step that the run has offered. */
  #offered: string | undefined;
  #live: LiveLine | undefined;
  /** The step at which the user quit, if so. */
  leftAt: string | undefined;

  constructor(options: SessionOptions) {
    this.#options = options;
    this.#dialogue = new Dialogue(options);
    this.#presenter = new Presenter(options);
    this.#settled = new Map(options.wayBack?.settled);
    this.#open = options.wayBack?.open;
    this.#hasBegun = options.startAt === undefined || options.resumed !== undefined;
    this.#catchUp = options.resumed && 'result';
  }

  get hasRefused(): boolean {
    return this.#dialogue.hasRefused;
  }

  /** Handles one step, from its description to the decision about the next one. */
  readonly lead = async (turn: StepTurn): Promise<StepDecision> => {
    const { signal, steps, startAt, asksAbove } = this.#options;
    this.#offered = turn.step.id;
    if (this.leftAt !== undefined) return { kind: 'stop', reason: 'Quit before this step' };
    if (signal.aborted) return this.#leave(turn);
    if (!this.#hasBegun) {
      if (steps.indexOf(turn.step) < steps.findIndex(({ id }) => id === startAt))
        return { kind: 'skip', reason: 'Above the step at which the run started' };
      this.#hasBegun = true;
      if (asksAbove && !(await this.#dialogue.askForCapturesAbove(turn.step)))
        return this.#leave(turn);
    }
    return (await this.#resume(turn)) ?? (await this.#passOver(turn)) ?? (await this.#offer(turn));
  };

  /** Takes the result that the journal has for its last step, and then checks the finding that has led there. */
  async #resume(turn: StepTurn): Promise<StepDecision | undefined> {
    const { resumed, briefer } = this.#options;
    const { program, state } = turn.walk;
    const name = nameOf(briefer.placeOf(turn));
    if (turn.phase.kind === 'teardown')
      return resumed?.done.has(name) ? { kind: 'go-on' } : undefined;
    if (this.#catchUp === 'result' && resumed?.result) {
      this.#catchUp = 'recheck';
      return { kind: 'event', event: resumed.result };
    }
    const caller =
      this.#catchUp && !state.suspended
        ? state.stack[findRecheckable(program, state) - 1]
        : undefined;
    this.#catchUp = undefined;
    if (caller === undefined) return undefined;
    const text = `“${caller.findings.at(-1)?.action}” continues at step \`${name}\`. First \`${caller.step}\` runs again, to see whether that is still needed.`;
    await this.#say(...this.#dialogue.wrapped(safeLine(text)), '');
    return { kind: 'event', event: { kind: 'recheck' } };
  }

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
    if (!this.#options.record.revise(report)) return;
    const { colors } = this.#options.look();
    const line = `${mark(report, colors)} ${report.id} has since failed`;
    const trouble = formatTrouble(report, colors).map((text) => `  ${text}`.trimEnd());
    void this.#say(line, ...trouble, '');
  }

  /** For a step that the resumed journal has settled. */
  async #passOver(turn: StepTurn): Promise<StepDecision | undefined> {
    const place = this.#options.briefer.placeOf(turn);
    const name = nameOf(place);
    const row = this.#settled.get(name);
    if (place.routed || !this.#settled.delete(name)) return undefined;
    this.#options.briefer.notePassedOver(turn);
    await this.#say(safeLine(`Step \`${name}\` was run or skipped before.`), '');
    return { kind: 'go-on', ...(row !== undefined && { row }) };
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
    for (let choice: 'run' | 'retry' = 'run'; ; choice = 'retry') {
      const gate = await this.#agree(turn, choice === 'retry');
      if (gate.kind === 'quit') return this.#leave(turn);
      if (gate.kind === 'skip') return this.#skip(turn, gate.reason);
      const ran = await this.#run(turn, choice);
      if (this.#options.signal.aborted) return this.#leave(turn);
      const after =
        ran.report.outcome === 'pass'
          ? await this.#afterPass(turn, ran)
          : await this.#dialogue.afterFailure(turn);
      if (after === undefined) return { kind: 'go-on' };
      if (after.kind !== 'retry') return this.#follow(turn, after);
      if (undoesBeforeRetry(turn)) return { kind: 'go-on', request: 'retry' };
    }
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
    const open = this.#open;
    if (open?.decidedBy !== nameOf(this.#options.briefer.placeOf(turn))) return undefined;
    this.#open = undefined;
    const row = indexOfRow(turn.step, open.row);
    return row === matched
      ? undefined
      : await this.#dialogue.aboutOpenRemedy(turn, { ...open, ...open.row }, row);
  }

  async #follow(
    turn: StepTurn,
    answer: Exclude<AfterFailure, { kind: 'retry' }>,
  ): Promise<StepDecision> {
    const { record } = this.#options;
    if (answer.kind === 'quit') return this.#leave(turn);
    if (answer.kind === 'escalate') {
      const reason = 'The page has no answer to this';
      record.halt({ kind: 'escalation', reason, file: turn.file, step: turn.step });
      return { kind: 'stop', reason };
    }
    await record.decide(turn, 'leave', answer.reason, answer.chosen);
    return { kind: 'go-on', ...answer.chosen };
  }

  /** An answer holds for the state that was shown with the question. If that has changed since, asks again. */
  async #agree(turn: StepTurn, isAgain: boolean): Promise<Exclude<Gate, { kind: 'changed' }>> {
    let brief = await this.#brief(turn, false);
    let mustAsk = false;
    for (;;) {
      mustAsk ||= brief.isSurprising;
      const gate = await this.#dialogue.mayRun(turn, brief, { isAgain, mustAsk });
      if (gate.kind === 'quit' || gate.kind === 'skip') return gate;
      const stop = new AbortController();
      const now = await this.#brief(turn, true, stop);
      const isWanted = gate.kind === 'run' && !stop.signal.aborted;
      if (isWanted && now.state === brief.state) return gate;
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

  async #run(turn: StepTurn, choice: 'run' | 'retry'): Promise<RanStep> {
    const { terminal, record, isLive } = this.#options;
    const stop = new AbortController();
    const { colors } = this.#options.look();
    const live = new LiveLine(terminal, { isLive, dim: colors.dim });
    this.#live = live;
    const ran = await terminal
      .duringWork(
        () => record.run(turn, choice, stop.signal),
        () => stop.abort(),
      )
      .finally(() => live.end());
    this.#live = undefined;
    this.#dialogue.output = ran.report;
    await this.#presenter.report(turn, ran);
    return ran;
  }

  async #skip(turn: StepTurn, reason: string): Promise<StepDecision> {
    await this.#options.record.decide(turn, 'skip', reason);
    return { kind: 'skip', reason };
  }

  async #leave(turn: StepTurn): Promise<StepDecision> {
    const { briefer, record, signal } = this.#options;
    this.leftAt = safeLine(nameOf(briefer.placeOf(turn)));
    if (!signal.aborted) await record.decide(turn, 'quit');
    return { kind: 'stop', reason: 'Quit before this step' };
  }

  async #say(...lines: readonly string[]): Promise<void> {
    if (lines.length > 0) await this.#options.terminal.print(`${lines.join('\n')}\n`);
  }
}

const askedAgain = 'The step has not run, because its shell or its values have changed.';
