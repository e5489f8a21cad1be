// An inquiry is one run of a page in which only steps marked read-only execute, whatever the target's policy allows.

import { Engine } from '../../engine/engine.ts';
import type { Diagnosis as DiagnosisLead } from '../../engine/lead.ts';
import { UserError } from '../../errors.ts';
import { maskRunbookReport } from '../../mask/mask-report.ts';
import type { Masker } from '../../mask/masker.ts';
import { maskerOf } from '../../mask/plan-masker.ts';
import type { RunEvent } from '../../model/event.ts';
import { isImported } from '../../model/imported.ts';
import { allSteps } from '../../model/outline.ts';
import type { Plan } from '../../model/plan.ts';
import type { RunbookReport, StepReport } from '../../model/report.ts';
import { exportedNames } from '../../model/step-variables.ts';
import { usedNames } from '../../model/used-names.ts';
import { type PlanOptions, planRun, planRuns } from '../../plan/plan-run.ts';
import { agreedLabels } from '../../project/alerts/alert-values.ts';
import { refuseOtherSystem } from '../../project/alerts/other-system.ts';
import { filesOf, type LoadedPage } from '../../project/pages/load-pages.ts';
import { findPageUrl } from '../../project/pages/page-url.ts';
import { refuseShellSyntax } from '../../project/runs/plain-values.ts';
import { refuseLabelsAsCode } from '../../project/runs/refuse-labels.ts';
import { refuseProblems } from '../../project/runs/refuse-runs.ts';
import type { AfterStepHook } from '../../run/after-step.ts';
import type { StepVeto } from '../../run/context.ts';
import { describeRun } from '../../run/describe-run.ts';
import type { GateVisit } from '../../run/gate-visit.ts';
import { reportNotRun } from '../../run/step-report.ts';
import { timestamp } from '../../run/timestamp.ts';
import type { Diagnosis, NextValues, Values } from './diagnosis.ts';
import { settleImportedStep } from './imported-steps.ts';
import type { AlertGroup } from './incidents.ts';
import { findMissingValue, omitMissingValues } from './missing-values.ts';
import { createAlertMasker, type Project } from './project.ts';
import { withholdNextStep } from './withhold-next-step.ts';

export class Inquiry {
  readonly incident: AlertGroup;
  readonly planning: PlanOptions;
  readonly plan: Plan;
  readonly lead: DiagnosisLead;
  readonly #project: Project;
  /** The parameters for which the alert has no value. */
  readonly #missing: readonly string[];
  readonly #startedAt = timestamp();
  readonly #start = performance.now();
  readonly #finished: StepReport[] = [];
  /** What the steps so far have put into the environment, or taken out of it. */
  readonly #exported: string[] = [];
  #running: StepReport | undefined;
  #next: NextValues = { values: {}, shell: {} };
  #values: Values;
  readonly #masker: Masker;

  /** Throws a `UserError` if the page cannot run with these labels. */
  constructor(incident: AlertGroup, project: Project, { hidesAlertName = false } = {}) {
    const { runbook, library } = incident.page;
    refuseUnusablePage(incident.page, project);
    const { config } = project.opened.settings;
    refuseOtherSystem([incident.subject], project.planning.target?.name, config, {
      needsAll: true,
    });
    const labels = incident.alerts.map((alert) => alert.labels);
    this.planning = {
      ...project.planning,
      ...agreedLabels(labels, [runbook], project.planning.given ?? {}),
      library,
    };
    const { page, missing } = omitMissingValues(runbook, this.planning);
    this.#missing = missing;
    refuseProblems(planRuns(page, undefined, this.planning).problems);
    const alertName = hidesAlertName ? undefined : this.planning.labels?.['alertname'];
    this.plan = {
      ...planRun(page, undefined, this.planning),
      ...(alertName !== undefined && { alertName }),
    };
    refuseShellSyntax(this.plan, this.planning.supplied);
    refuseLabelsAsCode(this.plan, this.planning);
    this.incident = incident;
    this.#project = project;
    this.#values = this.plan.parameters;
    const ofAlert = createAlertMasker(project, this.planning.labels ?? {});
    this.#masker = maskerOf(this.plan, project.env, ofAlert);
    this.lead = {
      kind: 'diagnosis',
      notice: this.#notice,
      gate: this.#gate,
      settle: this.#settle,
      masker: this.#masker,
    };
  }

