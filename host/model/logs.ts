// What a host's logs say: the service's last errors, who changed something, and what was taken back.
import { type Change, mentions } from './change.ts';
import { listFacts, readProperty, type Snapshot } from './snapshot.ts';

export type LogLine = { readonly at: number; readonly source: string; readonly text: string };
export type PastRevert = {
  readonly at: number;
  readonly isUndone: boolean;
  readonly who: string;
  readonly id: string;
  readonly object: string;
  readonly keys: readonly string[];
};

const trouble =
  /error|fail|fatal|panic|cannot|could not|unexpected|invalid|denied|refus|timeout|timed out|kill|unmet|warn|no such|status=|out of memory/i;

function parseLog(now: Snapshot, kind: string): readonly LogLine[] {
  return listFacts(now, kind).flatMap((line) => {
    const [, at, source = '', text = ''] = /^(\d+\.\d+) ([^\s:[]+)\S*: +(.*)/s.exec(line) ?? [];
    return at === undefined ? [] : { at: Number(at), source, text };
  });
}

/** The last line before an exit is often only an effect of the one before. */
function joinLastBurst(lines: readonly LogLine[]): LogLine | undefined {
  const last = lines.at(-1);
  const texts = lines.filter(({ at }) => at > (last?.at ?? 0) - 0.5).map(({ text }) => text);
  return last && { ...last, text: [...new Set(texts)].slice(-4).join(' / ') };
}

/** Those of the present run, and of the one that failed just before. Oldest first. */
export function listErrors(now: Snapshot): readonly LogLine[] {
  const lines = parseLog(now, 'log');
  const isRunning = readProperty(now, 'SubState') === 'running';
  const hasFailed = /^(?:failed|auto-restart)/.test(readProperty(now, 'SubState'));
  const starts = lines.filter(
    ({ source, text }) => source === 'systemd' && /^Start(?:ing|ed) /.test(text),
  );
  const lastOrder = lines.findLast(
    ({ source, text }, at) =>
      source === 'systemd' &&
      /^Stopped /.test(text) &&
      !lines[at - 1]?.text.includes('Scheduled restart'),
  );
  const since = Math.max(starts.at(-4)?.at ?? 0, lastOrder?.at ?? 0, isRunning ? now.at - 900 : 0);
  // A service that gives its lines priorities has said which of them count.
  const lastOwn = lines.findLast(({ source }) => source !== 'systemd')?.at ?? 0;
  const severe = joinLastBurst(
    parseLog(now, 'severe').filter(
      ({ at, source }) => source !== 'systemd' && at >= Math.max(since, lastOwn - 10),
    ),
  );
  const counted =
    severe && !isRunning
      ? [...lines.filter(({ source }) => source === 'systemd'), severe].sort(
          (left, right) => left.at - right.at,
        )
      : lines;
  return counted
    .filter(({ at, text }) => at >= since && !/level"?[:=] ?"?(?:info|debug)/i.test(text))
    .filter(
      ({ source, text }) =>
        trouble.test(text) ||
        (!isRunning && source !== 'systemd' && (severe !== undefined || hasFailed)),
    )
    .slice(-60);
}

/** The service's own words say more than systemd's. */
export function pickLastError(errors: readonly LogLine[]): string | undefined {
  const recent = errors.filter(({ at }) => at > (errors.at(-1)?.at ?? 0) - 2);
  const own = recent.filter(({ source }) => source !== 'systemd');
  const plain = own.filter(({ text }) => !text.startsWith('{'));
  return (plain.find(({ text }) => trouble.test(text)) ?? plain[0] ?? own.at(-1) ?? recent[0])
    ?.text;
}

/** Arguments may be secrets, so only the program is named. */
export function createAuthorSearch(
  now: Snapshot,
): (change: Change, since: number, at?: number) => { who: string; at: number } | undefined {
  const calls = parseLog(now, 'sudo').filter(
    ({ text }) =>
      !/COMMAND=\S*\/(?:cat|test|ls|grep|stat|true|readlink|journalctl)\b| (?:show|status|list|is-\w+)\b/.test(
        text,
      ),
  );
  return ({ object, diff }, since, at) => {
    const words = /[/:]/.test(object)
      ? [object.replace(/^\w+:|\.service$|\/$/g, '')]
      : (diff.join(' ').match(/\d+(?:\.\d+){3}/g) ?? []);
    const possible = calls.filter((call) => call.at >= since && call.at <= (at ?? now.at) + 0.1);
    const naming = possible.findLast(
      ({ text }) =>
        (!object.startsWith('unit:') ||
          /COMMAND=\S*(?:systemctl|systemd-run|service) /.test(text)) &&
        words.some((word) => mentions(text, word)),
    );
    const call = naming ?? possible.findLast((one) => at !== undefined && one.at > at - 2);
    const [, user, program] = /^([\w.@-]+) :.*?COMMAND=\S*\/([\w.-]+)/.exec(call?.text ?? '') ?? [];
    if (call === undefined || user === undefined) return undefined;
    return {
      who: naming ? `${user} (sudo ${program})` : `perhaps ${user} (sudo ${program} at that time)`,
      at: call.at,
    };
  };
}

/** The last event of each change. */
export function listPastReverts(now: Snapshot): readonly PastRevert[] {
  const events = listFacts(now, 'history').map((line) => {
    const [at, verb, who = '', id = '', object = '', , ...keys] = line.split('\t');
    return { at: Number(at), isUndone: verb === 'undone', who, id, object, keys };
  });
  return [...new Map(events.map((event) => [event.id, event])).values()];
}
