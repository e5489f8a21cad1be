// Finds the first row of a decision that the output matches.
import type { Decision, DecisionRow } from '../../model/decision.ts';
import type { Observation } from '../../model/observation.ts';
import { findInLine } from './find-in-line.ts';
import type { MatchResult } from './match-result.ts';
import { outputLines } from './output-lines.ts';
import type { Variables } from './placeholder.ts';

/** The part of a decision that says which row fits. */
export interface Conditions extends Pick<Decision, 'span'> {
  readonly rows: readonly (Pick<DecisionRow, 'when'> & Partial<Pick<DecisionRow, 'action'>>)[];
}

/** Looks at both streams, as the reader of a terminal does. `row` is the index of the one that matches. */
export function matchDecision(
  { rows, span }: Conditions,
  { stdout, stderr }: Pick<Observation, 'stdout' | 'stderr'>,
  variables: Variables,
): MatchResult & { readonly row?: number } {
  const lines = [...outputLines(stdout), ...outputLines(stderr)].map((line) =>
    // A table cell cannot show how far apart the columns of the output are.
    line.replaceAll(/[ \t]+/g, ' '),
  );
  for (const [index, row] of rows.entries()) {
    const result = matchRow(row, lines, variables);
    if (result !== undefined) return result.captured ? { ...result, row: index } : result;
  }
  const message = 'The page has no answer to this: no row of its table matches the output';
  return { mismatches: [{ expectation: 'decision', span, message, diff: [] }] };
}

function matchRow(
  { when }: Pick<DecisionRow, 'when'>,
  lines: readonly string[],
  variables: Variables,
): MatchResult | undefined {
  if (when.kind === 'no-answer') return undefined;
  if (when.kind !== 'lines')
    return when.kind === 'anything' || lines.length === 0 ? { captured: [] } : undefined;
  for (const line of lines) {
    for (const wanted of when.lines) {
      const found = findInLine(wanted, line, variables, { wholeWords: true });
      if (found.kind === 'unknown') return { unjudged: found.reason };
      if (found.kind === 'found') return { captured: found.captured };
    }
  }
  return undefined;
}
