// Adds the rules that a browser does not load, so that its scripts stay small, to those of `forms.ts`.
import { argument, findForms } from './forms.ts';
import { findKubernetesData } from './kubernetes-data.ts';
import { isNoValue } from './names.ts';
import { compileForm, locateGroups, type Span } from './spans.ts';
import { findVendorTokens } from './vendor-tokens.ts';

/** What certain servers and programs print or read. In each of these, the group that matches is the secret. */
const serverForms = [
  // `1) "requirepass"` above `2) "hunter2"`, as Redis answers `CONFIG GET`. Into a pipe, it prints only the words.
  /\) "(?:requirepass|masterauth)"\r?\n *\d+\) "(.+)"|^(?:requirepass|masterauth)\r?\n(\S+)$/m,
  // `user default on >hunter2 ~*`, as in an ACL of Redis, which may also have `#` before a hash
  /(?<=(?:\buser \S+ (?:on|off)|\bSETUSER \S+)(?: \S+){0,20} ['"]?)(?:>([^\s"'`]+)|#([\da-f]{64}))/i,
  // `rocommunity hunter2`, as in `snmpd.conf`, and `rabbitmqctl change_password app hunter2`
  String.raw`\b(?:r[ow]community6?|snmp-server community|rabbitmqctl (?:\S+ ){0,4}(?:add_user|change_password|authenticate_user) \S+)[ \t]+${argument}`,
  // `"Type": "SecureString", "Value": "hunter2"`, as AWS prints a parameter in JSON, YAML or text
  /\bSecureString(?:",\s*"Value": ?"((?:[^"\\\n]|\\.)+)|\s+Value: (.+)|\t(?!\d+$)([^\t\n]+)\t\d+$)/m,
  // `"app" "hunter22"`, as in the `userlist.txt` of PgBouncer. Its verifiers have rules of their own.
  /^"[\w.@-]+" "(?!md5|SCRAM-)(?=[^"\n]*\d)(?=[^"\n]*[A-Za-z])(?![a-z\d-]+(?:[.-][a-z\d]+)")([^\s"]{8,200})"$/m,
  // `stats auth admin:hunter2` and `user admin insecure-password hunter2`, as in the settings of HAProxy
  /\bstats auth [^\s:]{1,64}:(\S+)|\binsecure-password (\S+)/,
  // `wsrep_sst_auth = sst:hunter2`, as Galera reads or shows it
  /\bwsrep[_-]sst[_-]auth[ \t|="']{1,80}[^\s:|"']{1,64}:([^\s"']+)/,
  // `jdbc:oracle:thin:scott/hunter2@db`
  /\bjdbc:oracle:\w+:[^\s/@:]{1,128}\/([^\s@]{1,200})@/,
  // `PASSWORD elastic = hunter2`, and `New value: hunter2` below the news of a reset, as Elasticsearch prints them
  /^PASSWORD \S+ = (\S+)$|\bpassword\b.{0,200}\r?\nNew value: (\S+)$/im,
  // `md53f9a…` and `*6BB4…`, the older verifiers of PostgreSQL and MySQL
  /\bmd5([\da-f]{32})\b|(?<![\w*])\*([\dA-F]{40})\b/,
  // `runbook guide production.3f9c…` and `runbook approve production.3f9c…`, whose keys open a journal and a request
  /\b(?:guide|approve)(?:\s+--[\w-]+(?:[ =]\S{1,200})?){0,4}\s+['"]?[A-Za-z][\w.-]{0,100}\.([\da-f]{16}|[\da-f]{32})(?![\w-]|\.\w)/,
].map(compileForm);

/** Returns the places of all secrets that are recognized without knowing them. They may overlap. */
export function findAllForms(text: string): readonly Span[] {
  return findForms(text, (plain) =>
    serverForms
      .flatMap((form) => locateGroups(form, plain))
      .filter(({ from, to }) => !isNoValue(plain.slice(from, to)))
      .concat(findKubernetesData(plain), findVendorTokens(plain)),
  );
}
