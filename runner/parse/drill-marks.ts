// The parts of a page that only a drill has: regions between `<!-- drill -->` and `<!-- /drill -->`, and the section Drill.
import type { Parents, Root, RootContent } from 'mdast';
import { editDistance } from '../model/closest-word.ts';
import { isDrill } from '../model/run-order.ts';
import type { SourceSpan } from '../model/source.ts';
import { listBlocks } from './blocks.ts';
import type { Report } from './diagnostics.ts';
import { parseMarkdown } from './markdown.ts';
import { spanInLine, toLines } from './source-text.ts';

/** Lines of a page, counted from 1. Both ends belong to it. */
export interface LineRange {
  readonly first: number;
  readonly last: number;
}

export function isWithin(ranges: readonly LineRange[], line: number): boolean {
  return ranges.some(({ first, last }) => first <= line && line <= last);
}

/** The page as an operator reads it. Lines are emptied, not removed, so that all others keep their numbers. */
export function withoutDrillText(markdown: string): string {
  if (!/drill/i.test(markdown)) return markdown;
  const text = markdown.replace(/^\uFEFF/, '');
  const lines = toLines(text);
  const root = parseMarkdown(text);
  const ranges = [...readDrillRegions(root, lines, () => {}), ...drillSections(root, lines)];
  // The targets of links usually stand at the end of a page, whatever its last section is.
  const definitions = root.children.filter(({ type }) => type === 'definition').map(rangeOf);
  const isKept = (line: number): boolean => !isWithin(ranges, line) || isWithin(definitions, line);
  return markdown
    .split(/(\r\n|\r|\n)/)
    .map((part, index) => (index % 2 === 1 || isKept(index / 2 + 1) ? part : ''))
    .join('');
}

/** The marked regions, with their marks. One that is not closed lasts to the end of the page. */
export function readDrillRegions(
  root: Root,
  lines: readonly string[],
  report: Report,
): readonly LineRange[] {
  const regions: LineRange[] = [];
  let open: Mark | undefined;
  for (const mark of listMarks(root, lines, report)) {
    const problem = misplacement(mark, open);
    if (problem !== undefined) report('parse/drill-mark', mark.span, ...problem);
    if (!mark.isClosing) open ??= mark;
    else if (open !== undefined) {
      regions.push({ first: open.span.line, last: mark.span.line });
      open = undefined;
    }
  }
  if (open === undefined) return regions;
  report(
    'parse/drill-mark',
    open.span,
    `Unexpected end of the page, expected \`${closing}\``,
    'put it below the last step or sentence that only a drill has',
  );
  return [...regions, { first: open.span.line, last: lines.length }];
}

const opening = '<!-- drill -->';
const closing = '<!-- /drill -->';

interface Mark {
  readonly isClosing: boolean;
  readonly span: SourceSpan;
  /** The page, list item or quote. */
  readonly parent: Parents;
}

function misplacement(mark: Mark, open: Mark | undefined): [string, string] | undefined {
  if (open === undefined) {
    if (!mark.isClosing) return undefined;
    return [
      `Unexpected \`${closing}\`, expected \`${opening}\` above it`,
      'put that above the first step or sentence that only a drill has',
    ];
  }
  const where = `the region starts on line ${open.span.line}`;
  if (!mark.isClosing) return [`Unexpected second \`${opening}\`, expected \`${closing}\``, where];
  if (mark.parent === open.parent) return undefined;
  return [`Unexpected \`${closing}\`, expected it at the level of its \`${opening}\``, where];
}

function listMarks(parent: Parents, lines: readonly string[], report: Report): Mark[] {
  return parent.children.flatMap((block): Mark[] => {
    if (block.type === 'list' || block.type === 'listItem' || block.type === 'blockquote')
      return listMarks(block, lines, report);
    if (block.type === 'yaml' || (block.type === 'code' && block.data !== undefined)) return [];
    const { first, last } = rangeOf(block);
    const column = block.position?.start.column ?? 1;
    const text = (lines[first - 1] ?? '').slice(column - 1);
    const mark = block.type === 'html' ? /^([ \t]*)(<!--\s*(\/?)drill\s*-->)\s*$/.exec(text) : null;
    if (mark === null) {
      for (let line = first; line <= last; line++) reportLookalike(lines, line, report);
      return [];
    }
    const span = spanInLine(first, column + (mark[1]?.length ?? 0), mark[2]?.length ?? 0);
    return [{ isClosing: mark[3] === '/', span, parent }];
  });
}

/** A mark that does not count would hand the commands of a drill to operators. */
function reportLookalike(lines: readonly string[], line: number, report: Report): void {
  const text = lines[line - 1] ?? '';
  if (!text.includes('<!')) return;
  const outsideCode = text.replaceAll(/`+[^`]*`+/g, (code) => ' '.repeat(code.length));
  for (const comment of outsideCode.matchAll(/<![-\u2013\u2014]([^<>]{1,40})(?:>|$)/g)) {
    const letters = (comment[1] ?? '').toLowerCase().replaceAll(/[^a-z]/g, '');
    const word = letters.replace(/^(?:begin|start|end(?:of)?)|(?:only|begin|start|end)$/g, '');
    if (editDistance(word, 'drill') > 1) continue;
    const meant = /[/\\]|end/i.test(comment[0]) ? closing : opening;
    report(
      'parse/drill-mark',
      spanInLine(line, comment.index + 1, comment[0].length),
      `Unexpected comment, expected \`${meant}\` on a line of its own`,
      'write it exactly so, with an empty line above it, indented as far as the text around it',
    );
  }
}

function drillSections(root: Root, lines: readonly string[]): readonly LineRange[] {
  const headings = listBlocks(root, lines).flatMap((block) =>
    block.kind === 'heading' && block.depth === 2 ? [block] : [],
  );
  return headings.flatMap((heading, index) => {
    const next = headings[index + 1]?.span.line ?? lines.length + 1;
    return isDrill(heading) ? [{ first: heading.span.line, last: next - 1 }] : [];
  });
}

function rangeOf({ position }: RootContent): LineRange {
  return { first: position?.start.line ?? 1, last: position?.end.line ?? 0 };
}
