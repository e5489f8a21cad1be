// A fenced code block with the positions of all its words, also inside lists and quotes.
import type { Code } from 'mdast';
import type { SourceSpan } from '../../model/source.ts';
import { plainInfo } from './site-words.ts';
import { spanInLine, toLines } from './source-text.ts';

export interface Fence {
  /** The first word after the fence, as written. Empty if there is none. */
  readonly language: string;
  readonly languageSpan: SourceSpan;
  /** The text after the language, and its column. */
  readonly info: string;
  readonly infoColumn: number;
  /** Line of the opening fence. */
  readonly line: number;
  /** From the opening to the closing fence line. */
  readonly span: SourceSpan;
  /** The lines without the indentation of the container. Empty if there are none. */
  readonly content: readonly string[];
  /** Column in the file where each content line starts; `index` from 0. */
  readonly columns: readonly number[];
  readonly closed: boolean;
}

/** Undefined for indented code. */
export function readFence(code: Code, lines: readonly string[]): Fence | undefined {
  const [opening, closing] = code.data?.fences ?? [];
  if (opening === undefined || code.position === undefined) return undefined;
  const { line } = opening;
  const source = lines[line - 1] ?? '';
  const after = plainInfo(source.slice(opening.endColumn - 1));
  const language = /^[ \t]*(\S*)/.exec(after)?.[1] ?? '';
  const languageColumn = opening.endColumn + after.length - after.trimStart().length;
  const infoColumn = languageColumn + language.length;
  const content = contentLines(code, line, closing?.line);
  return {
    language,
    languageSpan: spanInLine(line, languageColumn, language.length),
    info: after.slice(infoColumn - opening.endColumn),
    infoColumn,
    line,
    span: {
      line,
      column: opening.column,
      endLine: code.position.end.line,
      endColumn: code.position.end.column,
    },
    content,
    columns: content.map((text, index) => contentColumn(lines[line + index] ?? '', text)),
    closed: closing !== undefined,
  };
}

/** The opening fence line with its words. */
export function fenceLine(fence: Fence): SourceSpan {
  const end = fence.infoColumn + fence.info.trimEnd().length;
  return spanInLine(fence.line, fence.span.column, end - fence.span.column);
}

function contentLines(code: Code, opening: number, closing: number | undefined): string[] {
  // A fence with one empty line and one without lines have the same value. The closing fence tells them apart.
  if (code.value === '' && (closing ?? opening + 1) === opening + 1) return [];
  return toLines(code.value);
}

/** Computed from the end of the line, because a tab can be partly indentation and partly content. */
function contentColumn(line: string, content: string): number {
  const rest = line.endsWith(content) ? content : content.trimStart();
  return Math.max(line.length - rest.length, 0) + 1;
}
