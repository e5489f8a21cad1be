// Finds long words that look like keys in base64. Checksums, commit ids and UUIDs are hexadecimal, so they stay.
import { shortestKey } from './names.ts';
import type { Span } from './spans.ts';

/** Matches the end of a text that calls the next word public, such as `SHA256:`, `ssh-rsa ` or `"cluster_id": "`. */
const publicLead =
  /(?:(?:\b|_)(?:sha-?\d+|md5|h1|ssh-\w+|nistp\d+|pub(?:lic)?[ _-]?key|peer|id|uuid)|checksum|digest|fingerprint|hash|etag|integrity|revision)\W{1,8}$|[a-z](?:Id|ID)\W{1,8}$/i;
/** Matches a checksum of npm, or the UUID of an LVM volume, alone or as the device mapper spells it. */
const publicWord = /^sha\d+-|\b\w{6}(?:-\w{4}){5}-\w{6}$|\bLVM-\w{64}/;
/** Matches a certificate or a public key in PEM. */
const publicBlock = /-----BEGIN [A-Z ]{0,20}(?:CERTIFICATE|PUBLIC KEY)[A-Z ]{0,10}-----[\w\s+/=]*/g;

export function findRandomWords(text: string): readonly Span[] {
  const rest = text.replaceAll(publicBlock, (block) => ' '.repeat(block.length));
  const spans: Span[] = [];
  for (const { word, index } of listLongWords(rest)) {
    const isPublic =
      publicWord.test(word) || publicLead.test(rest.slice(Math.max(0, index - 30), index));
    if (!isPublic && looksRandom(word)) spans.push({ from: index, to: index + word.length });
  }
  return spans;
}

/**
 * Once a process has compiled many patterns, V8 keeps a place on its stack for each character that `+` or `*` takes,
 * which a word of megabytes overflows. So the start and the end of a word are searched apart.
 */
function* listLongWords(text: string): Iterable<{ word: string; index: number }> {
  const start = new RegExp(String.raw`[\w+/-]{${shortestKey}}`, 'g');
  const end = /={1,2}|(?![\w+/-])/g;
  for (let match = start.exec(text); match !== null; match = start.exec(text)) {
    end.lastIndex = start.lastIndex;
    end.test(text);
    start.lastIndex = end.lastIndex;
    yield { word: text.slice(match.index, end.lastIndex), index: match.index };
  }
}

/** Paths and names have parts that are words. Of those, only a part that is long enough by itself can be a key. */
function looksRandom(word: string): boolean {
  const parts = word.split(/[/_-]/);
  const isCompound = parts.some(isPlainPart);
  const candidates = isCompound ? parts.filter(({ length }) => length >= shortestKey) : [word];
  return candidates.some((each) => /[a-z]/.test(each) && /[A-Z]/.test(each) && !readsAsWords(each));
}

/** Returns whether the part has at least three small letters, or four capitals or digits, and nothing else. */
function isPlainPart(part: string): boolean {
  if (!/[^a-z]/.test(part)) return part.length >= 3;
  return part.length >= 4 && (!/[^A-Z]/.test(part) || !/\D/.test(part));
}

const shortestMeanWord = 3;

/** Returns whether a text is made of words and numbers, as `PrometheusTSDBCompactionsFailing` is. */
function readsAsWords(text: string): boolean {
  const words = text.match(/[A-Z]?[a-z]+|[A-Z]+(?![a-z])|\d+/g) ?? [];
  return words.join('').length / words.length >= shortestMeanWord;
}
