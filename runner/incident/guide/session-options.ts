// Options and dependencies of a guided run.

import type { Plan } from '../../model/plan.ts';
import type { Runbook, Step } from '../../model/runbook.ts';
import type { Terminal } from '../../system/terminal.ts';
import type { Approvals } from '../live/approvals/approvals.ts';
import type { Briefer } from '../live/briefer.ts';
import type { JournalRecorder } from '../live/journal/recorder.ts';
import type { RestoredWalk } from '../live/journal/replay.ts';
import type { Variables } from '../live/variables.ts';
import type { ScreenStyle } from '../screens/screens.ts';
import type { GuideHolds } from './holds.ts';
import type { Prose } from './prose.ts';

export interface SessionOptions {
  readonly runbook: Runbook;
  /** Steps to offer, in run order. */
  readonly steps: readonly Step[];
  readonly terminal: Terminal;
  readonly recorder: JournalRecorder;
  readonly briefer: Briefer;
  readonly approvals: Approvals;
  readonly holds: GuideHolds;
  readonly variables: Variables;
  /** Style for the current width of the terminal. */
  readonly look: () => ScreenStyle;
  readonly prose: Prose;
  /** Name of the target for the prompts; absent for the local shell. */
  readonly target?: string;
  /** Whether the name of the target has been typed. */
  readonly isConfirmed: boolean;
  readonly plan: Plan;
  /** Usual duration in milliseconds; undefined if unknown. */
  readonly usualMs: (step: Step) => number | undefined;
  /** The step that `--from` names. Default: the first step. */
  readonly startAt?: string;
  /** Where a resumed journal goes on. */
  readonly resumed: RestoredWalk | undefined;
  /** Whether the steps are those of Setup and Rollback, so that the text between them does not apply. */
  readonly isRollback: boolean;
  /** Whether to ask for the values that steps before `startAt` would have captured. */
  readonly asksAbove: boolean;
  /** Run steps without a prompt if Enter would run them. */
  readonly yesReadOnly: boolean;
  /** Whether the last line can be overwritten. */
  readonly isLive: boolean;
  /** Aborts on SIGINT, SIGTERM or SIGHUP. */
  readonly signal: AbortSignal;
}
