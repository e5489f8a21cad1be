// One run of a page that an assistant leads. The steps come as its decisions and loops say, in one shell; each runs when
// the assistant names it, and everything goes into a journal like that of `runbook guide`.

import type { Engine } from '../../engine/engine.ts';
import type { Operator, Orders } from '../../engine/lead.ts';
import { UserError } from '../../errors.ts';
import type { Briefer } from '../../incident/live/briefer.ts';
import type { EarlyEnd, JournalRecorder } from '../../incident/live/journal/recorder.ts';
import type { LiveRun } from '../../incident/live/live-run.ts';
import { mayRequestUndo, undoesBeforeRetry } from '../../incident/live/undo-notes.ts';
import type { RunEvent } from '../../model/event.ts';
import type { Plan } from '../../model/plan.ts';
import type { Omission, RunbookReport, StepReport } from '../../model/report.ts';
import type { Step } from '../../model/runbook.ts';
import { localTarget } from '../../project/config/targets.ts';
import type { StepDecision, StepTurn } from '../../run/step-controller.ts';
import type { Io } from '../../system/io.ts';
import { describeTurn, type NextStep } from './next-step.ts';
import { type Held, StepGate } from './step-gate.ts';

/** Where the run stands. */
export interface Ahead {
  /** Name of the step that comes next; null after the last one. */
  readonly next: string | null;
  /** Present if the list of steps does not tell what comes next. */
  readonly step?: NextStep;
  readonly early?: EarlyEnd;
  /** The step has failed, and the latest changes have an undo. */
  readonly canUndo?: true;
  /** After the last step. */
  readonly leftOut?: readonly Omission[];
}

export type StepAnswer =
  | {
      readonly kind: 'ran';
      readonly report: StepReport;
      readonly ahead: Ahead;
      readonly isShellLost: boolean;
    }
  /** The page says that the block never runs. */
  | { readonly kind: 'skipped'; readonly reason: string; readonly ahead: Ahead }
  /** Nothing ran, because the undo of the step's failed try comes first. */
  | { readonly kind: 'undo-first'; readonly ahead: Ahead }
  /** Nothing ran, because the assistant has to know this first. */
  | { readonly kind: 'new-shell'; readonly news: string }
  | Held;

interface Turn extends StepTurn {
  readonly decide: (decision: StepDecision) => void;
}

interface SessionOf {
  readonly plan: Plan;
  readonly live: LiveRun;
  /** Interrupts the run. */
  readonly ended: AbortController;
  /** Settles when the run has given up its lock. */
  readonly aftermath: Promise<readonly string[]>;
}

export interface StepCall {
  /** Aborts when the client cancels the call. */
  readonly signal: AbortSignal;
  readonly onAttempt: (text: string) => void;
}

export class PageSession {
  readonly journal: string;
  readonly steps: readonly Step[];
  readonly gate: StepGate;
  readonly warnings: readonly string[];
  /** Whether each step simply follows the one above it. */
  readonly #isStraight: boolean;
  readonly #briefer: Briefer;
  readonly #record: JournalRecorder;
  readonly #ended: AbortController;
  /** Settles with the last step, so that the answer to it does not wait for the chat. */
  readonly #report = Promise.withResolvers<RunbookReport>();
  /** The lock ends with the last step, because an assistant may never call `end_run`. */
  readonly #aftermath: Promise<readonly string[]>;
  /** The step that waits for the assistant; undefined after the last one. */
  #turn: Promise<Turn | undefined>;
  #offer: (turn: Turn | undefined) => void = () => undefined;
  #lastRun: Turn | undefined;
  #work: Promise<unknown> | undefined;
  #onAttempt: StepCall['onAttempt'] | undefined;
  /** The step at which the run was ended, if any was left. */
  #leftAt: string | undefined;
  #wasInStep = false;

  /** Throws a `UserError` if a colleague has the page. */
  static start(engine: Engine, plan: Plan, io: Io): Promise<PageSession> {
    const begun = Promise.withResolvers<PageSession>();
    const ended = new AbortController();
    let lines: readonly string[] | undefined;
    const assistant: Operator = {
      kind: 'assistant',
      place: plan.target?.name ?? localTarget,
      async begin(live) {
        const session = new PageSession({ plan, live, ended, aftermath });
        begun.resolve(session);
        return session.#giveOrders();
      },
      onEnd(told) {
        lines = told;
      },
    };
    const signal = AbortSignal.any([io.signal, ended.signal]);
    const done = engine.run(plan, assistant, { signal });
    // A run that has failed still lists its changes, unless its end has failed too.
    const aftermath = done.then(
      () => lines ?? [],
      (error: unknown) => lines ?? Promise.reject(error),
    );
    aftermath.catch(() => undefined);
    done.catch((error: unknown) => {
      begun.reject(error);
      begun.promise.then(
        (session) => session.#fail(error),
        () => undefined,
      );
    });
    return begun.promise;
  }

  private constructor({ plan, live, ended, aftermath }: SessionOf) {
    const { steps, variables } = live;
    this.#isStraight = !steps.some(({ decision, each, undo }) => decision ?? each ?? undo);
    this.steps = steps;
    this.journal = live.journal.path;
    this.warnings = live.listWarnings();
    this.gate = new StepGate({ plan, variables, approvals: live.approvals });
    this.#briefer = live.briefer;
    this.#record = live.recorder;
    this.#turn = this.#awaitTurn();
    this.#ended = ended;
    this.#aftermath = aftermath;
    // A failure shows at the next call.
    this.#report.promise.catch(() => undefined);
  }

