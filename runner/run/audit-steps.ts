// Runs the steps of a fixture's section *Audit*, whose output a page must leave unchanged.

import { decode } from '../judge/printable.ts';
import { maskStepReport } from '../mask/mask-report.ts';
import type { PlannedPhase } from '../model/plan.ts';
import type { StepReport } from '../model/report.ts';
import type { Step } from '../model/runbook.ts';
import { listAuditSteps } from '../model/scenario.ts';
import type { Session } from '../shell/session.ts';
import type { RunbookContext } from './context.ts';
import { type RunParts, runInShell } from './run-step.ts';
import type { RunSessions } from './sessions.ts';
import { NoShell } from './shells/no-shell.ts';
import { reportNotRun } from './step-report.ts';

interface AuditedRun extends RunParts {
  readonly sessions: RunSessions;
  /** Undefined until the page's steps begin. */
  readonly pageWalk: object | undefined;
}

/** They have a shell of their own, so that one that hangs does not end what the Cause has started. */
export class AuditSteps {
  readonly #run: AuditedRun;
  readonly #phase: PlannedPhase;
  #session: Session | NoShell | undefined;
  #hasLooked = false;
  #failures: readonly StepReport[] = [];
  #failedBeforePage: readonly StepReport[] = [];

  constructor(run: AuditedRun) {
    const { plan } = run;
    this.#run = run;
    this.#phase = { kind: 'always', file: plan.fixture?.file ?? '', steps: listAuditSteps(plan) };
  }

  /** Resolves to the output of each step that has passed. The first look is the measure of all others, so it must work. */
  async look(): Promise<ReadonlyMap<string, string | undefined> | string> {
    const outputs = new Map<string, string | undefined>();
    const failures: StepReport[] = [];
    for (const step of this.#phase.steps) {
      const { report, stdout } = await this.#execute(step);
      const hasPassed = report.outcome === 'pass';
      outputs.set(step.id, hasPassed ? stdout : undefined);
      if (!hasPassed) failures.push(report);
    }
    const [broken] = this.#hasLooked ? [] : failures;
    this.#hasLooked = true;
    this.#failures = failures;
    if (this.#run.pageWalk === undefined) this.#failedBeforePage = failures;
    if (broken === undefined) return outputs;
    const said = [broken.reason, broken.stderr?.trim()].filter(Boolean).join(': ');
    return `The audit's step \`${broken.id}\` (${broken.file}:${broken.line}) failed before the page began: ${said}`;
  }

  /** The steps that could not look the last time. That is harm if they could when the page began, as after a `DROP TABLE`. */
  listFailures(): readonly StepReport[] {
    return this.#failures.map((failure) => {
      const report = { ...failure, id: `audit-${failure.id}` };
      if (failure.unchecked || !this.#failedBeforePage.some(({ id }) => id === failure.id))
        return report;
      const reason = `${failure.reason}. It has failed since the Cause: if that is expected, name its exit code in \`unchecked=\``;
      return { ...report, outcome: 'error', reason };
    });
  }

  async #execute(step: Step): Promise<{ readonly report: StepReport; readonly stdout: string }> {
    const { plan, values, jobs, sessions, context } = this.#run;
    const phase = this.#phase;
    const session = this.#session
      ? await sessions.renewIfLost(phase, this.#session)
      : await sessions.open(phase);
    this.#session = session;
    let stdout = '';
    if (session instanceof NoShell) {
      const report = reportNotRun(phase, step, 'error', session.reason);
      return { report: maskStepReport(report, values.masker), stdout };
    }
    // These steps run many times, so reporters do not hear of them. A report would have only the start of the output.
    const quiet: RunbookContext = {
      ...context,
      emit: () => undefined,
      settle: ({ observation, verdict }) => {
        stdout = decode(observation.stdout);
        return { verdict };
      },
    };
    const parts = { plan, values, jobs, context: quiet };
    const { report } = await runInShell(parts, { phase, step }, session, {
      signal: context.signal,
    });
    return { report, stdout };
  }
}
