// Finds secrets by their form, or by what stands before them. Pure, and also runs in browsers.
import { findAssignedSecrets } from './assignments.ts';
import { isNoValue, looksGenerated } from './names.ts';
import { findRandomWords } from './random-words.ts';
import { compileForm, locateGroups, type Span } from './spans.ts';
import { findTableSecrets } from './tables.ts';

/** Formats that only secrets have. */
export const tokenFormats = [
  /\b(?:AKIA|ASIA)[0-9A-Z]{16}\b/,
  /\b(?:gh[pousr]|npm|hf|shp(?:at|ss|ca|pa)|do[opr]_v1|lin_api|glsa|glc)_[A-Za-z\d]{30,}\w*/,
  /\bgithub_pat_\w{22,}/,
  /\bgl(?:pat|rt|dt|ptt)-[\w-]{20,}/,
  /\b(?:xox[abeprs]|xapp)-[\w-]{10,}/,
  /\b(?:[sr]k_(?:live|test)|whsec)_\w{16,}/,
  /\b(?:sk-(?:ant|proj)|pypi|tskey)-[\w-]{20,}/,
  /\b(?:hv[sbr]|ya29|SG\.[\w-]{16,30})\.[\w-]{20,}/,
  /\bAIza[\w-]{35}/,
  /\bAGE-SECRET-KEY-1[A-Z\d]{20,}/,
  /(?<![\w-])eyJ[\w-]{10,}\.eyJ[\w-]{10,}\.[\w-]{10,}/,
  /-----BEGIN (?:[A-Z]+ )?PRIVATE KEY(?: BLOCK)?-----[\s\S]*?(?:-----END [A-Z ]+-----|$)/,
];

/** A word or a quoted text, as in `hunter2` or `"a b"`. */
export const argument = String.raw`(?!-)(?:"([^"\n]{1,400})"|'([^'\n]{1,400})'|([^\s"'\x60]+))`;

/** Programs that take a password after a short option, which means something else to others, as `-p` does to `ssh`. */
const passwordOptions = [
  // `mysqldump -phunter2`. With a space, the next word is a database.
  { programs: String.raw`mysql\w*|mariadb[\w-]{0,20}|7za?`, option: '-p' },
  { programs: String.raw`sshpass|mongo\w*|cqlsh|mydumper|login`, option: '-p ?' },
  { programs: '(?:redis|valkey|keydb)-(?:cli|benchmark)', option: '-a ' },
  { programs: String.raw`ldap\w+`, option: '-w ?' },
  { programs: String.raw`sqlcmd|ipmitool|mosquitto_\w+|zip|unzip`, option: '-P ?' },
  { programs: 'snmp(?:get|walk|bulkwalk|set)', option: '-c ?' },
];

