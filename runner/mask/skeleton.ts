// Reduces text to the bytes that survive wrapping, colouring, quoting and escaping. A secret and its occurrence in output
// have the same skeleton.

export interface Skeleton {
  /** UTF-8, without white space, control characters, colour codes, quotes, backslashes and `+`, a blank in forms. */
  readonly bytes: Uint8Array;
  /** For each byte, where its spelling begins in the text. */
  readonly from: Int32Array;
  /** For each byte, where its spelling ends. */
  readonly to: Int32Array;
}

// Also with the escape character written out, as in the runner's own output.
const colour = String.raw`(?:\x1b|\^\[|\\{1,4}(?:x1[bB]|u001[bB]|033|[eE]))(?:\[[0-9;:?]{0,40}[A-Za-z]|\(B)`;
const hex = '[0-9a-fA-F]';
const escapes = [
  // A cut may fall inside an escape sequence.
  String.raw`(?:\\{1,8}[ux]?|%|&#?)\w{0,4}(?=\u2026)`,
  String.raw`\\+(?:u(?<pair>[dD][89abAB]${hex}{2}\\+u${hex}{4})|u(?<unit>${hex}{4})|u\{(?<point>${hex}{1,5})\}|x(?<byte>${hex}{2})|(?<octal>[0-3][0-7]{2})|[abefnrtvE])?`,
  `%(?:25){0,2}(?<percent>${hex}{2})`,
  String.raw`&(?:#(?<decimal>\d{1,6})|#[xX](?<entity>${hex}{1,5})|(?<name>amp|lt|gt|quot|apos));`,
];
const onlyColours = new RegExp(colour, 'g');
const coloursAndEscapes = new RegExp([colour, ...escapes].join('|'), 'g');
const entities: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>' };

/** One for the text as it is and, since a secret may itself look like an escape sequence, one with those decoded. */
export function skeletonsOf(text: string): readonly Skeleton[] {
  const plain = reduce(text, onlyColours);
  return /[\\%&]/.test(text) ? [plain, reduce(text, coloursAndEscapes)] : [plain];
}

function reduce(text: string, sequences: RegExp): Skeleton {
  const size = Buffer.byteLength(text);
  const [bytes, from, to] = [new Uint8Array(size), new Int32Array(size), new Int32Array(size)];
  let length = 0;
  const put = (byte: number, start: number, end: number): void => {
    if (isDropped(byte)) return;
    bytes[length] = byte;
    from[length] = start;
    to[length++] = end;
  };
  const copy = (start: number, end: number): void => {
    for (let at = start; at < end;) {
      const code = text.codePointAt(at) ?? 0;
      const next = at + (code > 0xffff ? 2 : 1);
      if (code < 0x80) put(code, at, next);
      else for (const byte of Buffer.from(text.slice(at, next))) put(byte, at, next);
      at = next;
    }
  };
  let done = 0;
  for (const { index, 0: sequence, groups = {} } of text.matchAll(sequences)) {
    copy(done, index);
    done = index + sequence.length;
    for (const byte of decode(groups)) put(byte, index, done);
  }
  copy(done, text.length);
  return { bytes: bytes.subarray(0, length), from, to };
}

function isDropped(byte: number): boolean {
  return byte <= 0x20 || byte === 0x22 || byte === 0x27 || byte === 0x2b || byte === 0x5c;
}

function decode(groups: Readonly<Record<string, string | undefined>>): Iterable<number> {
  const { pair, unit, point, byte, octal, percent, decimal, entity, name } = groups;
  const single = byte ?? percent;
  if (single !== undefined) return [Number.parseInt(single, 16)];
  if (octal !== undefined) return [Number.parseInt(octal, 8)];
  if (name !== undefined) return Buffer.from(entities[name] ?? '');
  if (decimal !== undefined) return Buffer.from(String.fromCodePoint(Number(decimal)));
  const codes = (pair ?? unit ?? point ?? entity)?.split(/\\+u/) ?? [];
  return Buffer.from(String.fromCodePoint(...codes.map((code) => Number.parseInt(code, 16))));
}
