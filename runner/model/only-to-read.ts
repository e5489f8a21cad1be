// Tells a page that has no commands on purpose from a runbook that has lost its steps.
import { isImported } from './imported.ts';
import { allSteps } from './outline.ts';
import type { Runbook } from './runbook.ts';

/** Whether the page has the key `runbook` only so that it is kept and reviewed. Nothing runs or tests such a page. */
export function isOnlyToRead(page: Runbook): boolean {
  const { owner, reviewed, fixture } = page.runbook ?? {};
  const isKept = owner !== undefined || reviewed !== undefined || isImported(page);
  return isKept && fixture === undefined && !page.isRefused && allSteps(page).length === 0;
}