/** In each of these, the group that matches is the secret. */
const forms = [
  ...tokenFormats.map(({ source }) => `(${source})`),
  // The first such option in the program's command, which ends at a pipe or the next command.
  ...passwordOptions.map(
    ({ programs, option }) =>
      String.raw`\b(?:${programs})(?= )(?:(?! ${option})[^\n|;&]){0,300} ${option}${argument}`,
  ),
  // `shop_key_abc123`, but not a setting such as `api_key_path` or `api_key_sha256`
  /(?<![a-z])([a-z]{1,30}_key_(?!(?:sha\d+|base64|ed25519)\b)(?=[a-z]*[A-Z\d])[A-Za-z\d]{6}[\w-]*)/,
  // `WITH PASSWORD 'hunter2'`, `IDENTIFIED BY 'hunter2'`
  /\b(?:PASSWORD|IDENTIFIED(?: WITH \w+)? BY)(?: E?|\()'((?:[^'\n]|''){1,400})'/i,
  // `machine db login app password hunter2`, as in `.netrc`
  /\b(?:machine[ \t]+\S+|login[ \t]+\S+|default)[ \t]+password[ \t]+(?:"([^"\n]+)"|([^\s`]+))(?=[ \t]*(?:$|`|login|account|machine|port))/m,
  // `db:5432:shop:app:hunter2`, as in `.pgpass`, but not `app.log:5123:ERROR:root:disk is full` from `grep -Hn`
  /(?<![^\s`"':])[\w./*+-]{1,253}(?<!\.(?:log|out|txt)[.\d]*):(?:\*|[56]\d{3}|\d{1,2}432):(?!(?:DEBUG|INFO|WARN(?:ING)?|ERROR|CRITICAL|FATAL):)(?:\*|[A-Za-z_][\w.$-]*):(?:\*|[A-Za-z_][\w.@$-]*):(?![\da-f]{0,4}:)([^\s`"]+(?: [^\n`"]*$)?)/m,
  // The same with any other port, which only counts as a whole line.
  /^(?:\S{0,200}pgpass:)?[\w./+-]{1,253}(?<!\.(?:log|out|txt)[.\d]*):[1-9]\d{3,4}:(?!(?:DEBUG|INFO|WARN(?:ING)?|ERROR|CRITICAL|FATAL):)(?:\*|[A-Za-z_][\w.$-]*):(?:\*|[A-Za-z_][\w.@$-]*):(?![a-z]+$|[\da-f:]+$)(\S+)$/m,
  // `Uid=app;Password=two words;`, as in a connection string
  /(?<=^|;) ?(?:Password|Pwd)=([^;\n"'=]{1,200});/im,
  // `password: |` above an indented line, as in YAML
  /(?:password|passphrase|secret|token): [|>][+-]?\r?\n[ \t]+(\S[^\r\n]*)/i,
  // `| password | hunter2 |`, as in a table of names and values
  /^\| *[\w.]{0,60}(?:password|secret|token) *\| *([^\s|]+) *\|$/m,
  // `Unseal Key 1: hunter2`, as Vault prints it
  /\b(?:Unseal|Recovery) Key(?: \d+)?: (\S{16,})/,
  // `curl -u admin:hunter2`, but not the user and group in `docker run -u 1000:1000`
  /\b(?:curl|etcdctl) (?:[^\n|;&]{0,300}? )??(?:-[A-Za-z]{0,5}[uU] ?|--(?:proxy-)?user[ =])["']?[^\s:"']{0,64}:([^\s"'`]+)/,
  // `/var/lib/php/sessions/sess_k3j5…`, whose name lets anybody take over the session
  /\bsess(?:ion)?[_-](?=[A-Za-z,-]{0,60}\d)([A-Za-z\d,-]{19,}[A-Za-z\d])(?<![\da-f]{4}-[\da-f]{12})/,
  // `?X-Amz-Signature=ab12…`, with which anybody can use the address
  /[?&](?:X-(?:Amz|Goog)-)?Signature=([\w%+/=-]{16,})/i,
  // `openssl rsa -passin pass:hunter2`
  /-pass(?:in|out)? pass:([^\s`]+)/,
  // `app:hunter2@tcp(db:3306)/shop`, as Go's driver for MySQL takes it
  /\w:([^\s:]{1,200})@(?:tcp|unix)\(/,
  // `Authorization: Basic aHVudGVy`, `Cookie: a=1; b=2`
  /\bAuthorization["']?: ?["']?(?:Bearer|Basic|token|ApiKey|Negotiate) ([^\s"'`]+)/i,
  /\bBearer (?![a-z]+\b(?![\w.-]))([^\s"'`]+)/,
  /\bCookie: ([^\s"'`;]+(?:; [^\s"'`;]+)*)/i,
  // `postgres://app:hunter2@db`
  /:\/\/[^\s/:@]{0,200}:([^\s/]{1,400})@(?!sha256:)/,
  // The same with a slash in the password, which must not begin like a port and a path
  /:\/\/[\w.%+-]{0,200}:(?!\d*\/)([^\s"',@]{1,400})@(?!sha256:)/,
  // `https://hunter22@git.example`, where a token stands in the place of the user
  /\bhttps?:\/\/(?=[A-Za-z_-]{0,60}\d)(?:([\w-]{8,200})@|([\w-]{20,200}):[^\s/]{0,400}@)/,
  // `https://hooks.slack.com/services/T0/B0/x`, and the webhooks of other chats and pagers
  /\bhooks\.(?:slack|slack-gov|zapier)\.com\/[a-z]+\/([\w/-]{8,})/,
  /:\/\/[^\s"'`]{1,200}?\/(?:(?:incoming)?(?:web)?hook(?:s|b2)?|integrations?(?:\/v1\/\w+)?)\/(?=[\w@/-]{0,200}?(?=[A-Za-z-]{0,40}\d)[\w-]{16})([\w@/-]+)/i,
  /\b(?:discord(?:app)?\.com\/api\/webhooks\/|api\.telegram\.org\/bot|hc-ping\.com\/)([\w:/-]{16,})/,
  // `$6$salt$hash`, as in `/etc/shadow`, and the verifier of a role in PostgreSQL
  /(\$(?:[156y]|2[aby]|apr1|argon2id?)\$[\w./=,+-]{1,64}\$[\w./=,+$-]{16,})/,
  /\bSCRAM-SHA-256\$(\d+:[\w+/=$:]{16,})/,
].map(compileForm);

/** Matches a secret in a sentence, as in `the password is hunter22` or `password for root@db: hunter22`. */
const inSentence =
  /\b(?:password|passphrase|token|api key(?= is))(?:(?: is generated)? for (?:the )?(?:user |account |role )?\S{1,80}(?: user)?(?::| is:?| was)| is:?| was| to)?[ \t]{1,40}["'`]?([^\s"'`]*[^\s"'`.,;:)])/dgi;

type Finder = (text: string) => readonly Span[];

/**
 * Returns the places of all secrets that are recognized without knowing them. They may overlap. `findMore` brings the
 * rules that a browser does not load.
 */
export function findForms(text: string, findMore: Finder = () => []): readonly Span[] {
  const find: Finder = (plain) => findInPlainText(plain).concat(findMore(plain));
  return text.includes('\x1b') ? findInColoredText(text, find) : find(text);
}

function findInPlainText(text: string): readonly Span[] {
  const read = ({ from, to }: Span): string => text.slice(from, to);
  return [
    forms.flatMap((form) => locateGroups(form, text)).filter((span) => !isNoValue(read(span))),
    locateGroups(inSentence, text).filter(
      (span) => looksGenerated(read(span)) && !isNoValue(read(span)) && !read(span).includes('='),
    ),
    findAssignedSecrets(text),
    findTableSecrets(text),
    findRandomWords(text),
  ].flat();
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: it matches the codes that color a terminal's text
const colorOrCharacter = /\x1b\[[\d;]{0,40}[mK]|(.)/gs;

/** `grep --color` and `jq -C` put codes between a name and its value. */
function findInColoredText(text: string, find: Finder): readonly Span[] {
  const places: number[] = [];
  const plain = text.replaceAll(
    colorOrCharacter,
    (_, character: string | undefined, at: number) => {
      if (character !== undefined) places.push(at);
      return character ?? '';
    },
  );
  return find(plain).map(({ from, to }) => ({
    from: places[from] ?? 0,
    to: (places[to - 1] ?? 0) + 1,
  }));
}
