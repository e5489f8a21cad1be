// Whether a page is due for a review, for `runbook check` and for the site. Pure.
import type { RunbookFacts } from './runbook.ts';

/** The keys below `runbook:` that a config can require. */
export const requirableKeys = [
  'risk',
  'duration',
  'prerequisites',
  'rollback',
  'owner',
  'reviewed',
] as const;

export type RequirableKey = (typeof requirableKeys)[number];

const dayMs = 86_400_000;

/** `future`: the date is a mistake, which would keep the page from ever becoming due. */
export type ReviewProblem = 'never' | 'overdue' | 'future';

/** Undefined if the review is recent enough, or the config sets no interval. */
export function findReviewProblem(
  { reviewed }: Pick<RunbookFacts, 'reviewed'>,
  intervalDays: number | undefined,
  now: number,
): ReviewProblem | undefined {
  if (intervalDays === undefined) return undefined;
  if (reviewed === undefined) return 'never';
  const days = Math.floor((now - Date.parse(reviewed)) / dayMs);
  // East of Greenwich, tomorrow has already begun.
  if (days < -1) return 'future';
  return days > intervalDays ? 'overdue' : undefined;
}
