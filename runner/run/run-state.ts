// What one run of a plan has done so far, and the operations on single steps that all its phases share.

import type { Audit } from '../judge/audit/audit.ts';
import type { Intervention } from '../judge/audit/outage.ts';
import type { Briefing, Diagnosis } from '../judge/scenario/hand-over.ts';
import { maskStepReport, maskValues } from '../mask/mask-report.ts';
import { clientVariables } from '../model/place.ts';
import { ownerOf, type Plan, type PlannedPhase } from '../model/plan.ts';
import type { HandOver, Omission, StepReport } from '../model/report.ts';
import type { Step } from '../model/runbook.ts';
import { expandValues } from '../model/scenario.ts';
import type { Halt } from '../plan/walk/draft.ts';
import { settleRow } from '../plan/walk/futility.ts';
import type { RunFolder } from '../shell/run-folder.ts';
import type { Session } from '../shell/session.ts';
import { AuditSteps } from './audit-steps.ts';
import { findObjection } from './consent.ts';
import type { RunbookContext } from './context.ts';
import { type Evidence, runInShell, type StepLimits } from './run-step.ts';
import { RunSessions } from './sessions.ts';
import { BackgroundJobs } from './shells/background-jobs.ts';
import { NoShell } from './shells/no-shell.ts';
import type { RanStep } from './step-controller.ts';
import { reportFailedJob, reportNotRun } from './step-report.ts';
import type { HeldBack, StepEnd } from './stop-rule.ts';
import { wallClockMs } from './timestamp.ts';
import type { Tracer } from './trace/tracer.ts';
import { UndoEnvironments } from './undo-environment.ts';
import { RunValues } from './values/values.ts';
import type { StepVisit } from './visit.ts';

/** Why the page's steps have ended early, although none of them has failed. */
export interface Ending {
  /** Absent: the page has failed. */
  readonly handOver?: HandOver;
  readonly reason: string;
  /** The text of the step by hand at which the run has ended, with its values. */
  readonly instruction?: string;
  /** For the steps that are left. */
  readonly skipReason: string;
}

export class RunState {
  readonly plan: Plan;
  readonly context: RunbookContext;
  readonly values: RunValues;
  readonly jobs = new BackgroundJobs();
  readonly sessions: RunSessions;
  readonly reports: StepReport[] = [];
  readonly omissions: Omission[] = [];
  /** In a scenario, it is known only after the Cause. */
  alert: Plan['alert'];
  /** Through the page's steps. Undefined until they begin. */
  pageWalk: StepVisit['walk'] | undefined;
  ending: Ending | undefined;
  heldBack: HeldBack | undefined;
  /** The first step that did not pass, in any phase. */
  failedCheck: Step | undefined;
  /** A scenario stands in for one step by hand. */
  hasStoodIn = false;
  /** In a scenario, what a person would have before them if the page handed over now. */
  diagnoses: readonly Diagnosis[] = [];
  /** In a scenario, what the page's first command has printed. It is not masked. */
  firstOutput: string | undefined;
  /** What the page had said when the stand-in acted. */
  standInBriefing: Briefing | undefined;
  /** The changes of the page, and what the test has done between them. */
  readonly interventions: Intervention[] = [];
  /** The steps that have printed a planted secret. */
  readonly leaks: StepReport[] = [];
  /** From the first record on. */
  audit: Audit | undefined;
  readonly auditSteps: AuditSteps;
  /** From the page's first step on, if the report gets a trace. */
  tracer: Tracer | undefined;
  /** The changes that `--prove` has dealt with. */
  readonly proved = new Set<string>();
  /** `--prove again` has interrupted the page. */
  isAbandoned = false;
  #scenarioShell: Session | NoShell | undefined;
  readonly #environments: UndoEnvironments;

  constructor(plan: Plan, context: RunbookContext, folder: RunFolder) {
    this.plan = plan;
    this.alert = plan.alert;
    this.context = context;
    // A run with a journal sends an undo to the place of its change before anybody agrees to it.
    const hasJournal = (context.recorder ?? context.lead) !== undefined;
    this.#environments = new UndoEnvironments(hasJournal ? clientVariables : []);
    this.auditSteps = new AuditSteps(this);
    this.values = new RunValues(plan, context.env, context.masker);
    this.sessions = new RunSessions({
      plan,
      context,
      folder,
      values: this.values,
      jobs: this.jobs,
    });
  }

  /** One shell from the Cause to the Outcome, so that what the Cause starts runs beside the page. */
  async scenarioShell(phase: PlannedPhase): Promise<Session | NoShell> {
    this.#scenarioShell ??= await this.sessions.open(phase);
    return this.#scenarioShell;
  }

