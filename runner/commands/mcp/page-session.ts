// One run of a page that an assistant leads. The steps come in the order of the page and share one shell; each runs when
// the assistant names it, and everything goes into a journal like that of `runbook guide`.
import { hostname } from 'node:os';
import type { Io } from '../../cli/io.ts';
import { decide } from '../../cli/policy.ts';
import { localTarget, type ResolvedTarget } from '../../cli/targets.ts';
import { UserError } from '../../errors.ts';
import { readProcess } from '../../execute/process-table.ts';
import type { Plan } from '../../model/plan.ts';
import type { StepReport } from '../../model/report.ts';
import type { Step } from '../../model/runbook.ts';
import { runPlan } from '../../run/run-plan.ts';
import type { StepDecision, StepTurn } from '../../run/step-controller.ts';
import { JournalWriter, newJournalPath } from '../guide/journal-file.ts';
import { stepDigests } from '../guide/step-digests.ts';
import { askApproval, dropRequest, takeApproval } from './approvals.ts';

export type StepAnswer =
  | { readonly kind: 'ran'; readonly report: StepReport; readonly next: string | null }
  /** A person has to run `runbook approve ID` first. */
  | { readonly kind: 'needs-approval'; readonly id: string }
  | { readonly kind: 'refused'; readonly reason: string };

interface Turn extends StepTurn {
  readonly decide: (decision: StepDecision) => void;
}

export interface SessionOf {
  readonly plan: Plan;
  readonly env: Readonly<Record<string, string>>;
  readonly target: ResolvedTarget | undefined;
  readonly io: Io;
}

export class PageSession {
  readonly journal: string;
  readonly steps: readonly Step[];
  readonly #of: SessionOf;
  readonly #writer: JournalWriter;
  readonly #done: Promise<unknown>;
  /** The step that waits for the assistant; undefined after the last one. */
  #turn: Promise<Turn | undefined>;
  #offer: (turn: Turn | undefined) => void = () => undefined;
  #approval: { readonly step: string; readonly id: string } | undefined;
  #isBusy = false;

