// Lists the blocks of a page that matter for a runbook, in reading order.
import type {
  Heading as MarkdownHeading,
  Table as MarkdownTable,
  Parents,
  PhrasingContent,
  Root,
  RootContent,
} from 'mdast';
import type { SourceSpan } from '../../model/source.ts';
import { type Fence, readFence } from './fence.ts';
import { loopComment } from './loop.ts';
import { textOf } from './markdown.ts';
import { spanInLine, toLines } from './source-text.ts';
import { type TabBlock, tabComment } from './tabs.ts';

export interface Heading {
  readonly kind: 'heading';
  readonly depth: number;
  readonly title: string;
  /** The heading text without `##`. */
  readonly span: SourceSpan;
}

export interface Table {
  readonly kind: 'table';
  /** The header first, without the line below it. */
  readonly rows: readonly TableRow[];
  readonly span: SourceSpan;
  /** The fence directly before it in the same container. */
  readonly above: Fence | undefined;
  /** The page's link definitions: by identifier, the address. */
  readonly definitions: ReadonlyMap<string, string>;
}

export interface TableRow {
  /** As they are written. */
  readonly cells: readonly string[];
  /** The same cells, parsed. */
  readonly contents: readonly (readonly PhrasingContent[])[];
  readonly span: SourceSpan;
}

export type PageBlock =
  | Heading
  /** `above` is the last fence before this one in the same container, if at most paragraphs are between them. */
  | {
      readonly kind: 'fence';
      readonly fence: Fence;
      readonly above?: Fence;
      readonly isBelowText: boolean;
    }
  | Table
  | TabBlock
  /** `<!-- each=… -->`. `headingLine`: that of the heading directly before it. */
  | {
      readonly kind: 'loop';
      readonly value: string;
      readonly span: SourceSpan;
      readonly headingLine: number | undefined;
    };

/** Headings inside lists and quotes do not start a section. */
export function listBlocks(root: Root, lines: readonly string[]): readonly PageBlock[] {
  const found: PageBlock[] = [];
  const definitions = new Map<string, string>();
  const visit = (parent: Parents): void => {
    let above: Fence | undefined;
    for (const [index, block] of parent.children.entries()) {
      const fence = block.type === 'code' ? readFence(block, lines) : undefined;
      const isBelowText = parent.children[index - 1]?.type === 'paragraph';
      if (fence !== undefined)
        found.push({ kind: 'fence', fence, ...(above && { above }), isBelowText });
      if (block.type === 'heading' && parent.type === 'root') found.push(readHeading(block, lines));
      else if (block.type === 'table')
        found.push({
          ...readTable(block, lines),
          above: isBelowText ? undefined : above,
          definitions,
        });
      else if (block.type === 'definition')
        definitions.set(block.identifier, definitions.get(block.identifier) ?? block.url);
      else if (block.type === 'html')
        found.push(...readComment(block, parent.children[index - 1], lines));
      else if ('children' in block && block.type !== 'paragraph' && block.type !== 'heading')
        visit(block);
      if (block.type !== 'paragraph') above = fence;
    }
  };
  visit(root);
  return found;
}

function readHeading(heading: MarkdownHeading, lines: readonly string[]): Heading {
  const first = heading.children[0]?.position?.start ?? heading.position?.start;
  const last = heading.children.at(-1)?.position?.end ?? first;
  const line = first?.line ?? 1;
  const column = first?.column ?? 1;
  const endColumn = last?.line === line ? last.column : (lines[line - 1]?.length ?? 0) + 1;
  return {
    kind: 'heading',
    depth: heading.depth,
    title: toLines(textOf(heading))
      .map((part) => part.trim())
      .join(' ')
      .trim(),
    span: spanInLine(line, column, Math.max(endColumn - column, 0)),
  };
}

function readComment(
  { position }: RootContent,
  before: RootContent | undefined,
  lines: readonly string[],
): readonly PageBlock[] {
  const line = position?.start.line ?? 1;
  const text = lines[line - 1] ?? '';
  const headingLine = before?.type === 'heading' ? before.position?.start.line : undefined;
  const span = spanInLine(line, 1, text.trimEnd().length);
  const tab = tabComment(text);
  if (tab !== undefined) return [{ kind: 'tab', ...tab, span, headingLine }];
  const value = loopComment(text);
  return value === undefined ? [] : [{ kind: 'loop', value, span, headingLine }];
}

function readTable(
  { children, position }: MarkdownTable,
  lines: readonly string[],
): Pick<Table, 'kind' | 'rows' | 'span'> {
  const rows = children.map((row): TableRow => {
    const { line = 1, column = 1 } = row.position?.start ?? {};
    const text = (lines[line - 1] ?? '').trimEnd();
    const contents = row.children.map((cell) => cell.children);
    const cells = contents.map((nodes) =>
      text
        .slice(
          (nodes[0]?.position?.start.column ?? 1) - 1,
          (nodes.at(-1)?.position?.end.column ?? 1) - 1,
        )
        .replaceAll('\\|', '|'),
    );
    return { cells, contents, span: spanInLine(line, column, text.length - column + 1) };
  });
  const { line = 1, column = 1 } = position?.start ?? {};
  const { endLine = line, endColumn = column } = rows.at(-1)?.span ?? {};
  return { kind: 'table', rows, span: { line, column, endLine, endColumn } };
}
