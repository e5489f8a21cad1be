// Makes text from a host fit to print.
import { maskLikelySecrets } from '../../runner/mask/secrets.ts';

export { maskLikelySecrets };

const hidden = '***';
const secretName =
  /pass|pwd?(?![a-z])|secret|token|credential|bearer|auth(?![_-]mode)|(?<![a-z])(?:pin|psk|dsn|salt|community)(?![a-z])|key|cookie|webhook|licen[sc]e/i;
const systemPath = /^-?\/(?:etc|usr|var|opt|srv|run|mnt|tmp|s?bin|lib|dev|home)(?:\/[\w.@+*-]*)*$/;
const plainValue =
  /^(?:[-*/,]*\d{0,5}(?:[KMGT%smhd]|ms|min)?|true|false|yes|no|on|off|\d+(?:\.\d+){3}(?:[:/]\d+)?)$/;
const plainWord =
  /^(?:root|systemctl|start|restart|stop|reload|p?kill|rm|find|chmod|chown|ip|route|add|replace|tcp|udp|dport|accept|drop|\[[A-Za-z]{1,12}\])$/;

const unquote = (word: string): string => word.replace(/^["']+|["',;:]+$/g, '');

function maskTokens(text: string): string {
  return text
    .replace(
      /\b([a-z][a-z\d+]{1,20}:\/\/)(\S*@)?([^\s/?#"']*)([^\s"',]*)/gi,
      (_, scheme, user, host, rest) =>
        `${scheme}${user ? `${hidden}@` : ''}${host}${rest.length > 1 ? `/${hidden}` : rest}`,
    )
    .replace(/[\w.-]{1,64}:[^\s@/]+@/g, `${hidden}@`)
    .replace(/\$\w{1,2}\$\S+/g, hidden)
    .replace(/[A-Za-z\d+]{16,}|[\da-f]{8}-[\da-f-]{27}/g, (word) =>
      /\d/.test(word) || word.length > 31 ? hidden : word,
    );
}

/** For the service's own settings and log: hides all that follows the name of a secret, and what looks like one. */
export function maskLine(line: string): string {
  const named =
    /(?<![\w./-])(?:([\w.-]+)\\?["']?\s*[=:]\s*|(--[\w-]+|^\s*[\w.-]+|bearer|password|token)\s+|(-[pua](?![\w-]*=)|--user[ =]|Basic ))(?=\s*(\S+))/gi;
  for (const { 0: whole, 1: name, 2: word, 3: option, 4: value = '', index } of line.matchAll(
    named,
  )) {
    const isSecret =
      option !== undefined ||
      /^--user$/.test(name ?? word ?? '') ||
      secretName.test(name ?? word ?? '');
    if (isSecret && !/^(?:true|false)$/.test(unquote(value)) && !systemPath.test(unquote(value)))
      return maskTokens(line.slice(0, index + whole.length)) + hidden;
  }
  return maskTokens(line);
}

/** In another program's file anything may be a secret, so only names of settings, small numbers and paths are shown. */
export function maskForeignLine(line: string, unit: string): string {
  const [, name = '', rest = ''] =
    /^((?:export |Environment="?)?[A-Za-z_][\w.-]*(?:\s*=\s*|: +)(?=[^=]))?(.*)$/s.exec(
      maskLine(line.trim()),
    ) ?? [];
  const isPlain = (word: string) =>
    word === unit || [systemPath, plainValue, plainWord].some((pattern) => pattern.test(word));
  const words = rest.split(/\s+/).map((word) => (isPlain(unquote(word)) ? word : hidden));
  if (name === '' && words.length === 1 && /^\d+$/.test(rest)) return hidden;
  return name + words.filter((word, at) => word !== hidden || words[at - 1] !== hidden).join(' ');
}

export function isSecretPath(path: string): boolean {
  return /(?:secret|shadow|passwo|credential|token|revo[kc]|[._/-]keys?(?:[._-]|$))[^/]*$|\.(?:pem|crt|crl|p12|jks|keytab)$/i.test(
    path,
  );
}

/** Runbooks branch on the result lines, so quoted text must not contain one, nor anything that controls a terminal. */
export function quoteText(text: string): string {
  return text
    .replace(/[\p{C}\s]+/gu, ' ')
    .replace(
      /worth trying|ask the owner|nothing to try|would revert|restart needed|put back|to go back|still wrong|condition is over|could not measure/gi,
      (words) => words.replaceAll(' ', '-'),
    )
    .replace(/(refused|unchanged|suspect|symptom):/gi, '$1;')
    .replace(/(re)(verted)|(un)(done)/gi, '$1$3-$2$4')
    .slice(0, 300);
}

/** For text of a survey. */
export function quoteBytes(bytes: string): string {
  return quoteText(Buffer.from(bytes, 'latin1').toString());
}
