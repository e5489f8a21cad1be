import type { Diagnostic, Severity } from '../../model/diagnostic.ts';
import { isImported } from '../../model/imported.ts';
import type { Runbook } from '../../model/runbook.ts';
import { type CheckCode, checkCodes } from './codes.ts';
import type { Violation } from './rule.ts';

type Severities = Readonly<Record<string, Severity | 'off'>>;

/**
 * An imported page that ran with `risk=unknown` must still run when its steps state their true risks. What it has lacked
 * before the import must not fail the team's CI.
 */
const importedSeverities: Severities = {
  'check/unverified-change': 'warning',
  'check/hidden-sql-error': 'warning',
  'check/dead-link': 'warning',
  'check/required-key': 'warning',
  'check/unpublished': 'warning',
};

/** Returns the severities for a page. `chosen` are those of the config. */
export function chooseSeverities(page: Runbook, chosen: Severities = {}): Severities {
  return isImported(page) ? { ...importedSeverities, ...chosen } : chosen;
}

/** In page order, with the severities that the config has chosen. */
export function toDiagnostics(
  findings: readonly Violation[],
  file: string,
  chosen: Severities,
): readonly Diagnostic[] {
  return findings
    .flatMap((found): readonly Diagnostic[] => {
      const severity = severityOf(found.code, chosen);
      return severity === 'off' ? [] : [{ ...found, severity, file }];
    })
    .toSorted((a, b) => a.span.line - b.span.line || a.span.column - b.span.column);
}

function severityOf(code: CheckCode, chosen: Severities): Severity | 'off' {
  return (Object.hasOwn(chosen, code) ? chosen[code] : undefined) ?? checkCodes[code].severity;
}
