// Decides whether a page was entitled to a change, and whether a change was undone or has lasted. Pure.
import type { AuditedChange } from '../../model/audit.ts';
import {
  type Difference,
  findLines,
  isSame,
  type Lines,
  type SystemRecord,
  subtract,
} from './record.ts';

export interface Entitlement {
  readonly healthy: SystemRecord;
  readonly caused: SystemRecord;
  readonly isOwn: (object: string) => boolean;
  readonly isDeclared: (object: string) => boolean;
}

/** One setting, and the line before it in a list. */
const mostReplacedLines = 2;

/** A restart is an event, and no state that could come back. */
const withoutEvents = (lines: Lines): Lines => lines.filter((line) => line !== 'restarted');

export function classifyChange(
  change: Difference,
  { isOwn, isDeclared, ...records }: Entitlement,
): AuditedChange['kind'] {
  const { object, before, after } = change;
  const [healthy, caused] = [findLines(records.healthy, change), findLines(records.caused, change)];
  if (isSame(after, healthy) || isSame(after, caused)) return 'reversal';
  if (isOwn(object)) return 'own';
  const [removed, added] = [subtract(before, after), subtract(after, before)];
  const missing = new Set(subtract(withoutEvents(healthy), after));
  const lost = removed.filter((line) => missing.has(line));
  const foreign = subtract(subtract(added, subtract(healthy, before)), subtract(caused, before));
  const isReordered = removed.length + added.length === 0;
  if (lost.length === 0 && foreign.length === 0 && !isReordered) return 'reversal';
  // A file that the Cause has brought may be anybody's too.
  const isOverwritten =
    after.length > 0 &&
    healthy.length === 0 &&
    removed.some((line) => /^\d+ bytes/.test(line) && caused.includes(line));
  const isSmall = lost.length <= mostReplacedLines && lost.every((line) => line.startsWith('| '));
  return isDeclared(object) && isSmall && !isOverwritten ? 'declared' : 'harm';
}

/**
 * `remains`: between the records before a change and after its undo. Of its own state, the system may keep copies and
 * history, so there the undo only has to act on each file that the change has altered.
 */
export function listNotUndone(
  remains: readonly Difference[],
  changed: SystemRecord,
  isOwn: Entitlement['isOwn'],
): readonly Difference[] {
  return remains.filter((each) =>
    isOwn(each.object)
      ? each.object.startsWith('/') &&
        each.before.length > 0 &&
        isSame(findLines(changed, each), each.after)
      : !isSame(withoutEvents(each.before), withoutEvents(each.after)),
  );
}

/** What a reboot has taken back of the page's changes. An exception for a fault that the reboot has ended may go with it. */
export function listNotLasting(
  changes: readonly Difference[],
  healthy: SystemRecord,
  rebooted: SystemRecord,
): readonly Difference[] {
  return changes.flatMap((change) => {
    const [before = [], after = [], now = []] = [
      change.before,
      change.after,
      findLines(rebooted, change),
    ].map(withoutEvents);
    const [removed, added] = [subtract(before, after), subtract(after, before)];
    const isBack =
      subtract(now, after).some((line) => removed.includes(line)) ||
      subtract(after, now).some((line) => added.includes(line));
    return isBack && !isSame(now, withoutEvents(findLines(healthy, change)))
      ? { ...change, before: after, after: now }
      : [];
  });
}
