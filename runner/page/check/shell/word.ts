// A word of shell source without its quotes, as the rules look at it.
import type { Assignment, HereDocBody, ParsedScript, Word, WordPart } from 'unbash';

/** A variable inside a word. */
export interface ShellVariable {
  readonly name: string;
  readonly isQuoted: boolean;
  /** Whether the expansion handles a missing value: `${X:?}`, `${X:-y}`. */
  readonly isGuarded: boolean;
  /** Offset after the variable in the word's `text`. */
  readonly endsAt: number;
}

/** Any `$…` that stands for a value, also `$1` and `$@`. */
export interface ShellExpansion {
  readonly name: string;
  /** Offsets in the word's `text`. */
  readonly start: number;
  readonly end: number;
  readonly isQuoted: boolean;
}

export interface ShellWord {
  /** Without quotes; expansions are kept as written. */
  readonly text: string;
  /** Offsets in the source. */
  readonly start: number;
  readonly end: number;
  readonly isQuoted: boolean;
  readonly variables: readonly ShellVariable[];
  readonly expansions: readonly ShellExpansion[];
  /** Scripts inside the word: `$(…)`, `<(…)` and backticks. */
  readonly scripts: readonly ParsedScript[];
}

/** The source ends inside a quote, a bracket or a compound command. */
export class UnreadableShell extends Error {}

export function readWord({ text, value, pos, end, parts }: Word): ShellWord {
  const reader = new PartReader();
  if (parts === undefined) reader.plain(text, value);
  else reader.read(parts, false);
  return reader.word(pos, end);
}

/** The text of a here-document as one word. */
export function readHereDocument({ text, parts, pos, end }: HereDocBody): ShellWord {
  const reader = new PartReader();
  if (parts === undefined) reader.text = text;
  else reader.read(parts, true);
  return reader.word(pos, end);
}

/** `NAME=value` as one word. An array is kept as written. */
export function readAssignment({
  name,
  append,
  index,
  value,
  text,
  pos,
  end,
}: Assignment): ShellWord {
  const reader = new PartReader();
  if (value.type === 'ArrayValue' || index !== undefined) {
    reader.text = text;
    const elements = value.type === 'ArrayValue' ? value.elements : [value];
    return {
      ...reader.word(pos, end),
      scripts: elements.flatMap((word) => readWord(word).scripts),
    };
  }
  reader.text = `${name}${append ? '+=' : '='}`;
  if (value.parts === undefined) reader.plain(value.text, value.value);
  else reader.read(value.parts, false);
  return reader.word(pos, end);
}

class PartReader {
  text = '';
  #isQuoted = false;
  readonly #variables: ShellVariable[] = [];
  readonly #expansions: ShellExpansion[] = [];
  readonly #scripts: ParsedScript[] = [];

  word(start: number, end: number): ShellWord {
    return {
      text: this.text,
      start,
      end,
      isQuoted: this.#isQuoted,
      variables: this.#variables,
      expansions: this.#expansions,
      scripts: this.#scripts,
    };
  }

  /** `value` is the text without backslashes. */
  plain(text: string, value: string): void {
    this.#isQuoted ||= value !== text;
    this.text += value;
  }

  read(parts: readonly WordPart[], isQuoted: boolean): void {
    for (const part of parts) this.#part(part, isQuoted);
  }

  #part(part: WordPart, isQuoted: boolean): void {
    switch (part.type) {
      case 'Literal':
      case 'SingleQuoted':
        this.plain(part.text, part.value);
        return;
      case 'AnsiCQuoted':
        // Escape sequences are kept as written.
        this.#isQuoted = true;
        this.text += part.text.slice(2, -1);
        return;
      case 'DoubleQuoted':
      case 'LocaleString':
        this.#isQuoted = true;
        this.read(part.parts, true);
        return;
      default:
        this.text += part.text;
    }
    if (part.type === 'SimpleExpansion' || part.type === 'ParameterExpansion') {
      const name = part.type === 'SimpleExpansion' ? part.text.slice(1) : part.parameter;
      const end = this.text.length;
      this.#expansions.push({ name, start: end - part.text.length, end, isQuoted });
    }
    if (part.type === 'SimpleExpansion') this.#variable(part.text.slice(1), isQuoted, false);
    else if (part.type === 'ParameterExpansion')
      this.#variable(part.parameter, isQuoted, part.operation?.type === 'Default');
    else if (part.type === 'CommandExpansion' || part.type === 'ProcessSubstitution')
      this.#script(part);
    else if ('parts' in part && part.parts !== undefined) this.#inner(part.parts);
    if (part.type === 'ParameterExpansion' && part.operation?.type === 'Default')
      this.#inner(part.operation.operand.parts ?? []);
  }

  #variable(name: string, isQuoted: boolean, isGuarded: boolean): void {
    // `$1` and `$?` are no variables of the page.
    if (/^[A-Za-z_]\w*$/.test(name))
      this.#variables.push({ name, isQuoted, isGuarded, endsAt: this.text.length });
  }

  #script({
    text,
    script,
  }: {
    readonly text: string;
    readonly script: ParsedScript | undefined;
  }): void {
    if (text.endsWith(text.startsWith('`') ? '`' : ')') && text.length > 1) {
      if (script !== undefined) this.#scripts.push(script);
    } else throw new UnreadableShell();
  }

  /** Scripts inside a pattern, whose text has been taken as a whole. */
  #inner(parts: readonly WordPart[]): void {
    const inner = new PartReader();
    inner.read(parts, false);
    this.#scripts.push(...inner.#scripts);
  }
}
