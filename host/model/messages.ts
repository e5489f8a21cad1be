// What a line of any program's log says: how grave it is, whose fault, and which request it answers. The functions are pure.

export type Level = 'error' | 'warning' | 'routine';

const levelNames =
  'emerg(?:ency)?|alert|crit(?:ical)?|fatal|panic|severe|err(?:or)?|warn(?:ing)?|notice|note|info|debug|trace|hint|detail|statement|context';
/** `level=info`, `"severity":"ERROR"` or `"s":"E"`. */
const levelField = new RegExp(
  String.raw`\b(?:level|lvl|severity|s)"?[:=] ?"?(${levelNames}|[DIWEF])\b`,
  'i',
);
/** `[error]`, `[core:warn]`, `<Notice>` or `warning:`. */
const markedLevel = new RegExp(String.raw`[[<:](${levelNames}) *[\]>]|\b(${levelNames}):`, 'i');
const capitalLevel = new RegExp(String.raw`\b(${levelNames.toUpperCase()})\b`);
/** `E0105 10:00:00.123456`, as programs in Go often write it. */
const letterLevel = /^([IWEF])\d{4} /;
/** `ValueError: no such key`, with which a runtime ends a trace. */
const exceptionName = /^[\w.]+(?:Error|Exception): /;
/** A level that stands further on is part of the message. */
const headLength = 120;

/** Returns the level that the program has given to a line, if it has given one. */
export function readLevel(text: string): Level | undefined {
  if (exceptionName.test(text)) return 'error';
  const head = text.slice(0, headLength);
  const [first] = [levelField, markedLevel, capitalLevel, letterLevel]
    .map((pattern) => pattern.exec(head))
    .filter((match) => match !== null)
    .toSorted((left, right) => left.index - right.index);
  const name = (first?.[1] ?? first?.[2])?.toLowerCase();
  if (name === undefined) return undefined;
  if (/^(?:e|f|emerg\w*|alert|crit\w*|fatal|panic|severe|err\w*)$/.test(name)) return 'error';
  return name.startsWith('w') ? 'warning' : 'routine';
}

const failure =
  /\b(?:errors?|fail(?:ed|s|ure|ing)?|fatal|panic|cannot|can't|could not|couldn't|unable|unexpected|invalid|denied|refused|timeout|timed out|no such|out of memory)\b|\w(?:Error|Exception)\b/i;
/** `0 errors`, `failed=0` or `"error":null`. */
const noFailure =
  /\b(?:0|no|without) (?:errors?|fail\w+)|\b(?:errors?|fail\w+)"?[:=] ?(?:0\b|null|false|"")/gi;

