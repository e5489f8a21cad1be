// Finds the imported pages that a test run leaves alone.
import { isImported } from '../../model/imported.ts';
import type { RunbookConfig } from '../config/runbook-config.ts';
import type { LoadedPage } from './load-pages.ts';

/**
 * Whether the page is imported, and nobody has said yet where to test it. Its commands were written for a real system,
 * so even those that only read must not run on the caller's host.
 */
export function awaitsTest(
  { runbook, needsScenario }: LoadedPage,
  { local }: RunbookConfig,
): boolean {
  const facts = runbook.runbook;
  const hasPlace = needsScenario || facts?.fixture !== undefined || facts?.local || local;
  return isImported(runbook) && !hasPlace;
}
