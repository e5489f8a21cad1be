// Finds the keys that a step prints without a name. They look like checksums or ids, so only its commands tell.
import { looksGenerated, namesSecret, shortestKey } from './names.ts';

/** Matches a command whose output goes neither into a pipe, a file nor a substitution. The group has its arguments. */
const printsFile = /\b(?:cat|head|tail|tee) ([^\n;|&<>)`]{1,400})(?=$|;|&&|\|\|)/gm;
const printsRandom = /\bopenssl rand [^\n;|&<>)`]{1,80}(?=$|;|&&|\|\||\| *(?:sudo )?tee )/m;

/** Returns the words that have a line to themselves in the output of `cat signing.key` or `openssl rand -hex 32`. */
export function findPrintedKeys(code: string, output: string): readonly string[] {
  const files = [...code.matchAll(printsFile)].flatMap(([, words = '']) => words.split(' '));
  const hasSecretFile = files.some(isSecretFile);
  if (!hasSecretFile && !printsRandom.test(code)) return [];
  // A short random word is mostly the suffix of a name.
  const shortest = hasSecretFile ? 0 : shortestKey;
  const words = output.match(/^[\w+/-]+={0,2}$/gm) ?? [];
  return words.filter((word) => word.length >= shortest && looksGenerated(word));
}

/** Returns true for a path such as `node.key`, `/run/secrets/db_password` or `"$TOKEN_FILE"`. */
function isSecretFile(path: string): boolean {
  const name = (path.split('/').at(-1) ?? '').replace(/(?:\.txt|\.new|\.old|_FILE)?\W*$/, '');
  return namesSecret(name) || /(?<!pub|public)\.key$/.test(name);
}
