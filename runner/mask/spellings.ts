// The texts that stand for a secret, and the exact spellings of a short one: plain, quoted, escaped or URL-encoded.

/** Shorter parts could match by chance. */
export const shortestPiece = 4;

/** The value, each of its lines, and the password in it if it is a URL. */
export function textsOf(value: string): readonly string[] {
  const lines = value.split(/\r\n|\r|\n/).map((line) => line.trim());
  const password = /:\/\/[^\s/:@]*:([^\s/]{6,})@/.exec(value)?.[1] ?? '';
  // A plain word, such as `postgres`, is part of much other text.
  const passwords = /^[a-z]{1,11}$/.test(password) ? [] : [password];
  return [...new Set([value, value.trim(), ...lines, ...passwords])].filter(
    (text) => text.length >= shortestPiece || text === value,
  );
}

/** Matches each character in all of its spellings. Its time grows with the length of `text`. */
export function spelledOut(text: string): RegExp {
  const units = [...text.matchAll(/\\+|./gsu)].map(([unit]) => spell(unit));
  return new RegExp(units.join(''), 'gu');
}

function spell(unit: string): string {
  if (unit.startsWith('\\')) {
    const count = unit.length;
    return `(?:\\\\{${count},${8 * count}}|(?:%5[cC]){${count}})`;
  }
  const code = unit.codePointAt(0) ?? 0;
  const spellings = [...(special[unit] ?? []), percent(unit)];
  if (/\w/.test(unit)) return `(?:${[RegExp.escape(unit), ...spellings].join('|')})`;
  const escapes = [hexEscape(unit), `\\\\{1,4}${octal(code)}`, byteEscapes(unit)];
  // SQL and CSV double their quotes.
  const doubled = /['"]/.test(unit) ? [unit + unit] : [];
  return `(?:${[...spellings, ...escapes, `\\\\{0,8}${RegExp.escape(unit)}`, ...doubled].join('|')})`;
}

/** Irregular spellings. Line breaks match both `\n` and `\r\n`, whatever the secret contains. */
const special: Readonly<Record<string, readonly string[]>> = {
  "'": [`'\\\\''`, `'"'"'`, '&#0?39;', '&#[xX]27;', '&apos;'],
  '"': ['&quot;', '&#0?34;', '&#[xX]22;'],
  '&': ['&amp;'],
  '<': ['&lt;'],
  '>': ['&gt;'],
  ' ': ['\\+'],
  '\t': ['\\\\{1,4}t'],
  '\r': ['\\\\{1,4}r'],
  '\n': ['\\r\\n', '\\\\{1,4}r\\\\{1,4}n', '\\\\{1,4}n', '%0[dD]%0[aA]'],
  '\b': ['\\\\{1,4}b'],
  '\f': ['\\\\{1,4}f'],
  '\v': ['\\\\{1,4}v'],
  '\x07': ['\\\\{1,4}a'],
  '\x1b': ['\\\\{1,4}[eE]'],
};

function percent(unit: string): string {
  return [...Buffer.from(unit)].map((byte) => `%${anyCase(hex(byte))}`).join('');
}

/** `\u00e9`, or `\x1b` as in the runner's own output. */
function hexEscape(unit: string): string {
  const units = Array.from({ length: unit.length }, (_, index) => unit.charCodeAt(index));
  const long = units.map((code) => `\\\\{1,4}u${anyCase(hex(code, 4))}`).join('');
  const [only = 0] = units;
  return units.length === 1 && only <= 0xff ? `${long}|\\\\{1,4}x${anyCase(hex(only))}` : long;
}

/** `\303\251`: bash's spelling of characters that the locale does not support. */
function byteEscapes(unit: string): string {
  const bytes = [...Buffer.from(unit)];
  return `${bytes.map((byte) => `\\\\{1,4}${octal(byte)}`).join('')}|${bytes.map((byte) => `\\\\{1,4}x${anyCase(hex(byte))}`).join('')}`;
}

function octal(code: number): string {
  return code.toString(8).padStart(3, '0');
}

function hex(code: number, digits = 2): string {
  return code.toString(16).padStart(digits, '0');
}

function anyCase(digits: string): string {
  return digits.replace(/[a-f]/g, (digit) => `[${digit}${digit.toUpperCase()}]`);
}
