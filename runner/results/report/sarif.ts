// Diagnostics in SARIF 2.1.0, the format of code scanning.
import type { Diagnostic, DiagnosticKind } from '../../model/diagnostic.ts';

export interface SarifOptions {
  readonly version: string;
  /** Descriptions by code. */
  readonly kinds: Readonly<Record<string, DiagnosticKind>>;
  /** Address of the diagnostics' documentation. Default: none. */
  readonly docs?: string | undefined;
}

export function toSarif(
  diagnostics: readonly Diagnostic[],
  { version, kinds, docs }: SarifOptions,
): unknown {
  const codes = [...new Set(diagnostics.map(({ code }) => code))].toSorted();
  return {
    $schema: 'https://json.schemastore.org/sarif-2.1.0.json',
    version: '2.1.0',
    runs: [
      {
        tool: {
          driver: {
            name: 'runbook',
            version,
            rules: codes.map((id) => ({
              id,
              shortDescription: { text: kinds[id]?.meaning ?? id },
              help: { text: kinds[id]?.fix ?? id },
              ...(docs !== undefined && {
                helpUri: new URL(`reference/errors/${id}/`, docs.replace(/\/?$/, '/')).href,
              }),
            })),
          },
        },
        // Columns are those of JavaScript strings.
        columnKind: 'utf16CodeUnits',
        results: diagnostics.map((diagnostic) => resultOf(diagnostic, codes)),
      },
    ],
  };
}

function resultOf(
  { code, severity, message, hint, file, span }: Diagnostic,
  codes: readonly string[],
) {
  const { line, column, endLine, endColumn } = span;
  return {
    ruleId: code,
    ruleIndex: codes.indexOf(code),
    level: severity,
    message: { text: hint === undefined ? message : `${message}. ${hint}` },
    locations: [
      {
        physicalLocation: {
          artifactLocation: { uri: file.split('/').map(encodeURIComponent).join('/') },
          region: { startLine: line, startColumn: column, endLine, endColumn },
        },
      },
    ],
  };
}
