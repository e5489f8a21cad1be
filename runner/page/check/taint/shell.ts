// The state of one shell, as far as it can carry outside values.
import type { Function as ShellFunction } from 'unbash';
import { isMarked, keepMarks, type Marks } from './marks.ts';

/** Of longer text only the marks are kept, so that `A=$A$A` cannot exhaust the memory. */
const longestValue = 20_000;

export class Shell {
  readonly marks: Marks;
  /** The elements of each. `@` has the positional parameters. */
  readonly variables: Map<string, readonly string[]>;
  readonly functions: Map<string, ShellFunction['body']>;
  /** What was written, by path. */
  readonly files: Map<string, string>;
  /** Variables whose assignments are arithmetic. */
  readonly integers: Set<string>;
  readonly arrays: Set<string>;

  constructor(marks: Marks, parent?: Shell) {
    this.marks = marks;
    this.variables = new Map(parent?.variables);
    this.functions = new Map(parent?.functions);
    this.integers = new Set(parent?.integers);
    this.arrays = parent?.arrays ?? new Set();
    this.files = parent?.files ?? new Map();
  }

  fork(): Shell {
    return new Shell(this.marks, this);
  }

  set(name: string, ...elements: readonly string[]): void {
    const text = elements.join(' ');
    if (this.integers.has(name)) this.calculate(text);
    this.variables.set(name, text.length > longestValue ? [keepMarks(text)] : elements);
  }

  append(path: string, more: string): void {
    const text = (this.files.get(path) ?? '') + more;
    this.files.set(path, text.length > longestValue ? keepMarks(text) : text);
  }

  get(name: string): readonly string[] | undefined {
    if (/^[1-9]\d*$/.test(name))
      return this.variables.get('@')?.slice(Number(name) - 1, Number(name));
    return this.variables.get(name === '*' ? '@' : name);
  }

  /** For commands that may not run: they cannot clear a variable. */
  branch<T>(walk: () => T): T {
    const before = new Map(this.variables);
    const result = walk();
    for (const [name, old] of before) {
      const now = this.variables.get(name) ?? [];
      if (now === old || !old.some(isMarked)) continue;
      const kept = new Set(this.marks.list(now.join('')).map((mark) => mark.name));
      if (kept.size === 0) this.variables.set(name, old);
      else if (this.marks.list(old.join('')).some((mark) => !kept.has(mark.name)))
        this.set(name, ...now, ...old);
    }
    return result;
  }

  /** Bash evaluates the variables in an expression as expressions, and runs the commands in their subscripts. */
  calculate(expression: string): void {
    const texts = new Set([expression.replaceAll(/\$\{#\w+/g, '')]);
    for (const text of texts) {
      this.marks.check(text, 'arithmetic', 'bash');
      const all = [text, ...this.marks.list(text).map(({ value }) => value)].join(' ');
      for (const [name] of all.matchAll(/[A-Za-z_]\w*|(?<=\$\{?)\d/g))
        texts.add(this.get(name)?.join(' ') ?? '');
    }
  }
}