  halt({ kind, reason, ...at }: Halt): void {
    this.context.onHalt?.({ kind, reason, ...at });
    if (kind === 'escalation') this.handOver(kind, reason, at);
    else this.ending ??= { reason, skipReason: `The run ended at step \`${at.step.id}\`` };
  }

  handOver(kind: HandOver['kind'], why: string, { file, step }: Pick<Halt, 'file' | 'step'>): void {
    const reason = this.values.masker.mask(why);
    const handOver = { kind, reason, file, step: step.id, line: step.span.line };
    const instruction =
      step.isByHand &&
      expandValues(
        { instruction: step.code },
        new Map(Object.entries(this.values.of({ kind: 'steps', file, steps: [] }))),
      );
    this.ending ??= {
      handOver,
      reason,
      ...instruction,
      skipReason: `A person takes over at step \`${step.id}\``,
    };
  }

  async execute(
    phase: PlannedPhase,
    step: Step,
    session: Session | NoShell,
    options: StepLimits,
  ): Promise<RanStep & StepEnd & Pick<Evidence, 'output'>> {
    this.context.emit({ kind: 'step-started', step, file: phase.file });
    if (session instanceof NoShell) {
      const report = this.notRun(phase, step, 'error', session.reason);
      return { report, captured: {}, isShellLost: true, hasPassed: false, goesOn: false };
    }
    const isAttended = (this.context.gate ?? this.context.lead) !== undefined;
    const objection = findObjection(step, this.plan, isAttended);
    if (objection !== undefined) {
      const report = this.notRun(phase, step, 'error', objection);
      return { report, captured: {}, isShellLost: false, hasPassed: false, goesOn: false };
    }
    const { hasLeaked, ...ran } = await runInShell(this, { phase, step }, session, options);
    // The fixture and the Cause plant the secrets, so they may print them.
    const mayLeak = ownerOf(phase.kind) === 'fixture' || phase.kind === 'cause';
    if (hasLeaked && !mayLeak) this.leaks.push(ran.report);
    return ran;
  }

  /** Executes the step at which a walk stands. */
  async executeVisit(
    visit: StepVisit,
    session: Session | NoShell,
    options: StepLimits,
  ): ReturnType<RunState['execute']> {
    const { phase, step, walk } = visit;
    const limits: StepLimits = {
      ...options,
      settleRow: (verdict) => settleRow(walk, step, verdict),
    };
    const execute = () => this.execute(phase, step, session, limits);
    if (session instanceof NoShell) return await execute();
    return await this.#environments.around(visit, session, execute);
  }

  /** Notes when something was done to the system. `step` is undefined if the test acts, and not the page. */
  async intervene<Result>(step: Step | undefined, act: () => Promise<Result>): Promise<Result> {
    const startedAt = wallClockMs();
    const result = await act();
    this.interventions.push({ ...(step && { step: step.id }), startedAt, endedAt: wallClockMs() });
    return result;
  }

  /** Reports the background steps that have failed since they were ready, and returns them. */
  async checkJobs(): Promise<readonly Step[]> {
    const failures = await this.jobs.findFailures();
    for (const failure of failures) {
      const index = this.reports.findLastIndex(
        ({ phase, file, id }) =>
          phase === failure.phase.kind && file === failure.phase.file && id === failure.step.id,
      );
      const earlier = this.reports[index];
      if (earlier?.outcome !== 'pass') continue;
      const report = reportFailedJob(failure, earlier, this.values);
      this.reports[index] = report;
      this.context.emit({ kind: 'step-revised', report });
    }
    return failures.map(({ step }) => step);
  }

  notRun(phase: PlannedPhase, step: Step, outcome: 'skip' | 'error', reason: string): StepReport {
    return maskStepReport(reportNotRun(phase, step, outcome, reason), this.values.masker);
  }

  finish(judged: StepReport, { elements = {} }: Partial<Pick<StepVisit, 'elements'>> = {}): void {
    // Its checks tell two ends apart, and the scenario says which of them pass.
    const isUnmitigated = judged.phase === 'mitigation' && judged.outcome === 'fail';
    const plain: StepReport = isUnmitigated
      ? { ...judged, outcome: 'skip', reason: `Not mitigated: ${judged.reason}` }
      : judged;
    const isRepeated = Object.keys(elements).length > 0;
    const report = isRepeated
      ? { ...plain, each: maskValues(elements, this.values.masker) }
      : plain;
    this.reports.push(report);
    this.context.emit({ kind: 'step-finished', report });
  }
}
