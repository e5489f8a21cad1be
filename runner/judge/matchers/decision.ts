// Finds the first row of a decision that the output matches.
import type { Decision, DecisionRow } from '../../model/decision.ts';
import type { Observation } from '../../model/observation.ts';
import { decode } from '../printable.ts';
import type { MatchResult } from './match-result.ts';
import type { Variables } from './placeholder.ts';
import { findRowInLine } from './row-line.ts';
import { collapseBlanks, renderLines } from './shown-lines.ts';
import { replaceSeparators } from './written-numbers.ts';

/** The part of a decision that says which row fits. */
export interface Conditions extends Pick<Decision, 'span'> {
  readonly rows: readonly (Pick<DecisionRow, 'when'> &
    Partial<Pick<DecisionRow, 'action' | 'via'>>)[];
}

/** Looks at both streams, as the reader of a terminal does. `row` is the index of the one that matches. */
export function matchDecision(
  { rows, span }: Conditions,
  { stdout, stderr }: Pick<Observation, 'stdout' | 'stderr'>,
  variables: Variables,
): MatchResult & { readonly row?: number } {
  const lines = [stdout, stderr]
    .flatMap((bytes) => renderLines(decode(bytes)))
    .flatMap(listSpellings);
  const refuse = (why: string): MatchResult => {
    const message = `The page has no answer to this: ${why}`;
    return { mismatches: [{ expectation: 'decision', span, message, diff: [] }] };
  };
  // The rows of a shared table are tried at the place of the row that stands for them.
  const ordered = rows
    .map((row, index) => ({ row, index, place: row.via ?? index }))
    .sort((a, b) => a.place - b.place);
  for (const { row, index } of ordered) {
    const result = matchRow(row, lines, variables);
    if (result === undefined) continue;
    const passed =
      row.when.kind === 'anything' && row.action !== 'stop' ? rows.slice(0, index) : [];
    const meant = findMeantRow(passed, lines, variables);
    if (meant >= 0)
      return refuse(
        `whether row ${meant + 1} of its table matches depends on how the separators in a number are read`,
      );
    return result.captured ? { ...result, row: index } : result;
  }
  return refuse('no row of its table matches the output');
}

/** A no-break space looks like a space, and the row may have either. Between digits it groups them. */
function listSpellings(line: string): readonly string[] {
  const plain = line.replaceAll(/(?<!\d)[^\S ]|[^\S ](?!\d)/g, ' ');
  return [...new Set([plain, line].map(collapseBlanks))];
}

/** `1,500` is no `<integer above 10>`, but no reader would take it for "anything else". -1: there is no such row. */
function findMeantRow(
  rows: Conditions['rows'],
  lines: readonly string[],
  variables: Variables,
): number {
  if (rows.length === 0) return -1;
  const unclear = lines.filter((line) => replaceSeparators(line, '') !== line);
  return rows.findIndex(({ when, action }) => {
    if (when.kind !== 'lines') return false;
    // A Stop at `443` may also mean the list `80,443`.
    const isText = when.lines.every(({ pieces }) =>
      pieces.every((piece) => typeof piece === 'string'),
    );
    const readings = isText && action === 'stop' ? ['', ' '] : [''];
    const read = unclear.flatMap((line) => [
      ...readings.map((by) => replaceSeparators(line, by)),
      line.replaceAll(/(?<=\d),(?=\d\d?(?!\d))/g, '.'),
    ]);
    return matchRow({ when }, read, variables) !== undefined;
  });
}

function matchRow(
  { when }: Pick<DecisionRow, 'when'>,
  lines: readonly string[],
  variables: Variables,
): MatchResult | undefined {
  if (when.kind === 'no-answer' || when.kind === 'same' || when.kind === 'shared') return undefined;
  if (when.kind !== 'lines')
    return when.kind === 'anything' || lines.length === 0 ? { captured: [] } : undefined;
  for (const line of lines) {
    for (const wanted of when.lines) {
      const found = findRowInLine(wanted, line, variables);
      if (found.kind === 'unknown') return { unjudged: found.reason };
      if (found.kind === 'found') return { captured: found.captured };
    }
  }
  return undefined;
}
