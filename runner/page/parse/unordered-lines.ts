// Parses an `unordered` block: a sample whose rows may come in any order.
import type { Placeholder, TextLine } from '../../model/expectation.ts';
import { operandsOf } from '../../model/placeholders.ts';
import type { Fence } from './fence.ts';
import type { ReadContext } from './read-context.ts';
import { spanInLine } from './source-text.ts';
import { readTextPattern } from './text-pattern.ts';

/** No row comes before another, so none can use what another captures. */
export function readUnorderedLines(
  fence: Fence,
  { report, noteCapture }: ReadContext,
): readonly TextLine[] {
  const captured = new Set<string>();
  const lines = readTextPattern(fence, report, (capture) => {
    captured.add(capture.name);
    noteCapture(capture);
  });
  for (const line of lines) {
    if (line.kind !== 'pieces') continue;
    const used = line.pieces.flatMap(listVariables).find((name) => captured.has(name));
    if (used === undefined) continue;
    const column =
      (fence.columns[line.line - fence.line - 1] ?? 1) + line.source.indexOf(`$${used}`);
    report(
      'parse/placeholder-place',
      spanInLine(line.line, column, used.length + 1),
      `Unexpected \`$${used}\` in the \`unordered\` block that captures it, expected it in a later step`,
      'or sort the output, and remove `unordered`',
    );
  }
  return lines;
}

function listVariables(piece: string | Placeholder): readonly string[] {
  if (typeof piece === 'string') return [];
  return operandsOf(piece).flatMap((each) => (each.kind === 'variable' ? each.name : []));
}