  constructor(session: SessionOf) {
    const { plan, env, io } = session;
    this.#of = session;
    this.steps = plan.phases.flatMap(({ steps }) => steps);
    this.journal = newJournalPath(plan.runbook.file, io.cwd);
    this.#writer = JournalWriter.create(this.journal, io.cwd);
    this.#writeStart();
    this.#turn = this.#awaitTurn();
    this.#done = runPlan(plan, {
      env,
      signal: io.signal,
      emit: () => undefined,
      lead: (turn) =>
        new Promise((decide) => {
          this.#offer({ ...turn, decide });
        }),
    }).finally(() => this.#offer(undefined));
    // A failure shows at the next call.
    this.#done.catch(() => undefined);
  }

  get target(): string {
    return this.#of.target?.name ?? localTarget;
  }

  /** What happens when the assistant names the step. */
  decisionFor(step: Step): 'runs' | 'needs approval' | 'refused' {
    if (step.risk === 'read-only') return 'runs';
    const { target } = this.#of;
    const decision = target === undefined ? 'confirm' : decide(step, target.policy, []);
    return decision === 'refuse' ? 'refused' : 'needs approval';
  }

  /** Runs the step if it is the next one. May be called again after a failure. */
  async run(name: string): Promise<StepAnswer> {
    return await this.#alone(async () => {
      const turn = await this.#expect(name);
      const refusal = this.#askPerson(turn.step);
      if (refusal !== undefined) return refusal;
      this.#note(turn.step, 'run');
      const { report } = await turn.run();
      this.#writeFinish(turn.step, report);
      if (report.outcome === 'pass') await this.#goOn(turn, { kind: 'go-on' });
      return { kind: 'ran', report, next: await this.next() };
    });
  }

  /** Leaves the step out, or leaves it behind after a failure. */
  async skip(name: string, reason: string): Promise<string | null> {
    return await this.#alone(async () => {
      const turn = await this.#expect(name);
      this.#note(turn.step, 'skip', reason);
      await this.#goOn(turn, { kind: 'skip', reason });
      return await this.next();
    });
  }

  /** Name of the step that comes next; null after the last one. */
  async next(): Promise<string | null> {
    return (await this.#turn)?.step.id ?? null;
  }

  async end(): Promise<void> {
    const turn = await Promise.race([this.#turn, Promise.resolve(undefined)]);
    if (this.#approval !== undefined) dropRequest(this.#approval.id, this.#of.io.cwd);
    const isComplete = turn === undefined && !this.#isBusy;
    turn?.decide({ kind: 'stop', reason: 'The assistant ended the run' });
    // The phases behind it end the same way.
    for (let next = turn; next !== undefined; ) {
      this.#turn = this.#awaitTurn();
      next = await this.#turn;
      next?.decide({ kind: 'stop', reason: 'The assistant ended the run' });
    }
    await this.#done.catch(() => undefined);
    this.#writer.write({ kind: 'ended', how: isComplete ? 'completed' : 'quit' });
    this.#writer.close();
  }

  #awaitTurn(): Promise<Turn | undefined> {
    return new Promise((resolve) => {
      this.#offer = resolve;
    });
  }

  /** Two calls at once would run in an order that nobody chose. */
  async #alone<T>(work: () => Promise<T>): Promise<T> {
    if (this.#isBusy) throw new UserError('A step of this run is still running');
    this.#isBusy = true;
    try {
      return await work();
    } finally {
      this.#isBusy = false;
    }
  }

  async #expect(name: string): Promise<Turn> {
    const turn = await this.#turn;
    if (turn?.step.id === name) return turn;
    const next = turn === undefined ? 'the page is done' : `the next step is \`${turn.step.id}\``;
    throw new UserError(`Unexpected step \`${name}\`: ${next}`);
  }

  async #goOn(turn: Turn, decision: StepDecision): Promise<void> {
    this.#turn = this.#awaitTurn();
    turn.decide(decision);
    await this.#turn;
  }

  /** Undefined if the step may run now. */
  #askPerson(step: Step): Exclude<StepAnswer, { kind: 'ran' }> | undefined {
    const decision = this.decisionFor(step);
    if (decision === 'runs') return undefined;
    if (decision === 'refused') {
      const reason = `The policy of target \`${this.target}\` refuses ${step.risk} steps`;
      return { kind: 'refused', reason };
    }
    const { plan, io } = this.#of;
    const asked = this.#approval?.step === step.id ? this.#approval.id : undefined;
    if (asked !== undefined) {
      if (takeApproval(asked, io.cwd)) {
        this.#approval = undefined;
        return undefined;
      }
      return { kind: 'needs-approval', id: asked };
    }
    const { file, title } = plan.runbook;
    const values = Object.fromEntries(
      Object.entries(plan.parameters).filter(([name]) => !plan.secrets.includes(name)),
    );
    const facts = { page: file, title, step: step.id, risk: step.risk, target: this.target };
    const id = askApproval({ ...facts, code: step.code, values }, io.cwd);
    this.#approval = { step: step.id, id };
    return { kind: 'needs-approval', id };
  }

  #writeStart(): void {
    const { plan, io } = this.#of;
    const { file, title, sha256 } = plan.runbook;
    this.#writer.write({
      kind: 'started',
      schema: 1,
      who: `assistant of ${io.env['USER'] ?? io.env['LOGNAME'] ?? `uid ${process.getuid?.()}`}`,
      host: hostname(),
      pid: process.pid,
      processStartedAt: readProcess(process.pid)?.startedAt ?? '',
      page: file,
      title,
      sha256,
      target: this.target,
      practice: false,
      steps: stepDigests(this.steps),
    });
    for (const [name, value] of Object.entries(plan.parameters))
      this.#writer.write({
        kind: 'variable',
        name,
        ...(!plan.secrets.includes(name) && { value }),
        source: 'parameter',
      });
  }

  #note({ id, span }: Step, choice: 'run' | 'skip', reason?: string): void {
    this.#writer.write({
      kind: 'decided',
      step: id,
      line: span.line,
      choice,
      ...(reason !== undefined && { reason }),
    });
  }

  #writeFinish({ id, span, title, risk, code }: Step, report: StepReport): void {
    const { outcome, reason, durationMs, stdout = '', stderr = '' } = report;
    const facts = { step: id, line: span.line, title, risk, code };
    this.#writer.write({
      kind: 'finished',
      ...facts,
      outcome,
      ...(reason !== undefined && { reason }),
      durationMs,
      stdout,
      stderr,
    });
  }
}
