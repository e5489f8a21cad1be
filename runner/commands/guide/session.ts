// Leads a user through one page. Every step needs the user's decision.

import type { RunEvent } from '../../model/event.ts';
import type { StepReport } from '../../model/report.ts';
import type { Step } from '../../model/runbook.ts';
import { formatTime } from '../../report/format-time.ts';
import { safeLine } from '../../report/safe-lines.ts';
import { formatTrouble, warningsOf } from '../../report/step-trouble.ts';
import type { RanStep, StepDecision, StepTurn } from '../../run/step-controller.ts';
import type { Brief } from './briefer.ts';
import { Dialogue, type Gate } from './dialogue.ts';
import { LiveLine } from './live-line.ts';
import { type Look, outputLines, stepLines } from './page/screens.ts';
import type { SessionOptions } from './session-options.ts';

type AfterRun = 'retry' | 'leave' | 'quit';

export class GuideSession {
  readonly #options: SessionOptions;
  readonly #dialogue: Dialogue;
  #isUnderWay = false;
  /** The last step that the run has offered. */
  #offered: string | undefined;
  #live: LiveLine | undefined;
  /** The step at which the user quit, if so. */
  leftAt: string | undefined;

  constructor(options: SessionOptions) {
    this.#options = options;
    this.#dialogue = new Dialogue(options);
  }