const stackFrame = /^\s*(?:at |File "|raise )/;

/** Returns the level of a line. One that has none is judged by its words. */
export function rateLine(text: string): Level {
  const level = readLevel(text);
  if (level !== undefined) return level;
  if (stackFrame.test(text)) return 'routine';
  const rest = text.replace(noFailure, '');
  return failure.test(rest) || isSystemFailure(rest) ? 'error' : 'routine';
}

/** The service has as many clients as it is allowed to take. */
export function isAboutCapacity(text: string): boolean {
  return (
    /too many|\b(?:reached|exceed(?:ed|s)|exhausted|not enough|reserved|limit)\b/i.test(text) &&
    /(?:clients|conn(?:ection)?s?|children|workers?|slots|threads|sessions)\b/i.test(text) &&
    !/too many (?:open files|auth)/i.test(text)
  );
}

/** The words of the C library, of runtimes and of proxies for a failure that no client can cause by a wrong request. */
const systemFailure =
  /No space left|[Dd]isk (?:is )?full|quota exceeded|[Rr]ead-only|Too many open files|Cannot allocate|[Oo]ut of (?:shared )?memory|Input\/output error|Permission denied(?! for)|Operation not permitted|Resource temporarily unavailable|[Cc]onnection refused|No route to host|is unreachable|resolution|not be resolved|not known|\bE(?:NOSPC|ROFS|MFILE|NOMEM|ACCES|CONNREFUSED|HOSTUNREACH)\b|upstream timed out|to upstream|[Ss]egmentation fault|segfault|(?:on|by) signal (?:4|6|7|9|11)\b|corrupt/;

export function isSystemFailure(text: string): boolean {
  return systemFailure.test(text) || isAboutCapacity(text);
}

const clientMistakes = [
  // A login that was refused.
  /authenticat|password|\blogin\b|credentials|unauthori[sz]ed|(?:access|permission|relay access) denied for|(?:invalid|unknown) user|preauth|no \S+ entry for host|forbidden/i,
  // A request for something that is not there, or one that makes no sense.
  /(?:relation|column|table|role|database|function|user|key) .{0,80}(?:does not|doesn't|already) exists?|syntax|duplicate (?:key|entry)|violates|unknown command|bad request|protocol .{0,20}(?:differ|mismatch)|malformed|client (?:sent|denied)|(?:invalid|incomplete|unsupported) .{0,20}(?:packet|protocol|method|header|format|URI)/i,
  // A client that has gone away.
  /(?:reset|closed) by (?:peer|remote)|broken pipe|aborted connection|client (?:prematurely |has )?(?:closed|timed out|disconnected)|(?:from|to) client\b|handshake|SSL connection|kex_/i,
];

/** The service is itself the client whose login or request is refused. */
const asClient =
  /\b(?:upstream|backend|primary|master|SQLSTATE)\b|connect\w* to (?!client)|\w(?:Error|Exception):/;

/** Any service that is open to the world logs these all day. */
export function isClientMistake(text: string): boolean {
  if (isSystemFailure(text) || asClient.test(text)) return false;
  return clientMistakes.some((pattern) => pattern.test(text));
}

/** A part of the service has given up. A program says that once, and is silent from then on. */
export function isLastWord(text: string): boolean {
  return (
    /\b(?:aborted|stopped|giving up|gave up|suspended|halted|is down|no \w+ available)\b/i.test(
      text,
    ) &&
    !/aborted connection|transaction is aborted|(?:request|connection) (?:was )?aborted/i.test(text)
  );
}

export function isRetry(text: string): boolean {
  return /\b(?:retry|retrying|reconnect(?:ing)?)\b/i.test(text);
}

export function isRecovery(text: string): boolean {
  return /\b(?:success\w*|succeeded|recovered|resumed?|resuming|restored|solved|(?:re)?connected|established|is up|back (?:up|online)|ready|complete[d]?|again)\b/i.test(
    text,
  );
}

/** A start is no success yet, but it does take back a last word. */
export function isNewStart(text: string): boolean {
  return /\b(?:(?:re)?start(?:ed|ing|s)|initiali[sz]ed)\b/i.test(text);
}

export type LoggedResponse = { readonly request: string; readonly status: number };

/** `"GET /cart?id=1 HTTP/1.1"`, or the fields of a structured line. The query is left out. */
const requestPath =
  /\b(?:GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS) (\/[^\s?"]*)|"(?:uri|url|path|request_uri|RequestPath)": ?"(\/[^\s?"]*)/;
/** After the request as in the common format, before the size as proxies have it, or as a field. */
const statusCode =
  /HTTP\/[\d.]+" ([1-5]\d\d)\b|\d ([1-5]\d\d) \+?\d+ .*"[A-Z]+ \/|status(?:_?code)?"?[:=] ?"?([1-5]\d\d)\b/i;

export function findRequest(text: string): string | undefined {
  const [, plain, structured] = requestPath.exec(text) ?? [];
  return plain ?? structured;
}

/** Returns undefined unless this is a line of an access log. */
export function readAnswer(text: string): LoggedResponse | undefined {
  const request = findRequest(text);
  const [, common, proxied, structured] = (request && statusCode.exec(text)) || [];
  const status = common ?? proxied ?? structured;
  return request && status ? { request, status: Number(status) } : undefined;
}

/** Returns what lines have in common that differ only in figures, identifiers, the names of files, and the request with its headers. */
export function generalize(text: string): string {
  const at = requestPath.exec(text)?.index ?? 0;
  const rest = at > headLength ? text.slice(0, at) : text.replace(requestPath, '');
  return rest.replace(/\?[^\s"]*|(?<=\/)[\w.-]+(?![\w./-])/g, '').replace(/\w*\d\w*|[.:-]/g, '');
}

/** This share of a line is its message, and the rest is its time, its level or the name of the program. */
const messageShare = 0.75;

/** Returns whether a line repeats another, as it does if a service logs both to the journal and to a file. */
export function isEcho(text: string, other: string): boolean {
  const [own = '', theirs = ''] = [text, other].map((one) => generalize(one).replace(/\W/g, ''));
  const length = Math.ceil(messageShare * Math.min(own.length, theirs.length));
  return own.slice(-length) === theirs.slice(-length);
}
