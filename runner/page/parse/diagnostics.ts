// Collects all diagnostics of a page, so that they are reported together.
import type { Diagnostic } from '../../model/diagnostic.ts';
import type { SourceSpan } from '../../model/source.ts';
import { type ParseCode, parseCodes } from './codes.ts';

export type Report = (code: ParseCode, span: SourceSpan, message: string, hint?: string) => void;

/** `report` adds to `diagnostics`; `inOrder` returns them in page order. */
export function collectDiagnostics(file: string): {
  readonly report: Report;
  readonly inOrder: () => readonly Diagnostic[];
} {
  const diagnostics: Diagnostic[] = [];
  return {
    report: (code, span, message, hint) => {
      const { severity } = parseCodes[code];
      diagnostics.push({ code, severity, message, file, span, ...(hint && { hint }) });
    },
    inOrder: () =>
      diagnostics.toSorted((a, b) => a.span.line - b.span.line || a.span.column - b.span.column),
  };
}
