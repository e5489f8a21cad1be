import type { Plan } from './plan.ts';
import type { RunbookReport, RunReport, StepReport } from './report.ts';
import type { Step } from './runbook.ts';

/** Events of a run as they occur. Reporters convert them to text. */
export type RunEvent =
  | { readonly kind: 'run-started'; readonly runbooks: number; readonly steps: number }
  | { readonly kind: 'runbook-started'; readonly plan: Plan }
  | { readonly kind: 'step-started'; readonly step: Step; readonly file: string }
  | {
      readonly kind: 'attempt-finished';
      readonly step: Step;
      readonly attempt: number;
      readonly reason?: string;
      /** If it did not hold: its mismatches, without the output. */
      readonly report?: StepReport;
    }
  | { readonly kind: 'step-finished'; readonly report: StepReport }
  /** A background step failed after it was reported as passed. Replaces its earlier report. */
  | { readonly kind: 'step-revised'; readonly report: StepReport }
  /** Instead of `runbook-finished`, if the runbook did not pass and will be retried. Its steps are not counted. */
  | {
      readonly kind: 'runbook-retried';
      readonly report: RunbookReport;
      /** Number of the next retry, from 1. */
      readonly retry: number;
    }
  | { readonly kind: 'runbook-finished'; readonly report: RunbookReport }
  /** Progress of the whole run. Only emitted on request, also between the events of one runbook. */
  | {
      readonly kind: 'run-progressed';
      readonly runbooks: number;
      readonly finished: number;
      /** An estimate; absent until enough of the run is done. */
      readonly remainingMs?: number;
    }
  | { readonly kind: 'run-finished'; readonly report: RunReport };
