// The difference between expected and actual lines, in reading order.
import { diffArrays } from 'diff';
import { escapeControls } from '../../model/escape-controls.ts';
import type { DiffLine } from '../../model/verdict.ts';
import { differInvisibly, tellApart } from '../printable.ts';
import type { PiecesLine } from './line-shape.ts';
import { matchLine } from './match-line.ts';
import type { Variables } from './placeholder.ts';

/** Maximum number of compared lines per side, and of characters per line. Longer differences are not useful. */
const comparedLinesMax = 200;
const shownCharactersMax = 400;

/** A matching expected line counts as unchanged. `mayGoOn`: additional output at the end is not a difference. */
export function diffLines(
  expected: readonly PiecesLine[],
  actual: readonly string[],
  variables: Variables,
  mayGoOn: boolean,
): readonly DiffLine[] {
  const left = expected.slice(0, comparedLinesMax);
  const right = actual.slice(0, comparedLinesMax);
  const changes = diffArrays<PiecesLine | string>([...left], [...right], {
    comparator: (a, b) => isSame(a, b, variables),
  });
  const lines: DiffLine[] = tellLinesApart(
    changes.flatMap(({ value, added, removed }) =>
      value.map((item): DiffLine => {
        const kind = added ? 'unexpected' : removed ? 'missing' : 'same';
        return { kind, text: shown(typeof item === 'string' ? item : item.source) };
      }),
    ),
  );
  if (mayGoOn)
    while (lines.at(-1)?.kind === 'unexpected' && lines.length > left.length + 20) lines.pop();
  const notShown = actual.length - right.length;
  return notShown > 0 ? [...lines, { kind: 'note', text: `${notShown} more lines` }] : lines;
}

/** A missing line and an unexpected one that look alike. */
function tellLinesApart(lines: readonly DiffLine[]): DiffLine[] {
  const shownLines = [...lines];
  for (const [index, line] of lines.entries()) {
    if (line.kind !== 'missing') continue;
    const at = lines.findIndex(
      ({ kind, text }) => kind === 'unexpected' && differInvisibly(line.text, text),
    );
    const other = lines[at];
    if (other === undefined) continue;
    const [expected, actual] = tellApart(line.text, other.text);
    shownLines[index] = { ...line, text: expected };
    shownLines[at] = { ...other, text: actual };
  }
  return shownLines;
}

function isSame(a: PiecesLine | string, b: PiecesLine | string, variables: Variables): boolean {
  if (typeof a === 'string') return typeof b === 'string' ? a === b : isSame(b, a, variables);
  return typeof b === 'string' && matchLine(a, b, variables).kind === 'match';
}

function shown(text: string): string {
  const line = escapeControls(text);
  return line.length > shownCharactersMax ? `${line.slice(0, shownCharactersMax)}…` : line;
}
