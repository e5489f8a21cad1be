import {
  isMap,
  isScalar,
  isSeq,
  LineCounter,
  type Node,
  type Pair,
  parseDocument,
  type YAMLMap,
} from 'yaml';
import type { SourceSpan } from '../../model/source.ts';
import { spanInLine } from './source-text.ts';

/** The parsed YAML with positions in the file. */
export class FrontMatterYaml {
  readonly #counter = new LineCounter();
  readonly #document;
  readonly #text: string;
  readonly #firstLine: number;

  constructor(lines: readonly string[], firstLine: number) {
    this.#text = lines.join('\n');
    this.#firstLine = firstLine;
    this.#document = parseDocument(this.#text, {
      lineCounter: this.#counter,
      prettyErrors: false,
      logLevel: 'silent',
    });
  }

  /** Keeps values such as `007`, `1e3` and `true` as text, because they become shell variables. `*`: every key. */
  keepAsWritten([first, ...rest]: readonly string[], node: unknown = this.root): void {
    if (first !== undefined) {
      for (const { key, value } of isMap(node) ? node.items : [])
        if (first === '*' || (isScalar(key) && key.value === first))
          this.keepAsWritten(rest, value ?? null);
      return;
    }
    for (const scalar of isSeq(node) ? node.items : [node]) {
      const isText = !isScalar(scalar) || typeof scalar.value === 'string';
      if (!isText && scalar.value !== null && scalar.source !== undefined)
        scalar.value = scalar.source;
    }
  }

  get problems() {
    return [...this.#document.errors, ...this.#document.warnings];
  }

  get root(): YAMLMap | undefined {
    return isMap(this.#document.contents) ? this.#document.contents : undefined;
  }

  pair(path: readonly PropertyKey[]): Pair | undefined {
    const parent = path.length === 1 ? this.root : this.node(path.slice(0, -1));
    if (!isMap(parent)) return undefined;
    return parent.items.find((item) => isScalar(item.key) && item.key.value === path.at(-1));
  }

  key(path: readonly PropertyKey[]): Node | undefined {
    return this.pair(path)?.key as Node | undefined;
  }

  node(path: readonly PropertyKey[]): Node | undefined {
    if (this.root === undefined) return undefined;
    return (this.#document.getIn(path, true) ?? undefined) as Node | undefined;
  }

  /** The value as plain data; undefined if it cannot be converted, for example because of excessive aliases. */
  value(path: readonly string[]): unknown {
    const node = this.node(path);
    if (node === undefined) return undefined;
    try {
      return node.toJS(this.#document);
    } catch {
      return undefined;
    }
  }

  spanOf(node: Node): SourceSpan {
    const [start, end] = node.range ?? [0, 0];
    return this.span(start, end);
  }

  /** The original text, on one line and truncated. */
  sourceOf(node: Node): string {
    const [start, end] = node.range ?? [0, 0];
    const line = this.#text.slice(start, end).trim().replaceAll(/\s+/g, ' ');
    return line.length > 40 ? `${line.slice(0, 39)}…` : line;
  }

  span(start: number, end: number): SourceSpan {
    const from = this.#counter.linePos(Math.min(start, this.#text.length));
    const to = this.#counter.linePos(Math.min(end, this.#text.length));
    const line = Math.max(from.line, 1);
    const column = Math.max(from.col, 1);
    // For a value with several lines, the position is that of the first one.
    const lineLength = (this.#text.split('\n')[line - 1] ?? '').length;
    const endColumn = to.line === line ? Math.max(to.col, column) : lineLength + 1;
    return spanInLine(this.#firstLine + line - 1, column, Math.max(endColumn - column, 0));
  }
}
