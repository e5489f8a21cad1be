// Converts output to text that is safe in a terminal, XML or a web page.
import { escapeControls } from '../model/escape-controls.ts';

/** Decodes UTF-8 and escapes control characters as `\x1b`, except tab and newline. */
export function printable(bytes: Uint8Array): string {
  return escapeControls(decode(bytes));
}

/** The first `limitBytes` of the output, with a note about the omitted rest. */
export function printableStart(bytes: Uint8Array, limitBytes: number): string {
  if (bytes.length <= limitBytes) return printable(bytes);
  const left = bytes.length - limitBytes;
  return `${printable(bytes.subarray(0, limitBytes))}\n… ${left} more bytes`;
}

/** Decodes UTF-8, with U+FFFD for invalid bytes. */
export function decode(bytes: Uint8Array): string {
  return utf8.decode(bytes);
}

const utf8 = new TextDecoder('utf-8', { ignoreBOM: true });

/**
 * Two texts for a message that says that they differ. If people could not see the difference, such as a no-break space,
 * a tab or a combining accent, the characters behind it are written out.
 */
export function tellApart(expected: string, actual: string): readonly [string, string] {
  return differInvisibly(expected, actual)
    ? [spellOut(expected), spellOut(actual)]
    : [expected, actual];
}

export function differInvisibly(left: string, right: string): boolean {
  return left !== right && asSeen(left) === asSeen(right);
}

const withoutWidth = /[\u00ad\u200b-\u200d\u2060\ufeff]/gu;
const blank = /[\s\u1680\u180e]/gu;

function asSeen(text: string): string {
  return text.normalize('NFKC').replaceAll(withoutWidth, '').replaceAll(blank, ' ').trimEnd();
}

/** Everything but printable ASCII, and blanks at the end. */
function spellOut(text: string): string {
  return text
    .replaceAll(/[^\x20-\x7e\n]/gu, (character) => {
      if (character === '\t') return '\\t';
      return `\\u{${(character.codePointAt(0) ?? 0).toString(16)}}`;
    })
    .replaceAll(/ +$/gm, (blanks) => '\\x20'.repeat(blanks.length));
}

/** Formats a value for a message: one line, in backticks, truncated. */
export function quoteValue(text: string, limit = 120): string {
  const line = escapeControls(text).replaceAll('\n', '\\n').replaceAll('\t', '\\t');
  return `\`${line.length > limit ? `${line.slice(0, limit)}…` : line}\``;
}
