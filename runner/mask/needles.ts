// What is searched for of a secret: its skeleton, plain, in base64 and in hexadecimal, and how much each part gives away.

import { type Skeleton, skeletonsOf } from './skeleton.ts';
import { shortestPiece } from './spellings.ts';

export interface Needle {
  readonly name: string;
  readonly bytes: Uint8Array;
  /** `weights[n]` is the weight of the first `n` bytes. */
  readonly weights: Uint32Array;
  readonly hasBlank: boolean;
  /** What belongs to it in front of its first byte, as group 1 of a look-behind. */
  readonly before: RegExp;
  /** What belongs to it behind its last byte. */
  readonly after: RegExp;
}

/** Weights of a character. Words are likely to occur in other text too, and addresses are certain to. */
export const weightOf = { random: 10, base64: 8, hex: 5, word: 4, address: 0 } as const;

/** A piece is masked from this weight on: 12 random characters, or 30 of words. */
export const tellingWeight = 12 * weightOf.random;

/** Longer secrets are keys and files, which are text already. */
const hexBytesMax = 1024;

export function needlesOf(name: string, text: string): readonly Needle[] {
  const bytes = Buffer.from(text);
  const hex = bytes.length > hexBytesMax ? '' : bytes.toString('hex');
  return [
    ...spell(name, text, weigh(text)),
    ...[0, 1, 2].flatMap((offset) => inBase64(name, bytes, offset)),
    // Fewer digits could be any number.
    ...[...new Set(hex.length < 16 ? [] : [hex, hex.toUpperCase()])].flatMap((digits) =>
      spell(name, digits, () => weightOf.hex),
    ),
  ];
}

/** For text that is only masked as a whole. */
export function wholeNeedlesOf(name: string, text: string): readonly Needle[] {
  return spell(name, text, () => 0);
}

/**
 * Base64 encodes three bytes as four characters, so a secret inside a longer text has three forms, depending on its
 * offset. Its first and last characters may contain bits of the adjacent text.
 */
function inBase64(name: string, bytes: Buffer, offset: number): readonly Needle[] {
  const encoded = Buffer.concat([Buffer.alloc(offset), bytes]).toString('base64');
  const bits = (offset + bytes.length) * 8;
  const sure = encoded.slice(Math.ceil((offset * 8) / 6), Math.floor(bits / 6));
  const shared = '[A-Za-z0-9+/_-]?';
  const edges = {
    before: offset === 0 ? '' : shared,
    after: `${bits % 6 === 0 ? '' : shared}(?:=|%3[dD]){0,2}`,
  };
  const forUrls = sure.replaceAll('+', '-').replaceAll('/', '_');
  return [...new Set([sure, forUrls])].flatMap((text) =>
    spell(name, text, () => weightOf.base64, edges),
  );
}

function spell(
  name: string,
  text: string,
  weightAt: (index: number) => number,
  edges = { before: '', after: '' },
): readonly Needle[] {
  return skeletonsOf(text)
    .filter(({ bytes }) => bytes.length >= shortestPiece)
    .map((skeleton) => {
      const { bytes, from, to } = skeleton;
      const head = RegExp.escape(text.slice(0, from[0]).slice(-64));
      const tail = RegExp.escape(text.slice(to[bytes.length - 1]).slice(0, 64));
      return {
        name,
        bytes,
        weights: sumWeights(skeleton, weightAt),
        hasBlank: /[\s+]/.test(text),
        before: new RegExp(`(?<=(${edges.before}(?:${head})?))`, 'y'),
        after: new RegExp(`(?:${tail})?${edges.after}`, 'y'),
      };
    });
}

function sumWeights({ bytes, from }: Skeleton, weightAt: (index: number) => number): Uint32Array {
  const sums = new Uint32Array(bytes.length + 1);
  for (let index = 0; index < bytes.length; index += 1) {
    const isFirstByte = from[index] !== from[index - 1];
    sums[index + 1] = (sums[index] ?? 0) + (isFirstByte ? weightAt(from[index] ?? 0) : 0);
  }
  return sums;
}

// Words, also in camel case, small numbers, separators, and repetitions of a character.
const words =
  /(?<![\p{L}\d])(?:\p{Lu}?\p{Ll}{2,15}(?:\p{Lu}\p{Ll}{2,15})*|\p{Lu}{3,15}|v?\d{1,5})(?![\p{L}\d])|[-_.,:;/=?&@]|(?<=(.))\1+/gu;
// The scheme of a URL, its host and port, and host names elsewhere.
const addresses = [
  /\b[a-z][a-z\d+:]{1,20}:\/\//g,
  /(?<=:\/\/(?:[^\s/@]{1,256}@)?)[\w.-]{1,253}(?::\d{1,5})?(?=[\s/?#,;"']|$)/g,
  /(?<![\w.-])(?:[a-z\d-]{1,63}\.){2,8}[a-z]{2,8}(?![\w.-])/g,
];

function weigh(text: string): (index: number) => number {
  const weights = new Uint8Array(text.length).fill(weightOf.random);
  const mark = (pattern: RegExp, weight: number): void => {
    for (const { index, 0: part } of text.matchAll(pattern))
      weights.fill(weight, index, index + part.length);
  };
  mark(words, weightOf.word);
  for (const address of addresses) mark(address, weightOf.address);
  return (index) => weights[index] ?? 0;
}
