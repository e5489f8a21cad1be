// What the site says about a read-only check on a target. It is no test, so no sentence says that it has passed. Pure.
import type { RecordedCheck } from '../../runner/index.ts';
import { testLabels } from '../labels/tests.ts';
import { useLabels, type Wording } from '../labels/translate.ts';
import { dayInWords } from './date.ts';
import { inList } from './list.ts';

/** One missed night is no reason to doubt a check. */
export const daysUntilOld = 2;

/** Returns the time, in milliseconds, from which a check counts as old. */
export function findOldFrom({ startedAt }: RecordedCheck): number {
  return Date.parse(startedAt) + daysUntilOld * 24 * 60 * 60 * 1000;
}

export function hasFailed({ result }: RecordedCheck): boolean {
  return result === 'failed' || result === 'differs';
}

/** Returns sentences with names in backticks. `isEdited` says that the page's steps differ from those that were checked. */
export function describeCheck(
  check: RecordedCheck & { readonly isEdited: boolean },
  wording: Wording,
): string {
  const t = useLabels(testLabels, wording);
  const { target, result, step = '', steps, ran, unproved, lacking } = check;
  const names = lacking?.map((name) => `\`${name}\``);
  return [
    t('check.ran', { count: steps, ran, target, day: dayInWords(check.startedAt, wording) }),
    unproved > 0 && t('check.unproved', { count: unproved }),
    result !== 'ran' && t(`check.${result}`, { step, target }),
    names && t('check.lacking', { list: inList(names, wording) }),
    check.isEdited && t('check.edited'),
  ]
    .filter(Boolean)
    .join(' ');
}
