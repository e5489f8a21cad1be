// To cram, the lines between commands are comments. As Markdown, they must not add, hide or move a step.
import type { ImportNote } from './page.ts';

/** Headings that decide when the steps below them run. */
const role = /^[\W\d_]*(?:set[ -]?up|tear[ -]?down|clean[ -]?up|drill|roll[ -]?back)/i;

/** A fence, HTML or an MDX comment, also in a list or a quote. */
const blockStart = /^((?:[\s>]|[-+*]\s|\d+[.)]\s)*)(?=```|~~~|<[!?/a-z]|\{\/\*)/i;

/** `first`: the number of the first line in its file. */
export function convertCramProse(
  lines: readonly string[],
  first: number,
  notes: ImportNote[],
): readonly string[] {
  const prose: string[] = [];
  for (let index = 0; index < lines.length; index++) {
    const line = (lines[index] ?? '').trimEnd();
    const end = findClosingFence(lines, index);
    if (end !== undefined) {
      notes.push({
        line: first + index,
        message: 'cram does not run this block, so it is not a step',
      });
      prose.push(line.replace(/^(`+|~+).*/, '$1text'), ...lines.slice(index + 1, end + 1));
      index = end;
    } else if (line !== '' || prose.at(-1) !== '')
      prose.push(escapeLine(line, lines[index - 1] ?? ''));
  }
  return prose;
}

function findClosingFence(lines: readonly string[], start: number): number | undefined {
  const fence = /^(?:`{3,}(?=[^`]*$)|~{3,})/.exec(lines[start] ?? '')?.[0];
  if (fence === undefined) return undefined;
  const closing = new RegExp(`^ {0,3}${fence}+[ \\t]*$`);
  for (let index = start + 1; index < lines.length; index++)
    if (closing.test(lines[index] ?? '')) return index;
  return undefined;
}

function escapeLine(line: string, above: string): string {
  const title = /^\s*#+\s(.*)/.exec(line)?.[1] ?? (/^\s*[-=]+$/.test(line) ? above : '');
  if (role.test(title)) return line.replace(/\S/, '\\$&');
  const isRow = /^\s*\||^[\s|:-]+$/.test(line);
  return isRow ? line.replaceAll('|', '\\|') : line.replace(blockStart, '$1\\');
}
