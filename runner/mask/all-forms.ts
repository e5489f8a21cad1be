// Adds the rules that a browser does not load, so that its scripts stay small, to those of `forms.ts`.
import { argument, findForms } from './forms.ts';
import { isNoValue } from './names.ts';
import { compileForm, locateGroups, type Span } from './spans.ts';
import { findTableSecrets } from './tables.ts';
import { findVendorTokens } from './vendor-tokens.ts';

/** What certain servers print or read. In each of these, the group that matches is the secret. */
const serverForms = [
  // `1) "requirepass"` above `2) "hunter2"`, as Redis answers `CONFIG GET`. Into a pipe, it prints only the words.
  /\) "(?:requirepass|masterauth)"\r?\n *\d+\) "(.+)"|^(?:requirepass|masterauth)\r?\n(\S+)$/m,
  // `user default on >hunter2 ~*`, as in an ACL of Redis, which may also have `#` before a hash
  /(?<=(?:\buser \S+ (?:on|off)|\bSETUSER \S+)(?: \S+){0,20} ['"]?)(?:>([^\s"'`]+)|#([\da-f]{64}))/i,
  // `rocommunity hunter2`, as in `snmpd.conf`, and `rabbitmqctl change_password app hunter2`
  String.raw`\b(?:r[ow]community6?|snmp-server community|rabbitmqctl (?:\S+ ){0,4}(?:add_user|change_password|authenticate_user) \S+)[ \t]+${argument}`,
  // `"Type": "SecureString", "Value": "hunter2"`, as AWS prints a parameter in JSON, YAML or text
  /\bSecureString(?:",\s*"Value": ?"((?:[^"\\\n]|\\.)+)|\s+Value: (.+)|\t(?!\d+$)([^\t\n]+)\t\d+$)/m,
  // `md53f9a…` and `*6BB4…`, the older verifiers of PostgreSQL and MySQL
  /\bmd5([\da-f]{32})\b|(?<![\w*])\*([\dA-F]{40})\b/,
].map(compileForm);

/** Returns the places of all secrets that are recognized without knowing them. They may overlap. */
export function findAllForms(text: string): readonly Span[] {
  return findForms(text, (plain) =>
    serverForms
      .flatMap((form) => locateGroups(form, plain))
      .filter(({ from, to }) => !isNoValue(plain.slice(from, to)))
      .concat(findTableSecrets(plain), findVendorTokens(plain)),
  );
}
