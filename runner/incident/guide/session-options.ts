// Options and dependencies of a guided run.

import type { LedRun } from '../../engine/led-run.ts';
import type { Plan } from '../../model/plan.ts';
import type { Runbook, Step } from '../../model/runbook.ts';
import type { Terminal } from '../../system/terminal.ts';
import type { ScreenStyle } from '../screens/screens.ts';
import type { Prose } from './prose.ts';

export interface SessionOptions {
  readonly runbook: Runbook;
  readonly led: LedRun;
  readonly terminal: Terminal;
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
  /** Neither `--from` nor a journal says where the run begins. */
  readonly startsAtTop: boolean;
  /** Whether the steps are those of Setup and Rollback, so that the text between them does not apply. */
  readonly isRollback: boolean;
  /** Whether to ask for the values that the steps above the first one would have captured. */
  readonly asksAbove: boolean;
  /** Run steps without a prompt if Enter would run them. */
  readonly yesReadOnly: boolean;
  /** Whether the last line can be overwritten. */
  readonly isLive: boolean;
  /** Aborts on SIGINT, SIGTERM or SIGHUP. */
  readonly signal: AbortSignal;
}
