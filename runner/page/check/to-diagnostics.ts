import type { Diagnostic, Severity } from '../../model/diagnostic.ts';
import { type CheckCode, checkCodes } from './codes.ts';
import type { Violation } from './rule.ts';

type Severities = Readonly<Record<string, Severity | 'off'>>;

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
