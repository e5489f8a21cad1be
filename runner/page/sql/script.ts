// Reads an SQL step as psql does. psql takes out its own commands, variables and the data of `COPY`, and the rest is
// for PostgreSQL's parser.
import type { Node } from 'libpg-query';
import type { SqlFacts } from '../../model/runbook.ts';
import { parseSql } from './parser.ts';

export interface TextRange {
  readonly start: number;
  readonly end: number;
}

export interface SqlStatement extends TextRange {
  readonly kind: 'statement';
  /** It has blanks in the place of comments, and constants or names in that of variables. */
  readonly text: string;
  /** Absent if the parser refuses it. A later release of the server may still accept it. */
  readonly node?: Node;
  /** The command of psql that sends it, such as `gexec`. Absent: a semicolon, or the end of the step. */
  readonly sentBy?: string;
}

export interface PsqlCommand extends TextRange {
  readonly kind: 'command';
  /** It is without the backslash. */
  readonly name: string;
  readonly args: string;
}

export interface PsqlVariable extends TextRange {
  readonly name: string;
  /** psql puts the value of a bare `:NAME` into the statement as it is, where it would be executed. */
  readonly isBare: boolean;
}

export interface SqlScript {
  /** They are in the order of their execution. `\copy` is a statement. */
  readonly parts: readonly (SqlStatement | PsqlCommand)[];
  readonly variables: readonly PsqlVariable[];
  readonly ends: SqlFacts['ends'];
  /** The text with blanks in the place of comments and data. */
  readonly uncommented: string;
  /** The start of a quote, a comment or the data of `COPY` that has no end, and the text that would end it. */
  readonly unclosed?: TextRange & { readonly expected: string };
}

/** Matches `:NAME`, `:'NAME'` and `:"NAME"`. */
const variable = String.raw`:(?<quote>['"]?)(?<name>[\p{L}\w]+)\k<quote>`;
/** Matches the next token of SQL. In a word, `$` and a final `E` begin nothing. */
const sqlToken = new RegExp(
  String.raw`--.*|/\*|::|${variable}|(?<opening>[eE]?'|"|\$(?:[\p{L}_][\p{L}\w]*)?\$)|[\p{L}\w][\p{L}\w$]*|\\[;:]|\\(?<command>[^\s\\]*)|[^]`,
  'uy',
);
/** Matches the arguments of a command, which end at a backslash outside quotes. A second backslash leads back to SQL. */
const commandArguments = /(?<args>(?:'(?:[^'\\\n]|\\.)*'|"[^"\n]*"|`[^`\n]*`|[^\\\n])*)(?:\\\\)?/y;
const argumentToken = new RegExp(String.raw`'(?:[^'\\]|\\.)*'|"[^"]*"|::|${variable}`, 'gu');
/** These commands take the rest of their line as it is. */
const takesLine = /^(?:!|copy|[es][fv]\+?|h|help)$/;
/** These commands send the statement before them. */
const sends = /^(?:g|gx|gset|gexec|gdesc|crosstabview|watch)$/;

const lastRead = new Map<string, SqlScript>();

export function readSqlScript(code: string): SqlScript {
  // The parser of pages and several rules ask about the same steps.
  if (lastRead.size > 200) lastRead.clear();
  return lastRead.getOrInsertComputed(code, () => new ScriptReader(code).read());
}

export function listStatements({ parts }: SqlScript): readonly SqlStatement[] {
  return parts.filter((part) => part.kind === 'statement');
}

class ScriptReader {
  readonly #code: string;
  readonly #parts: (SqlStatement | PsqlCommand)[] = [];
  readonly #variables: PsqlVariable[] = [];
  readonly #ends: SqlFacts['ends'][number][] = [];
  #uncommented = '';
  #unclosed: SqlScript['unclosed'];
  /** The statement so far. `withNames` has a name in the place of each bare variable, which may also be a slice. */
  #pending: { start: number; end: number; text: string; withNames: string } | undefined;
  /** The `COPY` whose data begins on the next line. */
  #copy: TextRange | undefined;

  constructor(code: string) {
    this.#code = code;
  }

  read(): SqlScript {
    while (this.#at < this.#code.length) this.#readToken();
    this.#end(this.#at);
    this.#skipData();
    return {
      parts: this.#parts,
      variables: this.#variables,
      ends: this.#ends,
      uncommented: this.#uncommented,
      ...(this.#unclosed && { unclosed: this.#unclosed }),
    };
  }

  get #at(): number {
    return this.#uncommented.length;
  }

  #match(pattern: RegExp, from = this.#at): RegExpExecArray | null {
    pattern.lastIndex = from;
    return pattern.exec(this.#code);
  }

  #readToken(): void {
    const { 0: token = '', groups = {} } = this.#match(sqlToken) ?? {};
    const { name, quote, opening, command } = groups;
    if (token.startsWith('--')) this.#skip(token.length);
    else if (token === '/*') this.#skipComment();
    else if (opening !== undefined) this.#readQuoted(opening);
    else if (name !== undefined) this.#readVariable(token, name, quote === '');
    else if (command !== undefined) this.#readCommand(command);
    else this.#add(token, token.replace('\\', ' '));
    if (token.endsWith(';') && command === undefined && !token.startsWith('--'))
      this.#endStatement();
    if (token === '\n') this.#skipData();
  }

