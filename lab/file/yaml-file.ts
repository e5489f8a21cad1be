// A YAML file that is read with a schema, and whose mistakes are reported at their lines.
import { readFileSync } from 'node:fs';
import { dirname, isAbsolute, join } from 'node:path';
import { type Document, isMap, isNode, isScalar, LineCounter, parseDocument } from 'yaml';
import type * as z from 'zod';
import { LabError } from '../system/error.ts';

export type KeyPath = readonly PropertyKey[];

export class YamlFile {
  readonly #path: string;
  readonly #text: string;
  readonly #lines = new LineCounter();
  readonly #document: Document;

  constructor(path: string, bytes: Uint8Array) {
    this.#path = path;
    const text = asText(bytes);
    if (text === undefined)
      throw new LabError('usage', `Unexpected encoding of \`${path}\`, expected UTF-8`);
    this.#text = text;
    const options = { lineCounter: this.#lines, merge: true, prettyErrors: false };
    this.#document = parseDocument(text, { ...options, logLevel: 'error' });
  }

  parse<Value>(schema: z.ZodType<Value>): Value {
    const [error] = this.#document.errors;
    if (error) throw this.#error(this.#frame(error.pos[0], `Invalid YAML: ${error.message}`));
    const read = schema.safeParse(this.#value(), { reportInput: true });
    if (read.success) return read.data;
    throw this.#error(
      read.error.issues
        .flatMap(describe)
        .flatMap(([at, text]) => this.#frame(this.#offset(at), text)),
    );
  }

  mistake(at: KeyPath, message: string): LabError {
    return this.#error(this.#frame(this.#offset(at), message));
  }

  /** One line, which begins with the place of the key. */
  describe(at: KeyPath, message: string): string {
    return this.#frame(this.#offset(at), message)[0] ?? message;
  }

  /** Resolves a path that is written in this file. */
  beside(path: string): string {
    return isAbsolute(path) ? path : join(dirname(this.#path), path);
  }

  /** Reads the file that the key `at` names. */
  readBeside(at: KeyPath, path: string): Buffer {
    try {
      return readFileSync(this.beside(path));
    } catch (error) {
      throw this.mistake(at, `Cannot read \`${this.beside(path)}\`: ${whyUnreadable(error)}`);
    }
  }

  #value(): unknown {
    try {
      return this.#document.toJS() ?? {};
    } catch (error) {
      throw this.mistake([], `Invalid YAML: ${(error as Error).message}`);
    }
  }

  /** Of the key, or of its nearest parent that is written. */
  #offset(at: KeyPath): number {
    if (at.length === 0) return 0;
    const parent = this.#document.getIn(at.slice(0, -1), true);
    const node = isMap(parent)
      ? parent.items.find(({ key }) => isScalar(key) && String(key.value) === at.at(-1))?.key
      : this.#document.getIn(at, true);
    return (isNode(node) ? node.range?.[0] : undefined) ?? this.#offset(at.slice(0, -1));
  }

  #frame(offset: number, message: string): readonly string[] {
    const { line, col } = this.#lines.linePos(offset);
    return [
      `${this.#path}:${line}:${col} ${message}`,
      `> ${line} │ ${this.#text.split('\n')[line - 1] ?? ''}`,
    ];
  }

  #error(details: readonly string[]): LabError {
    return new LabError('usage', `\`${this.#path}\` is not valid`, details);
  }
}

/** Without a byte order mark and with Unix line ends; undefined if it is not UTF-8 text. */
export function asText(bytes: Uint8Array): string | undefined {
  if (bytes.includes(0)) return undefined;
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes).replaceAll(/\r\n?/g, '\n');
  } catch {
    return undefined;
  }
}

export function whyUnreadable(error: unknown): string {
  const { code, message } = error as NodeJS.ErrnoException;
  if (code === 'EISDIR') return 'it is a folder';
  return code === 'ENOENT' ? 'there is no such file' : message;
}

function describe(issue: z.core.$ZodIssue): readonly (readonly [KeyPath, string])[] {
  const { path } = issue;
  if (issue.code === 'unrecognized_keys')
    return issue.keys.map((key) => [[...path, key], `Unknown key \`${key}\``]);
  const name = path.length === 0 ? 'content' : `\`${path.join('.')}\``;
  if (issue.input === undefined) return [[path, `Missing key ${name}`]];
  const { message } = (issue.code === 'invalid_key' && issue.issues[0]) || issue;
  return [[path, `Unexpected ${name}, ${message.replace(/^[\w ]+: (?=expected)/, '')}`]];
}
