// The text of a page with the position of every line, so that edits only affect the sample.
import type { SourceSpan } from '../../../model/source.ts';

/** Replaces the characters from `from` up to `to`. */
export interface Edit {
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

export interface PageLine {
  /** Without its line end. */
  readonly text: string;
  readonly from: number;
  /** Empty for the last line of a page without a final line end. */
  readonly end: '\n' | '\r\n' | '\r' | '';
}

export interface PageText {
  readonly text: string;
  /** `lines[0]` is line 1. */
  readonly lines: readonly PageLine[];
}

/** `text` must not start with a byte order mark. */
export function readPageText(text: string): PageText {
  const lines: PageLine[] = [];
  let from = 0;
  for (const match of text.matchAll(/\r\n|\r|\n/g)) {
    lines.push({ text: text.slice(from, match.index), from, end: match[0] as PageLine['end'] });
    from = match.index + match[0].length;
  }
  lines.push({ text: text.slice(from), from, end: '' });
  return { text, lines };
}

/** Edits must not overlap. Several edits at one position are applied in order. */
export function applyEdits(text: string, edits: readonly Edit[]): string {
  let written = '';
  let at = 0;
  for (const edit of edits.toSorted((a, b) => a.from - b.from || a.to - b.to)) {
    written += text.slice(at, edit.from) + edit.text;
    at = edit.to;
  }
  return written + text.slice(at);
}

/** The lines between two fences as they are on the page. */
export interface Block {
  readonly page: PageText;
  /** Line number of the opening fence. */
  readonly line: number;
  /** The lines without the prefix of the surrounding container. */
  readonly content: readonly string[];
  /** Prefix of a new line in the same block. */
  readonly prefix: string;
  /** Line end for new lines. */
  readonly end: string;
}

/** `span` and `source` belong to a sample in its own code block. */
export function findBlock(page: PageText, span: SourceSpan, source: string): Block {
  const count = span.endLine - span.line - 1;
  const content = source === '' && count === 0 ? [] : source.split('\n');
  const opening = page.lines[span.line - 1];
  return {
    page,
    line: span.line,
    content,
    prefix: continuation(opening?.text.slice(0, span.column - 1) ?? ''),
    end: endOf(opening),
  };
}

/** The output of a command in a transcript. `command`: position of the command. */
export function findTranscriptBlock(
  page: PageText,
  command: SourceSpan,
  { span, source }: { readonly span: SourceSpan; readonly source: string },
): Block {
  const first = page.lines[command.line - 1];
  return {
    page,
    // Without output, the span is the last line of the command.
    line: source === '' ? span.line : span.line - 1,
    content: source === '' ? [] : source.split('\n'),
    prefix: first?.text.slice(0, command.column - 1) ?? '',
    end: endOf(first),
  };
}

function endOf(line: PageLine | undefined): string {
  return line === undefined || line.end === '' ? '\n' : line.end;
}

/** List markers are only on the first line of an item, quote markers on every line. */
export function continuation(before: string): string {
  return before.replaceAll(/[^\s>]/g, ' ');
}

/** Position of content line `index` on the page, computed from the end of the line. */
export function placeOfLine(
  block: Block,
  index: number,
): { readonly from: number; readonly to: number; readonly isWhole: boolean } {
  const line = block.page.lines[block.line + index];
  const content = block.content[index] ?? '';
  const from = line?.from ?? block.page.text.length;
  const to = from + (line?.text.length ?? 0);
  // Empty lines may lack the prefix, so they are replaced completely.
  const isWhole = content.trim() === '' || !(line?.text.endsWith(content) ?? false);
  return { from: isWhole ? from : to - content.length, to, isWhole };
}

/** A new line with the prefix of its container. */
export function withPrefix(block: Block, text: string): string {
  return text === '' ? block.prefix.trimEnd() : block.prefix + text;
}

/**
 * Edits that make both fences longer than any fence-like line of the new content; none if they are long enough.
 * `lines`: the complete new content.
 */
export function growFences(
  block: Block,
  span: SourceSpan,
  lines: readonly string[],
): readonly Edit[] {
  const opening = block.page.lines[span.line - 1];
  const fence = /^(?:`{3,}|~{3,})/.exec(opening?.text.slice(span.column - 1) ?? '')?.[0];
  if (fence === undefined || opening === undefined) return [];
  const longest = longestRun(lines, fence.charAt(0));
  if (longest < fence.length) return [];
  const longer = fence.charAt(0).repeat(longest + 1);
  const from = opening.from + span.column - 1;
  const edits: Edit[] = [{ from, to: from + fence.length, text: longer }];
  const closing = block.page.lines[span.endLine - 1];
  const mark = /(?:`{3,}|~{3,})(?=[ \t]*$)/.exec(closing?.text ?? '');
  if (closing !== undefined && mark !== null) {
    const start = closing.from + mark.index;
    edits.push({ from: start, to: start + mark[0].length, text: longer });
  }
  return edits;
}

/** Longest sequence of `character` at the beginning of a line, at least 2, because fences have 3 or more. */
export function longestRun(lines: readonly string[], character: string): number {
  const runs = lines.map((line) => {
    const start = line.trimStart();
    let length = 0;
    while (start.charAt(length) === character) length += 1;
    return length;
  });
  return runs.reduce((longest, run) => Math.max(longest, run), 2);
}