  #add(token: string, text = token, withNames = text): void {
    if (token.trim() !== '') this.#pending ??= { start: this.#at, end: 0, text: '', withNames: '' };
    this.#uncommented += token;
    if (this.#pending === undefined) return;
    this.#pending.text += text;
    this.#pending.withNames += withNames;
    if (token.trim() !== '') this.#pending.end = this.#at;
  }

  #skip(length: number): void {
    this.#add(this.#code.slice(this.#at, this.#at + length).replaceAll(/[^\n]/g, ' '));
  }

  #noteUnclosed(place: TextRange, expected: string): void {
    this.#unclosed ??= { start: place.start, end: place.end, expected };
    this.#skip(this.#code.length);
  }

  #skipComment(): void {
    const start = this.#at;
    let depth = 0;
    for (const { 0: mark, index } of this.#code.slice(start).matchAll(/\/\*|\*\//g)) {
      depth += mark === '/*' ? 1 : -1;
      if (depth > 0) continue;
      this.#skip(index + 2);
      return;
    }
    this.#noteUnclosed({ start, end: start + 2 }, '*/');
  }

  #readQuoted(opening: string): void {
    const start = this.#at;
    const end = start + opening.length;
    const hasEscapes = /^e/i.test(opening);
    const closing = hasEscapes ? "'" : opening;
    const rest = hasEscapes
      ? /(?:[^'\\]|\\.|'')*'/sy
      : new RegExp(`.*?${RegExp.escape(closing)}`, 'sy');
    const [text] = this.#match(rest, end) ?? [];
    if (text === undefined) this.#noteUnclosed({ start, end }, closing);
    else this.#add(opening + text);
  }

  #readVariable(token: string, name: string, isBare: boolean): void {
    this.#variables.push({ name, isBare, start: this.#at, end: this.#at + token.length });
    const replaced = ` ${token.slice(1)}`;
    this.#add(token, isBare ? token : replaced, replaced);
  }

  #readCommand(name: string): void {
    const start = this.#at;
    const from = start + 1 + name.length;
    const isRaw = takesLine.test(name);
    const { 0: rest = '', groups } = this.#match(isRaw ? /.*/y : commandArguments, from) ?? {};
    const args = groups?.['args'] ?? rest;
    for (const { 0: text, groups: found, index } of isRaw ? [] : args.matchAll(argumentToken)) {
      const place = { start: from + index, end: from + index + text.length };
      if (found?.['name'])
        this.#variables.push({ name: found['name'], isBare: found['quote'] === '', ...place });
    }
    const place = { start, end: from + args.trimEnd().length };
    this.#uncommented += this.#code.slice(start, from + rest.length);
    if (sends.test(name)) this.#send(name);
    if (name === 'q' || name === 'quit') this.#end(start);
    if (name === 'r' || name === 'reset') this.#pending = undefined;
    if (name === 'copy') this.#readCopy(place, args);
    else this.#parts.push({ kind: 'command', name, args: args.trim(), ...place });
  }

  /** psql sends `\copy` as `COPY`. */
  #readCopy(place: TextRange, args: string): void {
    const text = ` copy${args}`;
    this.#push({ kind: 'statement', ...place, text }, parseSql(text));
  }

  /** psql also sends a statement without a semicolon when it ends. */
  #end(at: number): void {
    this.#ends.push({ at, lacksSemicolon: this.#pending !== undefined });
    this.#send();
  }

  /** A semicolon ends a statement, unless that is inside the body of a function or a rule. */
  #endStatement(): void {
    const parsed = this.#parsePending();
    if (parsed !== 'incomplete') this.#send(undefined, parsed);
  }

  #parsePending(): ReturnType<typeof parseSql> {
    const { text = '', withNames = '' } = this.#pending ?? {};
    const parsed = text === '' ? [] : parseSql(text);
    return parsed === 'invalid' && withNames !== text ? parseSql(withNames) : parsed;
  }

  #send(sentBy?: string, parsed = this.#parsePending()): void {
    if (this.#pending === undefined) return;
    const { start, end, text } = this.#pending;
    this.#pending = undefined;
    this.#push({ kind: 'statement', start, end, text, ...(sentBy && { sentBy }) }, parsed);
  }

  #push(statement: SqlStatement, parsed: ReturnType<typeof parseSql>): void {
    if (typeof parsed === 'string') this.#parts.push(statement);
    for (const node of typeof parsed === 'string' ? [] : parsed) {
      this.#parts.push({ ...statement, node });
      if ('CopyStmt' in node && node.CopyStmt.is_from && !node.CopyStmt.filename)
        this.#copy = statement;
    }
  }

  #skipData(): void {
    const copy = this.#copy;
    if (copy === undefined) return;
    this.#copy = undefined;
    const last = this.#match(/^\\\.$/gm);
    if (last === null) this.#noteUnclosed(copy, '\\.');
    else this.#skip(last.index + 2 - this.#at);
  }
}
