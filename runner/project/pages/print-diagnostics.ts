// Prints diagnostics with their code frames, and a summary.

import type { Diagnostic, DiagnosticKind } from '../../model/diagnostic.ts';
import { checkCodes } from '../../page/check/codes.ts';
import { parseCodes } from '../../page/parse/codes.ts';
import { planCodes } from '../../plan/codes.ts';
import { formatDiagnostic } from '../../results/report/code-frame.ts';
import { count } from '../../results/report/format-time.ts';
import { createColors } from '../../system/colors.ts';
import { type Io, type Output, wantsColor } from '../../system/io.ts';

export function countSeverities(diagnostics: readonly Diagnostic[]): {
  readonly errors: number;
  readonly warnings: number;
} {
  const errors = diagnostics.filter(({ severity }) => severity === 'error').length;
  return { errors, warnings: diagnostics.length - errors };
}

/** For commands that cannot continue: leaves out the warnings. */
export function onlyErrors(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  return diagnostics.filter(({ severity }) => severity === 'error');
}

/** By code. */
export const diagnosticKinds: Readonly<Record<string, DiagnosticKind>> = {
  ...parseCodes,
  ...checkCodes,
  ...planCodes,
};

/** For commands that run pages: what looks as if it ran, or was compared, and is not. */
export function onlyOverlooked(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  return diagnostics.filter(({ code }) => diagnosticKinds[code]?.isOverlooked === true);
}

export interface PrintOptions {
  readonly output: Output;
  readonly env: Io['env'];
  /** Base URL of the diagnostics' documentation, from the config. The link is printed once per code. */
  readonly docs?: string | undefined;
}

/** Prints nothing if there are no diagnostics. */
export async function printDiagnostics(
  diagnostics: readonly Diagnostic[],
  sources: ReadonlyMap<string, string>,
  { output, env, docs }: PrintOptions,
): Promise<void> {
  const color = wantsColor(output, env);
  const known = new Set<string>();
  for (const diagnostic of diagnostics) {
    const source = sources.get(diagnostic.file) ?? '';
    // One link per code, even if it occurs several times.
    const address = known.has(diagnostic.code) ? undefined : docs;
    known.add(diagnostic.code);
    await output.write(`${formatDiagnostic(diagnostic, source, { color, docs: address })}\n\n`);
  }
}

/** `2 errors, 1 warning in 3 files`. */
export function summarize(
  diagnostics: readonly Diagnostic[],
  files: number,
  color: boolean,
): string {
  const { red, yellow, green } = createColors(color);
  const { errors, warnings } = countSeverities(diagnostics);
  const found = [
    errors > 0 ? red(count(errors, 'error')) : '',
    warnings > 0 ? yellow(count(warnings, 'warning')) : '',
  ].filter((text) => text !== '');
  return `${found.length === 0 ? green('no diagnostics') : found.join(', ')} in ${count(files, 'file')}`;
}
