/** What a drill showed, computed from the report of its page and from the notifications that arrived. Pure functions. */

import { drillMark, type Notification } from '../../ops/monitoring/notification.ts';
import type { RunbookReport } from '../../runner/index.ts';
import { alertSlug, runbookUrlPath } from '../../runner/index.ts';
import type { DrillResult } from '../../src/data/drills.ts';

/** Milliseconds within which a critical alert must reach the pager. */
const pagerMs = 60_000;

export function judgeDrill(
  alert: string,
  report: RunbookReport,
  notifications: readonly Notification[],
): DrillResult {
  const { faultAt } = timesOf(report);
  const own = notifications.filter(({ link }) => isLinkOf(alert, link));
  const first = own.find(({ status, at }) => status === 'firing' && at >= faultAt);
  const over = own.find(({ status, at }) => status === 'resolved' && at >= (first?.at ?? 0));
  const pages = new Set(
    notifications
      .filter(({ receiver, status }) => receiver === 'pager' && status === 'firing')
      .map(({ title }) => title),
  );
  const isLate = first?.receiver === 'pager' && first.at - faultAt > pagerMs;
  const unmarked = notifications.filter(({ title }) => !title.includes(drillMark));
  const problems = [
    ...(isLate ? [`it took more than ${pagerMs / 1_000} s to reach the pager`] : []),
    ...new Set(
      unmarked.map(
        ({ receiver }) => `a notification to ${receiver} does not say that it is a drill`,
      ),
    ),
    ...(report.outcome === 'pass'
      ? []
      : [`the page did not pass: ${report.reason ?? report.outcome}`]),
    ...(first === undefined ? ['no notification arrived'] : dashboardProblems(first)),
    ...(pages.size > 1 ? [`${pages.size} pages for one fault: ${[...pages].join('; ')}`] : []),
  ];
  return {
    alert,
    file: report.file,
    startedAt: report.startedAt,
    runs: 1,
    deliveredMs: first === undefined ? null : first.at - faultAt,
    resolvedMs: over === undefined ? null : over.at - faultAt,
    receiver: first?.receiver ?? null,
    link: first?.link ?? null,
    problems,
  };
}

/** One result for each alert: the longest times of its runs, and the problems of all. */
export function worstOf(results: readonly DrillResult[]): readonly DrillResult[] {
  const longer = (left: number | null, right: number | null) =>
    left === null || right === null ? null : Math.max(left, right);
  return [...Map.groupBy(results, ({ alert }) => alert).values()].map((runs) =>
    runs.reduce((worst, run) => ({
      ...run,
      runs: worst.runs + run.runs,
      deliveredMs: longer(worst.deliveredMs, run.deliveredMs),
      servedMs: longer(worst.servedMs ?? null, run.servedMs ?? null),
      resolvedMs: longer(worst.resolvedMs, run.resolvedMs),
      problems: [...new Set([...worst.problems, ...run.problems])],
    })),
  );
}

/** Unix milliseconds. */
export type DrillTimes = {
  /** The page begins to wait as soon as its fault is there. */
  readonly faultAt: number;
  /** All its alerts have arrived. */
  readonly repairAt: number;
  /** Its last step before the teardown has ended. */
  readonly endAt: number;
};

export function timesOf({ startedAt, steps }: RunbookReport): DrillTimes {
  const startOf = (index: number): number =>
    steps.slice(0, index).reduce((sum, { durationMs }) => sum + durationMs, Date.parse(startedAt));
  const waits = steps.map(({ id }) => id.startsWith('await-engram-'));
  return {
    faultAt: startOf(waits.indexOf(true)),
    repairAt: startOf(waits.lastIndexOf(true) + 1),
    endAt: startOf(steps.findLastIndex(({ phase }) => phase === 'steps') + 1),
  };
}

export type Recording = {
  /** From the fault to the end: whether some node served the probe's read, and some node its write. */
  readonly served: readonly { readonly at: number; readonly isServed: boolean }[];
  /** Panels that showed nothing. */
  readonly blank: readonly string[];
};

export function withRecording(
  result: DrillResult,
  { served, blank }: Recording,
  { faultAt }: DrillTimes,
): DrillResult {
  const again = served[served.findLastIndex(({ isServed }) => !isServed) + 1];
  return {
    ...result,
    servedMs: again === undefined ? null : Math.max(0, Math.floor(again.at - faultAt)),
    problems: [
      ...result.problems,
      ...(again === undefined ? ['the probes do not succeed at the end'] : []),
      ...blank.map((panel) => `blank panel: ${panel}`),
    ],
  };
}

function dashboardProblems({ link = '', dashboard = '' }: Notification): readonly string[] {
  if (!URL.canParse(dashboard)) return ['the notification has no link to a dashboard'];
  const node = new URL(link).searchParams.get('node');
  return node === null || new URL(dashboard).searchParams.get('var-node') === node
    ? []
    : [`the dashboard does not show ${node}`];
}

function isLinkOf(alert: string, link: string | undefined): boolean {
  if (link === undefined || !URL.canParse(link)) return false;
  return `${new URL(link).pathname}/` === runbookUrlPath(alertSlug(alert));
}
