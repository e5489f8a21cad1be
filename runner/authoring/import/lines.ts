// The lines of a page while it is being converted, each with its place in the original file.
import type { Nodes, Root } from 'mdast';
import { visit } from 'unist-util-visit';
import { parseMarkdown } from '../../page/parse/markdown.ts';

export interface Line {
  readonly text: string;
  /** The line of the original file that it comes from. */
  readonly origin: number;
  /** It is in a tab other than the first, so a reader follows it instead of what stands above. */
  readonly isAlternative?: boolean;
  /** The construct of a site generator that it is in, if that was not converted. */
  readonly enclosure?: string;
}

export function splitSource(source: string): readonly Line[] {
  return source.split('\n').map((text, index) => ({ text, origin: index + 1 }));
}

export function joinLines(lines: readonly Line[]): string {
  return lines.map(({ text }) => text).join('\n');
}

/** Returns the lines that take the place of one. */
export function replaceLine(line: Line, texts: readonly string[]): readonly Line[] {
  return texts.map((text) => ({ ...line, text }));
}

/** Most stages of an import leave a page as it is, so the next one needs the same tree. */
let lastParsed: { readonly text: string; readonly tree: Root } | undefined;

/** `body` has no front matter. The line numbers of the tree are its indexes plus 1. The tree must not be changed. */
export function parseBody(body: readonly Line[]): Root {
  // A rule in the first line must not be read as the start of front matter.
  const text = joinLines(body).replace(/^---$/m, (rule, at) => (at === 0 ? '***' : rule));
  if (lastParsed?.text !== text) lastParsed = { text, tree: parseMarkdown(text) };
  return lastParsed.tree;
}

/** Returns indexes of lines, of which `end` is the first after the node. */
export function rangeOf({ position }: Nodes): { readonly start: number; readonly end: number } {
  return { start: (position?.start.line ?? 1) - 1, end: position?.end.line ?? 0 };
}

/** Returns the indexes of the lines that belong to fenced blocks. */
export function findFencedLines(body: readonly Line[]): ReadonlySet<number> {
  const fenced = new Set<number>();
  visit(parseBody(body), 'code', ({ data, position }) => {
    if (data?.fences === undefined || position === undefined) return;
    for (let line = position.start.line; line <= position.end.line; line++) fenced.add(line - 1);
  });
  return fenced;
}

export function indentOf(text: string): string {
  return /^[ \t]*/.exec(text)?.[0] ?? '';
}

/** Takes up to four spaces or one tab from the start of a line. */
export function outdent(line: Line): Line {
  return { ...line, text: line.text.replace(/^(?: {0,3}\t| {1,4})/, '') };
}
