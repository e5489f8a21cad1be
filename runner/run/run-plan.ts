// Executes the plan of one runbook: fixture setup, steps, teardown, fixture teardown, and cleanup.

import type { RunbookLimit } from '../execute/attempt-limit.ts';
import { endEscapedProcesses, noteBystanders } from '../execute/escaped-processes.ts';
import { createRunFolder, type RunFolder, removeRunFolder } from '../execute/run-folder.ts';
import type { Session } from '../execute/session.ts';
import { maskPlan, maskRunbookReport, maskStepReport, maskValues } from '../mask/mask-report.ts';
import { isTeardown, type Plan, type PlannedPhase } from '../model/plan.ts';
import type { RunbookReport, StepReport } from '../model/report.ts';
import type { Step } from '../model/runbook.ts';
import { BackgroundJobs } from './background-jobs.ts';
import type { RunbookContext, RunbookResult } from './context.ts';
import { estimateOfRun } from './estimate.ts';
import { LedShell } from './led-shell.ts';
import { firstReason, isBad, outcomeOf, reasonToSkip } from './outcome.ts';
import { runInShell, type StepLimits } from './run-step.ts';
import { RunSessions } from './sessions.ts';
import {
  type RanStep,
  type RunStepOptions,
  runControlled,
  type StepController,
} from './step-controller.ts';
import { reportFailedJob, reportNotRun } from './step-report.ts';
import { type HeldBack, type StepEnd, StopRule } from './stop-rule.ts';
import { reasonNotToTearDown } from './teardown-guard.ts';
import { timestamp } from './timestamp.ts';
import { RunValues } from './values.ts';

/** Emits all events of the run except the last one, `runbook-finished`: the caller may run the plan again. */
export async function runPlan(plan: Plan, context: RunbookContext): Promise<RunbookResult> {
  const folder = createRunFolder();
  const run = new RunbookRun(plan, context, folder);
  try {
    return await run.run();
  } finally {
    await run.close();
    removeRunFolder(folder);
  }
}

class RunbookRun {
  readonly #plan: Plan;
  readonly #context: RunbookContext;
  readonly #folder: RunFolder;
  readonly #reports: StepReport[] = [];
  readonly #values: RunValues;
  readonly #jobs = new BackgroundJobs();
  readonly #sessions: RunSessions;
  #facts: Pick<RunbookReport, 'facts'> = {};
  #hasSetUpStarted = false;
  #heldBack: HeldBack | undefined;
  readonly #bystanders = noteBystanders();

