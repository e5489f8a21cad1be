// A drill: a scenario whose alert really fires.
import type { RunbookReport } from './report.ts';

/** A line of `notifications.jsonl`, which a fixture writes to the folder in `RUNBOOK_DRILL`. */
export interface DrillNotification {
  /** Unix milliseconds. */
  readonly at: number;
  readonly receiver: string;
  readonly status: 'firing' | 'resolved';
  readonly title: string;
  readonly text: string;
  /** The alert's `runbook_url`. */
  readonly link?: string | undefined;
  readonly dashboard?: string | undefined;
  /** Notifications with the same key update one page on the pager. */
  readonly incident?: string | undefined;
  /** Without `alertname` among them, the alert is recognised by the end of its link. */
  readonly labels?: Readonly<Record<string, string>> | undefined;
}

/** Unix milliseconds. */
export interface DrillTimes {
  /** The Cause has begun. */
  readonly causeAt: number;
  /** The Cause has ended. */
  readonly faultAt: number;
  /** The wait for the alert has ended. */
  readonly arrivedAt: number;
  /** The Outcome has ended. */
  readonly endAt: number;
}

export interface FinishedDrill {
  readonly alert: string;
  /** The value of `RUNBOOK_DRILL`. */
  readonly folder: string;
  readonly report: RunbookReport;
  readonly times: DrillTimes;
  /** Of all alerts. */
  readonly notifications: readonly DrillNotification[];
  /** The first one of this alert. */
  readonly first: DrillNotification;
}

export interface DrillFindings {
  readonly problems: readonly string[];
  /** From the fault until clients were served again; null if they were not. */
  readonly servedMs?: number | null;
  /** The rule got made-up history, so a real alert takes longer. */
  readonly isBackfilled?: boolean;
}

/** What a module in `drill.checks` exports as `check`. It is called if the alert has arrived and the page has passed. */
export type DrillCheck = (drill: FinishedDrill) => DrillFindings | Promise<DrillFindings>;
