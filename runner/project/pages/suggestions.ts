// Keeps the first day with imported pages quiet: only what would mislead their readers is reported.
import type { Diagnostic } from '../../model/diagnostic.ts';
import { isImported } from '../../model/imported.ts';
import type { CheckCode } from '../../page/check/codes.ts';
import type { LoadedPage } from './load-pages.ts';

/** With these warnings, a reader is sent nowhere, is told something false, or gets a command that cannot work. */
const misleading: ReadonlySet<string> = new Set<CheckCode>([
  'check/dead-link',
  'check/kubectl-usage',
  'check/only-in-rollback',
  'check/shell-syntax',
  'check/typed-secret',
  'check/understated-risk',
  'check/unpublished',
  'check/unwritten-rollback',
]);

/** Returns the warnings of these pages that can wait until their team adopts them. */
export function findSuggestions(
  diagnostics: readonly Diagnostic[],
  pages: readonly LoadedPage[],
): ReadonlySet<Diagnostic> {
  const imported = new Set(
    pages.flatMap(({ runbook }) => (isImported(runbook) ? runbook.file : [])),
  );
  return new Set(
    diagnostics.filter(
      ({ file, severity, code }) =>
        imported.has(file) && severity === 'warning' && !misleading.has(code),
    ),
  );
}
