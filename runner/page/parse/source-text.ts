// Splits a page into lines. All positions use CommonMark's line ends: LF, CR LF or a single CR.
import { createHash } from 'node:crypto';
import type { SourceSpan } from '../../model/source.ts';

export interface SourceText {
  /** Without a byte order mark. */
  readonly text: string;
  /** Without line ends; `lines[0]` is line 1. Never empty. */
  readonly lines: readonly string[];
  readonly sha256: string;
  /** Position of the first invalid UTF-8 byte. */
  readonly damage?: SourceSpan;
}

export function readSource(input: string | Uint8Array): SourceText {
  const bytes = typeof input === 'string' ? new TextEncoder().encode(input) : input;
  const decoded = typeof input === 'string' ? input : new TextDecoder('utf-8').decode(bytes);
  // TextDecoder removes the byte order mark, but a string may still contain one.
  const text = decoded.startsWith('\uFEFF') ? decoded.slice(1) : decoded;
  const damage = typeof input === 'string' ? undefined : findDamage(input, text);
  return {
    text,
    lines: text.split(lineEnd),
    sha256: createHash('sha256').update(bytes).digest('hex'),
    ...(damage && { damage }),
  };
}

const lineEnd = /\r\n|\r|\n/;

export function toLines(text: string): string[] {
  return text.split(lineEnd);
}

/** A range within one line. With `length` 0 it marks a single position. */
export function spanInLine(line: number, column: number, length: number): SourceSpan {
  return { line, column, endLine: line, endColumn: column + length };
}

function findDamage(bytes: Uint8Array, text: string): SourceSpan | undefined {
  // The text may contain U+FFFD on purpose, so only a strict decoder can detect invalid bytes.
  try {
    new TextDecoder('utf-8', { fatal: true }).decode(bytes);
    return undefined;
  } catch {
    const before = toLines(text.slice(0, text.indexOf('\uFFFD')));
    return spanInLine(before.length, (before.at(-1)?.length ?? 0) + 1, 1);
  }
}
