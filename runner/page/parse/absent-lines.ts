// Parses an `absent` block: lines that must not occur in the output.
import type { TextLine } from '../../model/expectation.ts';
import type { Report } from './diagnostics.ts';
import { type Fence, fenceLine } from './fence.ts';
import { spanInLine } from './source-text.ts';
import { readTextPattern } from './text-pattern.ts';

type PiecesLine = Extract<TextLine, { kind: 'pieces' }>;

/** Empty lines are ignored. */
export function readAbsentLines(fence: Fence, report: Report): readonly PiecesLine[] {
  const read = readTextPattern(fence, report, ({ name, span }) =>
    report(
      'parse/placeholder-place',
      span,
      `Unexpected capture of \`${name}\` from lines that must not appear, expected a placeholder without a name`,
    ),
  );
  const lines = read.filter((line): line is PiecesLine => {
    if (line.kind === 'pieces') return line.source.trim() !== '';
    const index = line.line - fence.line - 1;
    const text = fence.content[index] ?? '';
    const column = (fence.columns[index] ?? 1) + text.indexOf('...');
    report(
      'parse/placeholder-place',
      spanInLine(line.line, column, '...'.length),
      'Unexpected `...` among lines that must not appear, expected text',
      'each line is searched for separately, anywhere in the output',
    );
    return false;
  });
  if (read.every((line) => line.kind === 'pieces') && lines.length === 0) {
    report(
      'parse/empty-expectation',
      fenceLine(fence),
      'Unexpected `absent` block without a line, expected text that must not appear',
      'to expect no output at all, use an empty `text expect`',
    );
  }
  return lines;
}
