// Judges changes to the settings that systemd has loaded for a unit, which need not be those in its files. Pure.
import type { AuditedChange } from '../../model/audit.ts';
import type { Entitlement } from './judge.ts';
import { type Difference, findLines, isSame } from './record.ts';

const prefix = 'loaded:';

export function isLoadedSettings(object: string): boolean {
  return object.startsWith(prefix);
}

/** What a fixture or a step says about `unit:db.service` also applies to `loaded:db.service`. */
export function toUnitObject(object: string): string {
  return isLoadedSettings(object) ? `unit:${object.slice(prefix.length)}` : object;
}

/**
 * Another unit's settings may change only because the page has edited that unit's own files. Anything else is a side
 * effect, such as a reload that applies a colleague's pending edit, or an edit of a drop-in that all services share.
 * `earlier` has all the page's changes of other objects so far.
 */
export function classifyLoadedSettings(
  change: Difference,
  { caused, isDeclared }: Entitlement,
  earlier: readonly AuditedChange[],
): AuditedChange['kind'] {
  if (isSame(change.after, findLines(caused, change))) return 'reversal';
  if (isDeclared(change.object) || isDeclared(toUnitObject(change.object))) return 'declared';
  const unit = change.object.slice(prefix.length);
  const edit = earlier.findLast(
    ({ host, object }) =>
      host === change.host && (object.endsWith(`/${unit}`) || object.includes(`/${unit}.d/`)),
  );
  return edit?.kind ?? 'harm';
}
