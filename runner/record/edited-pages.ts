// Which of the pages that a recorded run has reached have other steps today. Pure.
import type { Plan } from '../model/plan.ts';
import type { RecordedRun } from './format.ts';

/** Turns a path of a plan into one of the record. */
export type Locate = (file: string) => string;

/** Returns today's digest of each, by the plan's path. */
export function listEditedPages(
  { runbook, route }: Plan,
  { pages }: RecordedRun,
  locate: Locate,
): ReadonlyMap<string, string> {
  const reachable = Object.entries({ ...route?.pages, [runbook.file]: runbook });
  return new Map(
    reachable.flatMap(([file, { digest = '' }]) => {
      const recorded = pages[locate(file)];
      return recorded === undefined || recorded.digest === digest ? [] : [[file, digest]];
    }),
  );
}
