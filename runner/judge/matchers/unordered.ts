// Matches the output against a sample whose rows may come in any order.
import { escapeControls } from '../../model/escape-controls.ts';
import type { Expectation } from '../../model/expectation.ts';
import type { DiffLine } from '../../model/verdict.ts';
import { quoteValue } from '../printable.ts';
import { diffLines } from './diff-lines.ts';
import type { PiecesLine } from './line-shape.ts';
import { matchLine } from './match-line.ts';
import type { MatchResult } from './match-result.ts';
import { outputLines } from './output-lines.ts';
import { pairRows } from './pair-rows.ts';
import type { Variables } from './placeholder.ts';

export function matchUnordered(
  expectation: Extract<Expectation, { kind: 'text' }>,
  output: Uint8Array,
  variables: Variables,
): MatchResult {
  const actual = outputLines(output);
  const { partners, surplus } = pairRows(expectation.lines, actual, variables);
  const rows = expectation.lines.filter((line) => line.kind === 'pieces');
  const missing = rows.filter((line) => !partners.has(line));
  const unexpected = surplus.map((index) => actual[index] ?? '');
  if (missing.length === 0 && unexpected.length === 0) {
    const captured = rows.flatMap((line) => {
      const match = matchLine(line, actual[partners.get(line) ?? -1] ?? '', variables);
      return match.kind === 'match' ? match.captured : [];
    });
    return { captured };
  }
  const [first] = missing;
  const paired = new Set(partners.values());
  const unpaired = actual.filter((_, index) => !paired.has(index));
  const message = first
    ? explainMissing(first, unpaired, variables)
    : `Unexpected line ${quoteValue(unexpected[0] ?? '')}, expected only the rows of the sample`;
  const span = first
    ? { line: first.line, column: 1, endLine: first.line, endColumn: first.source.length + 1 }
    : expectation.span;
  const diff: readonly DiffLine[] = [
    { kind: 'note', text: `${partners.size} of ${rows.length} lines match, in any order` },
    ...diffLines(missing, first ? unpaired : unexpected, variables, unexpected.length === 0),
  ];
  return { mismatches: [{ expectation: 'text', span, message, diff }] };
}

/** A line in which only a value is wrong says more than that none was found. */
function explainMissing(
  line: PiecesLine,
  unpaired: readonly string[],
  variables: Variables,
): string {
  for (const text of unpaired) {
    const match = matchLine(line, text, variables);
    if (match.kind === 'mismatch' && match.reason !== undefined) return match.reason;
  }
  return `The output lacks a line \`${escapeControls(line.source.trim())}\``;
}
