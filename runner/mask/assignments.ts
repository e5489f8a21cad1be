// Finds the values that a text gives to the name of a secret, in the syntax of any configuration file or command line.
import { classifyName, isNamedSecret, looksGenerated, namesSecret, secretStem } from './names.ts';
import type { Span } from './spans.ts';

/** Matches every name that may be that of a secret, such as `DB_PASSWORD`, `--api-key` or `smtp.pw`. */
const candidate = new RegExp(
  String.raw`(?<![\w.-])(?=[\w.-]{0,60}?(?:${secretStem.source}))[\w.-]{2,100}(?![\w.-])`,
  'gi',
);

/** A quoted text, or a word that ends before the next pair, as `a` does in `pwd=a;uid=b`. */
const value = String.raw`(?:"((?:[^"\\\n]|\\.){1,4000})"|'([^'\n]{1,4000})'|["']?((?:(?![;&,][\w.-]{1,40}(?: \w+)?=)[^\s"']|["'](?=\w)){1,4000}))`;

/** What may follow a name. The group that matches is the value. */
const syntaxes = {
  // `{\"password\":\"hunter2\"}`, which is JSON inside a string
  escaped: /\\{1,7}" ?: ?\\{1,7}"((?:[^"\\\n]|\\{1,7}[^"\\\n]){1,4000})/dy,
  // `name: DB_PASSWORD` above `value: hunter2`, as Kubernetes writes a variable, or the same as attributes in XML
  listed: new RegExp(
    String.raw`["']?,?\s{1,80}"?value"?[:=] {0,20}${value}|","value":${value}`,
    'diy',
  ),
  // `password=hunter2`, `"api_key": "hunter2"`, `define('DB_PASSWORD', 'hunter2')`
  assigned: new RegExp(
    String.raw`(?:(?:["']\]?)?[ \t]{0,40}(?:=>|:=|:|=(?= ))[ \t]{0,40}|(?:["']\]?)?[ \t]{0,40}=|(?<=\( ?['"]\w+)['"], ?(?=['"]))${value}`,
    'dy',
  ),
  // `<password>hunter2</password>`
  element: />([^<>\n]{1,400})<\//dy,
  // `--token hunter2`, `requirepass hunter2`
  spaced: new RegExp(String.raw`[ \t]{1,40}(?!-)${value}`, 'dy'),
};

type Syntax = keyof typeof syntaxes;

interface Assignment extends Span {
  readonly name: string;
  readonly syntax: Syntax;
  /** The line up to the name, or its last part if it is long. */
  readonly before: string;
  /** The rest of the line behind the value. */
  readonly after: string;
  readonly separator: string;
}

export function findAssignedSecrets(text: string): readonly Span[] {
  const spans: Span[] = [];
  for (const { 0: name, index } of text.matchAll(candidate)) {
    if (index < (spans.at(-1)?.to ?? 0)) continue;
    const assignment = classifyName(name) && readAssignment(text, name, index);
    if (!assignment) continue;
    const given = text.slice(assignment.from, assignment.to);
    if (isNamedSecret(name, given) && isSetting(assignment, given))
      spans.push({ from: assignment.from, to: assignment.to + measureFurtherWords(assignment) });
  }
  return spans;
}

/** Matches the punctuation of the text around a word, as in `(token=abc),`. */
const closing = /(?:`[^\w`]{0,3}|[,;)}\]]{1,4})$/;
const contextLength = 200;

function readAssignment(text: string, name: string, start: number): Assignment | undefined {
  const end = start + name.length;
  for (const [syntax, pattern] of Object.entries(syntaxes)) {
    pattern.lastIndex = end;
    const [from, last] = pattern.exec(text)?.indices?.slice(1).find(Boolean) ?? [];
    if (from === undefined || last === undefined) continue;
    const isQuoted = /["']/.test(text.charAt(from - 1)) && text[last] === text[from - 1];
    const to = isQuoted ? last : from + text.slice(from, last).replace(closing, '').length;
    return {
      name,
      syntax: syntax as Syntax,
      from,
      to,
      separator: text.slice(end, from),
      before:
        text
          .slice(Math.max(0, start - contextLength), start)
          .split('\n')
          .at(-1) ?? '',
      after: text.slice(to, to + contextLength).split(/\r?\n/, 1)[0] ?? '',
    };
  }
  return undefined;
}

/** Tells a setting from a message that only mentions a secret. */
function isSetting({ name, syntax, separator, before, after }: Assignment, given: string): boolean {
  if (syntax === 'spaced') return isOption(name) || isDirective(name, before, after);
  // Any program has keys and sessions, as in `session=backup-2026`.
  if (/^(?:key|session|sig)$/i.test(name) && name !== 'KEY') return /[A-Za-z\d]{16}/.test(given);
  if (!/^:[ \t]*$/.test(separator)) return true;
  // `password:  16 bytes`, as `kubectl describe` shows a Secret
  if (/^\d+$/.test(given) && /^ bytes\b/.test(after)) return false;
  // `/etc/db/cluster-secret: too short`, `PASS: test_1`, `arn:aws:secret:shop`
  if (before.endsWith('/') || name === 'PASS' || (separator === ':' && before.endsWith(':')))
    return looksGenerated(given) && separator === ':' && before.endsWith('/');
  if (isReason(name, before, given)) return false;
  // `for the token: see the vault`
  const isSentence = /^[A-Za-z][a-z]*$/.test(given) && /^:? [a-z]/i.test(after);
  return !(isSentence && (/\w $/.test(before) || classifyName(name) !== 'password'));
}

/** Matches the start of a message that ends with what an action has failed on, as in `failed to read the `. */
const failedAction =
  /\b(?:(?:error|failed)(?: while)? \w+ing|(?:failed|unable) to \w+|(?:cannot|can't|could not|couldn't) \w+) (?:(?!with |using )[\w-]+ ){0,3}$/i;

/** Returns true for `Throttled` in `error reading secret: Throttled`. A single word may well be a password, though. */
function isReason(name: string, before: string, given: string): boolean {
  const isPassword = classifyName(name) === 'password';
  const reason = isPassword ? /:$|(?:Error|Exception|Denied|Found)$/ : /:$|^[A-Za-z/.]+$/;
  return failedAction.test(before) && reason.test(given);
}

function isOption(name: string): boolean {
  return /^--\w|^-(?:password|token)$/.test(name) && name !== '--key';
}

/** Matches a line such as `password hunter2` or `requirepass hunter2`, but not `Password changed` or `token expired`. */
function isDirective(name: string, before: string, after: string): boolean {
  if (/^(?:requirepass|masterauth)$/.test(name)) return true;
  const isWholeLine = /^[\s+-]*$/.test(before) && /^["']?;?\s*$/.test(after);
  const isCompound = /[a-z][_-][a-z]/i.test(name) && (namesSecret(name) || name === 'secret_id');
  return (
    isWholeLine && (isCompound || (/^[a-z]+$/.test(name) && classifyName(name) === 'password'))
  );
}

/** A password that has a line to itself may have spaces, as in `password = two words`. A comment does not count. */
function measureFurtherWords({ name, separator, before, after }: Assignment): number {
  const hasOwnLine = /^[\s+-]*$/.test(before) && /^\s*[=:] +$/.test(separator);
  if (!hasOwnLine || classifyName(name) !== 'password') return 0;
  return /^(?: [^\s#=(]+)+(?=\s*$|\s+#)/.exec(after)?.[0].length ?? 0;
}