  /** Handles one step, from its description to the decision about the next one. */
  readonly lead = async (turn: StepTurn): Promise<StepDecision> => {
    const { step } = turn;
    this.#offered = step.id;
    if (this.leftAt !== undefined) return { kind: 'stop', reason: 'Quit before this step' };
    if (this.#options.signal.aborted) return this.#leave(step);
    if (this.#isBeforeStart(step))
      return { kind: 'skip', reason: 'Above the step at which the run started' };
    const sectionReason = this.#dialogue.sectionReason(step);
    if (sectionReason !== undefined) {
      this.#decide(step, 'skip', sectionReason);
      return { kind: 'skip', reason: sectionReason };
    }
    if (!(await this.#isReady(step))) return this.#leave(step);
    await this.#present(step);
    if (step.skipReason !== undefined) {
      await this.#say(`The page skips this step: ${step.skipReason}`, '');
      this.#decide(step, 'skip', step.skipReason);
      return { kind: 'skip', reason: step.skipReason };
    }
    return await this.#untilDecided(turn);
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
    const step = this.#options.steps.find(({ id }) => id === report.id);
    if (step === undefined) return;
    const { colors } = this.#options.look();
    this.#options.record.finish(step, report);
    const line = `${mark(report, colors)} ${step.id} does not hold after all`;
    const trouble = formatTrouble(report, colors).map((text) => `  ${text}`.trimEnd());
    void this.#say(line, ...trouble, '');
  }

  /** Before the first step: asks for the values that earlier steps would have captured. */
  async #isReady(step: Step): Promise<boolean> {
    const { startAt, asksAbove } = this.#options;
    if (this.#isUnderWay || startAt === undefined || !asksAbove) return true;
    return await this.#dialogue.askForCapturesAbove(step);
  }

  async #untilDecided(turn: StepTurn): Promise<StepDecision> {
    const { step } = turn;
    let choice: 'run' | 'retry' = 'run';
    for (;;) {
      const gate = await this.#agree(turn, choice === 'retry');
      if (gate.kind === 'quit') return this.#leave(step);
      if (gate.kind === 'skip') {
        this.#decide(step, 'skip', gate.reason);
        return { kind: 'skip', reason: gate.reason };
      }
      const { report } = await this.#run(turn, choice);
      if (this.#options.signal.aborted) return this.#leave(step);
      if (report.outcome === 'pass') return { kind: 'go-on' };
      const after = await this.#afterFailure(step);
      if (after === 'quit') return this.#leave(step);
      if (after === 'leave') return { kind: 'go-on' };
      choice = 'retry';
    }
  }

  /** An answer holds for the state that was shown with the question. If that has changed since, asks again. */
  async #agree(turn: StepTurn, isAgain: boolean): Promise<Exclude<Gate, { kind: 'changed' }>> {
    let brief = await this.#brief(turn, false);
    let mustAsk = false;
    for (;;) {
      mustAsk ||= brief.isSurprising;
      const gate = await this.#dialogue.mayRun(turn.step, brief, { isAgain, mustAsk });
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

  async #present(step: Step): Promise<void> {
    const { steps, usualMs } = this.#options;
    const look = this.#options.look();
    const prose = this.#options.prose(look);
    const { line } = step.span;
    const isFirst = this.#options.isRollback
      ? steps[steps.indexOf(step) - 1]?.title !== step.title
      : !this.#isUnderWay && this.#options.startAt !== undefined;
    const text = isFirst ? prose.directlyBefore(line) : prose.before(line);
    this.#isUnderWay = true;
    const usual = usualMs(step);
    const card = stepLines(
      {
        step,
        number: steps.indexOf(step) + 1,
        of: steps.length,
        ...(usual !== undefined && { usually: formatTime(usual) }),
        notes: notesOf(step),
      },
      look,
    );
    await this.#say(...text, ...(text.length === 0 ? [] : ['']), ...card, '');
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
    await this.#reportStep(turn.step, ran);
    return ran;
  }

  /** Shows the verdict with its details. */
  async #reportStep(step: Step, { report, captured, isShellLost }: RanStep): Promise<void> {
    const look = this.#options.look();
    const { colors } = look;
    const verdict = `${mark(report, colors)} ${verdicts[report.outcome]}  ${colors.dim(formatTime(report.durationMs))}`;
    const { code: _shownAlready, ...rest } = report;
    const details =
      report.outcome === 'pass'
        ? outputLines(report.stdout ?? '', report.stderr ?? '', look)
        : formatTrouble(rest, colors).map((line) => `  ${line}`.trimEnd());
    const { variables } = this.#options;
    const names = Object.entries(captured).map(
      ([name, value]) => `    ${name} = ${variables.shown(name, value)}`,
    );
    const warnings = warningsOf(report).map((text) => `  ${colors.yellow(text)}`);
    await this.#say(verdict, ...details, ...warnings, ...names, '');
    if (isShellLost) await this.#say(...this.#dialogue.wrapped(lostShell), '');
    if (report.outcome === 'pass') return;
    await this.#dialogue.tellFailure(step);
  }

  async #afterFailure(step: Step): Promise<AfterRun> {
    const answer = await this.#dialogue.afterFailure(step);
    if (answer.kind === 'leave') this.#decide(step, 'leave', answer.reason);
    return answer.kind;
  }

  #isBeforeStart(step: Step): boolean {
    const { steps, startAt } = this.#options;
    if (startAt === undefined) return false;
    return steps.indexOf(step) < steps.findIndex(({ id }) => id === startAt);
  }

  #leave(step: Step): StepDecision {
    this.leftAt = step.id;
    if (!this.#options.signal.aborted) this.#decide(step, 'quit');
    return { kind: 'stop', reason: 'Quit before this step' };
  }

  #decide(step: Step, choice: 'run' | 'retry' | 'skip' | 'leave' | 'quit', reason?: string): void {
    this.#options.record.decide(step, choice, reason);
  }

  async #say(...lines: readonly string[]): Promise<void> {
    if (lines.length > 0) await this.#options.terminal.print(`${lines.join('\n')}\n`);
  }
}

const lostShell =
  'The shell of this step has ended. The next step gets a new one, without what this step set in it.';
const askedAgain = 'The step has not run, because its shell or its values have changed.';

const verdicts = {
  pass: 'holds',
  fail: 'does not hold',
  error: 'cannot be judged',
  skip: 'skipped',
} as const;

function mark({ outcome }: StepReport, colors: Look['colors']): string {
  if (outcome === 'pass') return colors.green('✓');
  return outcome === 'skip' ? colors.yellow('-') : colors.red(outcome === 'fail' ? '✗' : '!');
}

function notesOf(step: Step): readonly string[] {
  if (step.background !== undefined) return ['runs in the background'];
  if (step.stays !== undefined) return [`must hold for ${formatTime(step.stays.forMs)}`];
  if (step.eventually === undefined) return [];
  return [`repeated until it holds, at most ${formatTime(step.eventually.withinMs)}`];
}