  #giveOrders(): Orders {
    return {
      emit: (event) => this.#onEvent(event),
      decide: (turn) =>
        new Promise((decide) => {
          this.#briefer.noteVisit(turn);
          if (this.#ended.signal.aborted) this.#stop({ ...turn, decide });
          else this.#offer({ ...turn, decide });
        }),
      conclude: (report) => {
        this.#report.resolve(report);
        this.#offer(undefined);
        const early = this.#wasInStep ? 'interrupted' : 'quit';
        const how = this.#leftAt === undefined ? 'completed' : early;
        return { how, step: this.#leftAt, early: this.#record.early };
      },
    };
  }

  #fail(error: unknown): void {
    this.#report.reject(error);
    this.#offer(undefined);
  }

  /** Runs the step if it is the next one. May be called again after a failure. */
  async run(name: string, { signal, onAttempt }: StepCall): Promise<StepAnswer> {
    return await this.#alone(async () => {
      const turn = await this.#expect(name);
      const { step } = turn;
      if (step.skipReason !== undefined) {
        const reason = step.skipReason;
        return { kind: 'skipped', reason, ahead: await this.#skip(turn, reason) };
      }
      if (turn === this.#lastRun && undoesBeforeRetry(turn)) {
        this.#record.pass(turn, { reason: 'To try again', request: 'retry' });
        await this.#goOn(turn, { kind: 'go-on', request: 'retry' });
        return { kind: 'undo-first', ahead: await this.ahead() };
      }
      const brief = await this.#briefer.brief(turn, true);
      if (signal.aborted || this.#ended.signal.aborted)
        throw new UserError('The call was canceled; nothing has run');
      if (brief.news !== undefined && brief.isSurprising) {
        await this.gate.withdraw();
        return { kind: 'new-shell', news: brief.news };
      }
      const held = await this.gate.hold(turn, brief);
      if (held.kind !== 'cleared') return held;
      this.#onAttempt = onAttempt;
      this.#lastRun = turn;
      const { report, isShellLost } = await this.#record.run(turn, () =>
        turn.run({ signal, reply: held.reply }),
      );
      if (report.outcome === 'pass') await this.#goOn(turn, { kind: 'go-on' });
      return { kind: 'ran', report, isShellLost, ahead: await this.ahead() };
    });
  }

  /** Leaves the step out, or leaves it behind after a failure. */
  async skip(name: string, reason: string): Promise<Ahead> {
    return await this.#alone(async () => await this.#skip(await this.#expect(name), reason));
  }

  /** Makes the undos of the latest changes the next steps. The page ends after them. */
  async undo(reason: string): Promise<Ahead> {
    return await this.#alone(async () => {
      const turn = await this.#turn;
      if (turn === undefined || !mayRequestUndo(turn, turn === this.#lastRun))
        throw new UserError(
          'No change can be undone at this step',
          `after \`end_run\`, a person can undo the whole run with \`runbook guide PAGE --undo --journal ${this.journal}\``,
        );
      await this.gate.withdraw();
      this.#record.pass(turn, { reason, request: 'undo' });
      await this.#goOn(turn, { kind: 'go-on', request: 'undo' });
      return await this.ahead();
    });
  }

  async ahead(): Promise<Ahead> {
    const turn = await this.#turn;
    const leftOut = turn === undefined && (await this.#report.promise).leftOut;
    const { early } = this.#record;
    return {
      next: turn?.step.id ?? null,
      ...(turn && !this.#isStraight && { step: describeTurn(turn, this.gate) }),
      ...(early && { early }),
      ...(turn && turn === this.#lastRun && mayRequestUndo(turn, true) && { canUndo: true }),
      ...(leftOut && { leftOut }),
    };
  }

  /** Stops the step that is running, and runs no other, not even Teardown. Resolves to lines about what is in effect. */
  async end(): Promise<readonly string[]> {
    this.#wasInStep = this.#work !== undefined;
    this.#ended.abort();
    await Promise.allSettled([this.#work]);
    await this.gate.withdraw();
    const turn = await this.#turn;
    if (turn !== undefined) this.#stop(turn);
    return await this.#aftermath;
  }

  #stop({ step, decide }: Turn): void {
    this.#leftAt ??= step.id;
    decide({ kind: 'stop', reason: 'The assistant ended the run' });
  }

  #onEvent(event: RunEvent): void {
    if (event.kind === 'attempt-finished' && event.reason !== undefined)
      this.#onAttempt?.(`attempt ${event.attempt} failed`);
    if (event.kind === 'step-revised') this.#record.revise(event.report);
  }

  #awaitTurn(): Promise<Turn | undefined> {
    return new Promise((resolve) => {
      this.#offer = resolve;
    });
  }

  /** Two calls at once would run in an order that nobody chose. */
  async #alone<T>(work: () => Promise<T>): Promise<T> {
    if (this.#work !== undefined) throw new UserError('A step of this run is still running');
    const running = work();
    this.#work = running;
    try {
      return await running;
    } finally {
      this.#work = undefined;
    }
  }

  async #expect(name: string): Promise<Turn> {
    const turn = await this.#turn;
    if (turn?.step.id === name) return turn;
    const next = turn === undefined ? 'the page is done' : `the next step is \`${turn.step.id}\``;
    throw new UserError(`Unexpected step \`${name}\`: ${next}`);
  }

  async #skip(turn: Turn, reason: string): Promise<Ahead> {
    await this.gate.withdraw();
    this.#record.pass(turn, { reason });
    await this.#goOn(turn, { kind: 'skip', reason });
    return await this.ahead();
  }

  async #goOn(turn: Turn, decision: StepDecision): Promise<void> {
    this.#turn = this.#awaitTurn();
    turn.decide(decision);
    await this.#turn;
  }
}
