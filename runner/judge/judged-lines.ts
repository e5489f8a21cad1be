// Finds the lines of some output by which a step was judged, so that a page can mark them.
import type { TextLine } from '../model/expectation.ts';
import type { Step } from '../model/runbook.ts';
import { matchLine } from './matchers/match-line.ts';
import { pairRows } from './matchers/pair-rows.ts';
import type { Variables } from './matchers/placeholder.ts';
import { findRowInLine } from './matchers/row-line.ts';

/** Returns the numbers, from 0, of the first line that fits each line of the sample in turn, and of the one that chose the row. */
export function findJudgedLines(
  { expectations, decision }: Step,
  lines: readonly string[],
  values: Variables,
  row = -1,
): ReadonlySet<number> {
  const found = new Set<number>();
  const trimmed = lines.map((line) => line.trimEnd());
  for (const expectation of expectations) {
    if (expectation.kind !== 'text') continue;
    const find = expectation.isUnordered ? findInAnyOrder : findInOrder;
    for (const at of find(expectation.lines, trimmed, values)) found.add(at);
  }
  const when = decision?.rows[row]?.when;
  const fits = (line: string): boolean =>
    when?.kind === 'lines' &&
    when.lines.some((wanted) => findRowInLine(wanted, line, values).kind === 'found');
  return found.add(lines.findIndex(fits));
}

function* findInOrder(
  sample: readonly TextLine[],
  lines: readonly string[],
  values: Variables,
): Iterable<number> {
  let from = 0;
  for (const wanted of sample) {
    if (wanted.kind !== 'pieces' || wanted.source.trim() === '') continue;
    const at = lines.findIndex(
      (line, index) => index >= from && matchLine(wanted, line, values).kind === 'match',
    );
    yield at;
    from = Math.max(from, at + 1);
  }
}

function findInAnyOrder(
  sample: readonly TextLine[],
  lines: readonly string[],
  values: Variables,
): Iterable<number> {
  return [...pairRows(sample, lines, values).partners.values()].filter((at) => lines[at] !== '');
}

/** Returns whether a line of a sample has words of the page, and not only placeholders. */
export function hasWording(line: TextLine): boolean {
  return (
    line.kind === 'pieces' &&
    line.pieces.some((piece) => typeof piece === 'string' && piece.trim() !== '')
  );
}
