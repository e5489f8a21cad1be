// Input and output of the execution of a step.
import type { Observation } from '../model/observation.ts';
import type { AttemptReport } from '../model/report.ts';
import type { Step } from '../model/runbook.ts';
import type { Verdict } from '../model/verdict.ts';
import type { RunbookLimit } from './attempt-limit.ts';
import type { BackgroundJob } from './background-shell.ts';
import type { OpenTransaction } from './open-transaction.ts';
import type { Session } from './session.ts';

export interface StepContext {
  readonly session: Session;
  readonly judge: (step: Step, observation: Observation) => Verdict | Promise<Verdict>;
  readonly runbookLimit?: RunbookLimit | undefined;
  readonly signal?: AbortSignal | undefined;
  /** Called when a background step has been started. It runs until the session is closed. */
  readonly onBackground: (job: BackgroundJob) => void;
  readonly onAttempt: (attempt: number, verdict: Verdict) => void;
}

export interface StepExecution {
  readonly verdict: Verdict;
  /** Of the last attempt that contains information about the target. */
  readonly observation: Observation;
  readonly attempts: readonly AttemptReport[];
  readonly durationMs: number;
  /**
   * Only a step that is judged before its commit has this. The caller must end an open one before the shell's next step.
   * With `abandoned`, psql has ended without a `COMMIT`.
   */
  readonly transaction?: OpenTransaction | 'abandoned';
}
