// Masks what looks like a secret, in text for which no list of secrets is known.

import { secretFormats } from '../model/secret-formats.ts';

const names =
  '(?:pass(?:word|wd|phrase)|[_-]pass|secret|token|credentials?|(?:api|access|private|secret|[_-])[_-]?key)';
/** Neither a variable nor a path. */
const value = String.raw`(?!["']?(?:\$[({A-Z]|\.?/[a-z]+/|\[))(?:"(?:[^"\\\n]|\\.)+"|'[^'\n]+'|[^\s"']+)`;

/** The first group stays. */
const introduced = [
  new RegExp(String.raw`(${names}["']?[ \t]{0,20}[=:][ \t]{0,20})${value}`, 'gi'),
  new RegExp(`((?:--${names}|requirepass) )(?!-)${value}`, 'gi'),
  /(\bBearer |\bAuthorization: (?:Basic|token) |\bCookie: )(?!\$)[^\s"']+/gi,
  /(:\/\/[^/:@\s]{0,200}:)[^/\s]{1,200}(?=@)/g,
];

const mask = '[masked]';

export function maskLikelySecrets(text: string): string {
  let masked = text;
  for (const format of secretFormats) masked = masked.replaceAll(new RegExp(format, 'g'), mask);
  for (const form of introduced) masked = masked.replaceAll(form, `$1${mask}`);
  return masked.replaceAll(/[\w+/-]{32,}={0,2}/g, (word) => (looksRandom(word) ? mask : word));
}

/** A checksum cannot be told from a key. Names, paths and UUIDs consist of shorter parts. */
function looksRandom(word: string): boolean {
  const turns = word.match(/[a-z][A-Z]|[A-Z]\d|\d[A-Z]/g)?.length ?? 0;
  return /\d/.test(word) && (/[A-Za-z\d]{32}/.test(word) || turns >= 6);
}
