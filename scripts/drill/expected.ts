/** What a drill requires of an alert, beyond its arrival. */

/** The alert that always fires. Its drill waits for its absence. */
export const watchdog = 'EngramWatchdog';

/** Milliseconds within which a critical alert must reach the pager. */
export function pagerLimitMs(alert: string): number {
  // A total outage takes 52 s to use 2 % of a budget. The rule then waits a minute for an alert that names the cause.
  const burnMs = /FastBurn$|^EngramErrorRateHigh$/.test(alert) ? 112_000 : 0;
  return 60_000 + burnMs;
}

/** Seconds from the fix to the latest end, by the windows of the rule; undefined if the drill must see the end. */
export function computedEndSeconds(alert: string): number | undefined {
  if (alert.endsWith('SlowBurn')) return 6 * 3_600;
  if (alert.endsWith('MediumBurn')) return 5 * 60;
  return alert === 'EngramNodeCrashLoop' ? 20 * 60 : undefined;
}

/** The other alerts are about the whole cluster, or about the monitoring. */
export function mustNameNode(alert: string): boolean {
  return /^Engram(?:Node|Majority|Space|Disk|Clock|Certificate|Drain|ConsolidationStale|ReplicationLagHigh)/.test(
    alert,
  );
}
