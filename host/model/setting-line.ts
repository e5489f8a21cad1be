// Masks the logs and settings of a host. Nobody has chosen what is quoted from them, so more is hidden than in a step's output.
import { maskForms, mayNameSecret, secretMarker } from '../../runner/mask/secrets.ts';

/** For logs and prose. It also hides the user in a URL, and long hexadecimal words, which may be keys. */
export function maskLikelySecrets(text: string): string {
  return maskForms(text)
    .replaceAll(/(?<=:\/\/)[^/\s]{1,400}(?=@)/g, secretMarker)
    .replaceAll(/[A-Za-z\d]{32,}/g, (word) => (/\d|^[a-f]+$/.test(word) ? secretMarker : word));
}

/** `/etc/db/node.key`, or `-/etc/default/db` in a unit of systemd. */
export const systemPath =
  /^-?\/(?:etc|usr|var|opt|srv|run|mnt|tmp|s?bin|lib|dev|home)(?:\/[\w.@+*-]*)*$/;

/** Removes the quotes around a word, and the punctuation after it. */
export function unquote(word: string): string {
  return word.replace(/^["']+|["',;:]+$/g, '');
}

/**
 * What introduces a value. The groups are the name in `name = value`, the word in `--name value` or `name value`, an
 * option for credentials such as `-p` in `mysql -phunter2`, and the first word of the value.
 */
const valueIntroduction =
  /(?<![\w./-])(?:([\w.-]+)\\?["']?\s*[=:]\s*|(--[\w-]+|^\s*[\w.-]+|bearer|password|token)\s+|(-[pua](?![\w-]*=)|--user[ =]|Basic ))(?=\s*(\S+))/gi;

/**
 * For a line of a configuration file or a command line. Hides what `maskLikelySecrets` hides, all that follows the name
 * of a secret, and whatever else could be one.
 */
export function maskSettingLine(line: string): string {
  const start = findSecretValue(line);
  const shown = start === undefined ? line : line.slice(0, start) + secretMarker;
  return maskPossibleTokens(maskLikelySecrets(shown));
}

/** `fastcgi_pass` or `ProxyPass`, which hand a request on, and have nothing to do with a password. */
const handOver = /^(?:(?:proxy|[a-z]*cgi|uwsgi|grpc|memcached)_pass|ProxyPass\w*)$/i;

function isHarmless(name: string, value: string): boolean {
  const path = value.replace(/^unix:/, '');
  return /^(?:true|false)$/.test(value) || systemPath.test(path) || handOver.test(name);
}

/** Returns the offset of the first value that has the name of a secret. */
function findSecretValue(line: string): number | undefined {
  for (const match of line.matchAll(valueIntroduction)) {
    const [introduction, setting, word, credentialOption, first = ''] = match;
    const name = setting ?? word ?? '';
    const isSecret = credentialOption !== undefined || name === '--user' || mayNameSecret(name);
    if (isSecret && !isHarmless(name, unquote(first))) return match.index + introduction.length;
  }
  return undefined;
}

/** `https://bob@chat.example/hook?id=1`. The groups are the scheme, the user, the host and the rest. */
const url = /\b([a-z][a-z\d+]{1,20}:\/\/)(\S*@)?([^\s/?#"']*)([^\s"',]*)/gi;

/** Hides the path of a URL, `user:password@`, a password's hash, a UUID, and a long word with a digit. */
function maskPossibleTokens(text: string): string {
  return text
    .replace(url, (_, scheme: string, user: string | undefined, host: string, rest: string) => {
      const login = user === undefined ? '' : `${secretMarker}@`;
      return scheme + login + host + (rest.length > 1 ? `/${secretMarker}` : rest);
    })
    .replace(/[\w.-]{1,64}:[^\s@/]+@/g, `${secretMarker}@`)
    .replace(/\$\w{1,2}\$\S+/g, secretMarker)
    .replace(/[A-Za-z\d+]{16,}|[\da-f]{8}-[\da-f-]{27}/g, (word) =>
      /\d/.test(word) || word.length > 31 ? secretMarker : word,
    );
}