  /** Keeps the values with which the next step would run. */
  readonly #notice = async ({ step, values, read }: GateVisit): Promise<void> => {
    this.#next = {
      values,
      shell: await read([...new Set(['PWD', ...usedNames(step), ...this.#exported])]),
    };
    this.#exported.push(...exportedNames(step));
  };

  /** Returns the reason to stop at a read-only step, or undefined if it may run. */
  readonly #gate: StepVeto = async ({ phase, step }) => {
    const lacking = findMissingValue(step, this.#missing);
    if (lacking)
      return `Step \`${step.id}\` needs \`${lacking}\`, for which the alert has no value`;
    this.#running = reportNotRun(phase, step, 'skip', 'It has not finished');
    return undefined;
  };

  /** Keeps the values that are known after each step, for a diagnosis that is cut short. */
  readonly #settle: AfterStepHook = (tried) => {
    const { phase, variables, verdict } = tried;
    this.#values = { ...variables, ...verdict.captured };
    const { runbook } = this.plan;
    const isForPeople = phase.file === runbook.file && isImported(runbook);
    return isForPeople ? settleImportedStep(tried) : { verdict };
  };

  /** If `signal` aborts, the result is what was known at that moment. */
  async run(signal: AbortSignal): Promise<Diagnosis> {
    const emit = (event: RunEvent): void => {
      if (event.kind !== 'step-finished' || signal.aborted) return;
      this.#finished.push(event.report);
      this.#running = undefined;
    };
    const { opened, env, io } = this.#project;
    await using engine = new Engine({ opened, plans: [this.plan], env, io });
    const { report } = await engine.run(this.plan, this.lead, { signal, emit });
    return await this.describe(signal.aborted ? undefined : report);
  }

  /** Returns the masked diagnosis. Without the report of a finished run, it has what is known so far. */
  async describe(finished?: RunbookReport): Promise<Diagnosis> {
    const { plan } = this;
    const { labels = {}, library } = this.planning;
    const values = this.#values;
    const next = this.#next;
    const masker = this.#masker;
    const report = await withholdNextStep(finished ?? this.#reportSoFar(), plan, {
      ...values,
      ...next.values,
    });
    const run = maskRunbookReport(report, masker);
    const isPartial = finished === undefined;
    return { plan, library, run, labels, values, next, missing: this.#missing, masker, isPartial };
  }

  /** Returns a report of the finished steps, in which the step that is still running is the next one. */
  #reportSoFar(): RunbookReport {
    const at = this.#running;
    const steps = [...this.#finished, ...(at ? [at] : [])];
    return {
      ...describeRun(this.plan, steps),
      ...(at && {
        handOver: { kind: 'consent', reason: '', file: at.file, step: at.id, line: at.line },
      }),
      outcome: 'error',
      startedAt: this.#startedAt,
      durationMs: performance.now() - this.#start,
      steps,
    };
  }
}

/** Throws if the page, or one that it links to, has a mistake, or if it has nothing to run. */
function refuseUnusablePage(page: LoadedPage, { opened, cwd }: Project): void {
  const files = filesOf(page);
  const wrong = opened.diagnostics.find(
    ({ file, severity }) => severity === 'error' && files.includes(file),
  );
  if (wrong)
    throw new UserError(
      `\`${wrong.file}\` has a mistake: ${wrong.message}`,
      '`runbook check` shows it',
    );
  const { runbook } = page;
  if (runbook.runbook === undefined || allSteps(runbook).length === 0)
    throw new UserError(
      `\`${runbook.file}\` has no steps to run`,
      `read ${findPageUrl(runbook, opened, cwd)?.href ?? 'it'}`,
    );
}