  constructor(plan: Plan, context: RunbookContext, folder: RunFolder) {
    this.#plan = plan;
    this.#context = context;
    this.#folder = folder;
    this.#values = new RunValues(plan, context.env);
    const run = { plan, context, folder, values: this.#values, jobs: this.#jobs };
    this.#sessions = new RunSessions(run);
  }

  async run(): Promise<RunbookResult> {
    const startedAt = timestamp();
    const start = performance.now();
    this.#context.emit({
      kind: 'runbook-started',
      plan: maskPlan(this.#plan, this.#values.masker),
    });
    for (const phase of this.#plan.phases) await this.#runPhase(phase);
    await this.close();
    const notes = await endEscapedProcesses(this.#folder.runId, { bystanders: this.#bystanders });
    const { file, title, sha256, unmarkedBlocks } = this.#plan.runbook;
    const reason = [firstReason(this.#reports), ...notes]
      .filter((text) => text !== undefined)
      .join('; ');
    const { branch } = this.#plan;
    const outcome = outcomeOf(this.#reports);
    const estimate = estimateOfRun(this.#plan, outcome, this.#reports);
    const unmasked: RunbookReport = {
      file,
      ...(branch === undefined ? {} : { branch }),
      title,
      sha256,
      ...(unmarkedBlocks && { unmarkedBlocks }),
      outcome,
      ...(reason === '' ? {} : { reason }),
      startedAt,
      durationMs: performance.now() - start,
      ...(estimate === undefined ? {} : { estimate }),
      steps: this.#reports,
    };
    const report = maskRunbookReport(unmasked, this.#values.masker);
    return {
      report: { ...report, ...this.#facts },
      bash: this.#sessions.bash,
      ...(this.#heldBack && { heldBack: this.#heldBack }),
    };
  }

  /** Ends all open shells. */
  async close(): Promise<void> {
    await this.#sessions.closeAll();
  }

  async #runPhase(phase: PlannedPhase): Promise<void> {
    const { refusal } = this.#values;
    if (refusal !== undefined && phase.kind !== 'fixture-teardown') {
      const outcome = isTeardown(phase) ? 'skip' : 'error';
      for (const step of phase.steps) this.#finish(this.#notRun(phase, step, outcome, refusal));
      return;
    }
    const skipReason = reasonToSkip(phase, {
      hasFixture: this.#plan.phases.some(({ kind }) => kind === 'fixture-setup'),
      hasSetUpStarted: this.#hasSetUpStarted,
      isUp: !this.#reports.some((step) => step.phase === 'fixture-setup' && isBad(step)),
      isInterrupted: this.#context.signal.aborted,
    });
    if (skipReason !== undefined) {
      for (const step of phase.steps) this.#finish(this.#notRun(phase, step, 'skip', skipReason));
      return;
    }
    if (phase.kind === 'fixture-setup') this.#hasSetUpStarted = true;
    await this.#runSteps(phase);
    // The fixture's shell stays open, because its background processes must live as long as the target.
    if (phase.kind !== 'fixture-setup') return;
    const shellName = this.#plan.fixture?.fixture?.shell;
    const facts = Object.entries(this.#values.fixture).filter(([name]) => name !== shellName);
    if (facts.length > 0)
      this.#facts = { facts: maskValues(Object.fromEntries(facts), this.#values.masker) };
  }

  #runSteps(phase: PlannedPhase): Promise<void> {
    const { lead } = this.#context;
    // The hook does not apply to fixtures, which always run as a whole.
    if (lead !== undefined && !phase.kind.startsWith('fixture-')) return this.#runLed(phase, lead);
    return isTeardown(phase) ? this.#runTeardown(phase) : this.#runUntilFailure(phase);
  }

  async #runUntilFailure(phase: PlannedPhase): Promise<void> {
    const session = await this.#sessions.open(phase);
    const startedAt = performance.now();
    const limitMs = this.#plan.timeoutMs;
    const runbookLimit =
      phase.kind === 'steps' ? { endsAt: startedAt + limitMs, limitMs } : undefined;
    const rule = new StopRule(
      this.#plan,
      this.#context.keepGoing === true && phase.kind === 'steps',
    );
    for (const step of phase.steps) {
      // A background step that has failed since it was ready is a check that does not hold.
      for (const job of rule.isAtStake(step) ? await this.#checkJobs() : [])
        rule.note(job, { hasHeld: false, goesOn: false, isShellLost: false });
      const reason = rule.reasonToSkip(step);
      if (reason === undefined)
        rule.note(step, await this.#runStep(phase, step, session, runbookLimit));
      else this.#finish(this.#notRun(phase, step, 'skip', reason));
    }
    this.#heldBack ??= rule.heldBack;
    if (phase.kind !== 'steps') return;
    await this.#checkJobs();
    if (typeof session !== 'string') await this.#sessions.close(session);
  }

  /** Reports the background steps that have failed since they were ready, and returns them. */
  async #checkJobs(): Promise<readonly Step[]> {
    const failures = await this.#jobs.findFailures();
    for (const failure of failures) {
      const index = this.#reports.findIndex(
        ({ phase, id }) => phase === failure.phase.kind && id === failure.step.id,
      );
      const earlier = this.#reports[index];
      if (earlier?.outcome !== 'pass') continue;
      const report = reportFailedJob(failure, earlier, this.#values);
      this.#reports[index] = report;
      this.#context.emit({ kind: 'step-revised', report });
    }
    return failures.map(({ step }) => step);
  }

  /** Runs every step. If one ends its shell, the next one gets a new shell. */
  async #runTeardown(phase: PlannedPhase): Promise<void> {
    let session = await this.#sessions.open(phase);
    for (const step of phase.steps) {
      session = await this.#sessions.renewIfLost(phase, session);
      await this.#runStep(phase, step, session, undefined);
    }
    if (typeof session !== 'string') await this.#sessions.close(session);
  }

  /** If a step ends its shell, the next one gets a new shell. */
  async #runLed(phase: PlannedPhase, lead: StepController): Promise<void> {
    const [sessions, values] = [this.#sessions, this.#values];
    const checkJobs = () => this.#checkJobs();
    const shell = await LedShell.open({ phase, sessions, values, checkJobs });
    const run = (step: Step, { variables = {}, signal }: RunStepOptions): Promise<RanStep> => {
      const signals = [this.#context.signal, ...(signal === undefined ? [] : [signal])];
      const limits = { signal: AbortSignal.any(signals), keepsOutput: true };
      return shell.run(step, variables, (session) => this.#execute(phase, step, session, limits));
    };
    const skip = (step: Step, reason: string): StepReport =>
      this.#notRun(phase, step, 'skip', reason);
    const guarded: StepController = async (turn) => {
      const reason = this.#reasonNotToTearDown(phase, turn.step);
      return reason === undefined ? await lead(turn) : { kind: 'skip', reason };
    };
    const steps = { run, skip, inspect: shell.inspect, mask: shell.mask };
    await runControlled(phase, guarded, steps, (report) => this.#finish(report));
    await shell.close();
  }

  async #runStep(
    phase: PlannedPhase,
    step: Step,
    session: Session | string,
    runbookLimit: RunbookLimit | undefined,
  ): Promise<StepEnd> {
    const skipReason = step.skipReason ?? this.#reasonNotToTearDown(phase, step);
    if (skipReason !== undefined) {
      this.#finish(this.#notRun(phase, step, 'skip', skipReason));
      return { hasHeld: true, goesOn: true, isShellLost: false };
    }
    // Teardown is not interrupted by signals; it has its own deadlines.
    const signal = isTeardown(phase) ? undefined : this.#context.signal;
    const limits = { signal, runbookLimit };
    const { report, ...end } = await this.#execute(phase, step, session, limits);
    this.#finish(report);
    return end;
  }

  #reasonNotToTearDown(phase: PlannedPhase, step: Step): string | undefined {
    if (phase.kind !== 'teardown') return undefined;
    return reasonNotToTearDown(step, this.#plan, {
      reports: this.#reports,
      values: this.#values.of(phase),
      kept: this.#values.keptFor(phase),
      inherited: this.#context.env,
    });
  }

  async #execute(
    phase: PlannedPhase,
    step: Step,
    session: Session | string,
    options: StepLimits,
  ): Promise<RanStep & StepEnd> {
    this.#context.emit({ kind: 'step-started', step, file: phase.file });
    if (typeof session === 'string') {
      const report = this.#notRun(phase, step, 'error', session);
      return { report, captured: {}, isShellLost: true, hasHeld: false, goesOn: false };
    }
    const run = {
      plan: this.#plan,
      context: this.#context,
      values: this.#values,
      jobs: this.#jobs,
    };
    return await runInShell(run, { phase, step }, session, options);
  }

  #notRun(phase: PlannedPhase, step: Step, outcome: 'skip' | 'error', reason: string): StepReport {
    return maskStepReport(reportNotRun(phase, step, outcome, reason), this.#values.masker);
  }

  #finish(report: StepReport): void {
    this.#reports.push(report);
    this.#context.emit({ kind: 'step-finished', report });
  }
}
