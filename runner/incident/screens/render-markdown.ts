// Renders Markdown for a terminal: wrapped and indented, with tables in columns. Hides only comments.

import type { Blockquote, Code, List, ListItem, PhrasingContent, RootContent, Table } from 'mdast';
import type { ContainerDirective } from 'mdast-util-directive';
import stringWidth from 'string-width';
import { escapeControls } from '../../model/escape-controls.ts';
import type { Colors } from '../../system/colors.ts';
import { inlineRuns, plainInline } from './inline.ts';
import { renderTable } from './table.ts';
import { wrap } from './wrap.ts';

/** Placeholder for a step, with the line of its opening fence. */
export interface StepMark {
  readonly stepLine: number;
}

/** A line of text, or the position of a step. */
export type Rendered = string | StepMark;

export interface RenderOptions {
  /** Width in columns. */
  readonly width: number;
  readonly colors: Colors;
  /** Opening lines of the fences that are steps. */
  readonly steps: ReadonlySet<number>;
  /** Opening lines of expectations, which are shown with their step. */
  readonly expectations: ReadonlySet<number>;
}

/** Separates the blocks by empty lines. */
export function renderBlocks(
  blocks: readonly RootContent[],
  options: RenderOptions,
): readonly Rendered[] {
  return joinBlocks(blocks.map((block) => renderBlock(block, options)));
}

/** Returns nothing for comments, definitions and front matter. */
export function renderBlock(block: RootContent, options: RenderOptions): readonly Rendered[] {
  switch (block.type) {
    case 'heading':
      return renderHeading(block.depth, block.children, options);
    case 'paragraph':
      return wrap(inlineRuns(block.children, options.colors), { width: options.width });
    case 'table':
      return renderCells(block, options);
    case 'list':
      return renderList(block, options);
    case 'blockquote':
      return renderQuote(block, options);
    case 'containerDirective':
      return renderDirective(block, options);
    case 'code':
      return renderCode(block, options);
    case 'thematicBreak':
      return [options.colors.dim('─'.repeat(options.width))];
    default:
      return [];
  }
}

function renderHeading(
  depth: number,
  content: readonly PhrasingContent[],
  { colors, width }: RenderOptions,
): readonly string[] {
  if (depth <= 2) {
    const plain = plainInline(content);
    const rule = '─'.repeat(Math.max(3, width - stringWidth(plain) - 4));
    return [`${colors.dim('──')} ${colors.bold(plain)} ${colors.dim(rule)}`];
  }
  const runs = inlineRuns(content, colors, colors.bold);
  return indent(wrap(runs, { width: width - 2 }), colors.dim('▸ '), '  ') as string[];
}

/** GitHub writes a callout as a quote that begins with a mark such as `[!WARNING]`. */
function renderQuote({ children }: Blockquote, options: RenderOptions): readonly Rendered[] {
  const [first, ...blocks] = children;
  const [start, ...rest] = first?.type === 'paragraph' ? first.children : [];
  const mark = start?.type === 'text' ? /^\[!([a-z]+)\]\s*/i.exec(start.value) : null;
  if (mark === null) return renderAside([], children, options);
  const text = { type: 'text', value: mark.input.slice(mark[0].length) } as const;
  const hasText = text.value !== '' || rest.length > 0;
  const opening = hasText ? [{ type: 'paragraph' as const, children: [text, ...rest] }] : [];
  return renderAside(nameCallout(mark[1] ?? '', []), [...opening, ...blocks], options);
}

function renderDirective(
  { name, children }: ContainerDirective,
  options: RenderOptions,
): readonly Rendered[] {
  const [first, ...rest] = children;
  if (first?.type === 'paragraph' && first.data?.directiveLabel)
    return renderAside(nameCallout(name, first.children), rest, options);
  return renderAside(nameCallout(name, []), children, options);
}

function nameCallout(kind: string, label: readonly PhrasingContent[]): readonly PhrasingContent[] {
  const name = kind.charAt(0).toUpperCase() + kind.slice(1).toLowerCase();
  return [{ type: 'text', value: label.length > 0 ? `${name}: ` : name }, ...label];
}

/** Puts a bar beside the blocks, and beside their title if they have one. */
function renderAside(
  title: readonly PhrasingContent[],
  blocks: readonly RootContent[],
  options: RenderOptions,
): readonly Rendered[] {
  const { colors } = options;
  const inside = narrower(options, 2);
  const heading = title.length > 0 ? wrap(inlineRuns(title, colors, colors.bold), inside) : [];
  const bar = colors.dim('│ ');
  return indent([...heading, ...renderBlocks(blocks, inside)], bar, bar);
}

function renderCells({ children }: Table, { colors, width }: RenderOptions): readonly string[] {
  const rows = children.map((row) => row.children.map((cell) => inlineRuns(cell.children, colors)));
  return renderTable(rows, { width, bold: colors.bold, dim: colors.dim });
}

function renderList(list: List, options: RenderOptions): readonly Rendered[] {
  const first = list.start ?? 1;
  const last = first + list.children.length - 1;
  const size = list.ordered ? String(last).length + 2 : 2;
  const items = list.children.map((item, index) => {
    const mark = list.ordered ? `${first + index}.`.padEnd(size) : '• ';
    const inside = renderItem(item, list, narrower(options, size));
    return indent(inside, options.colors.dim(mark), ' '.repeat(size));
  });
  return list.spread === true ? joinBlocks(items) : items.flat();
}

function renderItem(item: ListItem, list: List, options: RenderOptions): readonly Rendered[] {
  const blocks = item.children.map((block) => renderBlock(block, options));
  const isTight = list.spread !== true && item.spread !== true;
  const hasLists = item.children.every(({ type }) => type === 'paragraph' || type === 'list');
  return isTight && hasLists ? blocks.flat() : joinBlocks(blocks);
}

function renderCode(block: Code, options: RenderOptions): readonly Rendered[] {
  const line = block.position?.start.line ?? 0;
  if (options.steps.has(line)) return [{ stepLine: line }];
  if (options.expectations.has(line)) return [];
  return block.value.split('\n').map((text) => `    ${escapeControls(text)}`.trimEnd());
}

function narrower(options: RenderOptions, columns: number): RenderOptions {
  return { ...options, width: Math.max(20, options.width - columns) };
}

/** Step markers are not indented. */
function indent(lines: readonly Rendered[], first: string, next: string): readonly Rendered[] {
  let isFirst = true;
  return lines.map((line) => {
    if (typeof line !== 'string') return line;
    const prefix = isFirst ? first : next;
    isFirst = false;
    return line === '' ? prefix.trimEnd() : prefix + line;
  });
}

function joinBlocks(blocks: readonly (readonly Rendered[])[]): readonly Rendered[] {
  const shown = blocks.filter((lines) => lines.length > 0);
  return shown.flatMap((lines, index) => (index === 0 ? lines : ['', ...lines]));
}
