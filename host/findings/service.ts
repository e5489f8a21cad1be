// A host's service as the findings see it: its unit with its failures, and its log without secrets. The functions are pure.
import type { HostBasics } from '../model/host.ts';
import type { LogLine } from '../model/journal.ts';
import { maskLikelySecrets } from '../model/mask.ts';
import { readNumber } from '../model/unit.ts';
import type { Exit, HostFacts, LogEntry } from './facts.ts';

export type LogFormat = {
  /** Without `.service`. */
  readonly unit: string;
  /** Returns the error that a line of the service's own log states, if it states one. */
  readonly findError: (text: string) => string | undefined;
};

/** A line of the journal as it was written, with its time in Unix milliseconds. */
type Entry = { readonly at: number; readonly text: string };

/** The last words of a process may reach the journal this long after the news of its end. */
const lateWordsMs = 500;
const longestError = 400;

const toEntry = ({ at, indent = '', text }: LogLine): Entry => ({
  at: at * 1_000,
  text: indent + text,
});

/** Returns null if the host has not said what time it is, or whether the service is active. */
export function viewBasics(host: HostBasics, format: LogFormat): HostFacts | null {
  const { clock, unit, properties } = host;
  if (clock === undefined || unit === null) return null;
  const failures = (readNumber(properties, 'NRestarts') ?? 0) + (unit.state === 'failing' ? 1 : 0);
  const exits = failures === 0 ? [] : listExits(host, clock.now, format).slice(-failures);
  return { clock: clock.offset, service: { ...unit, exits }, log: viewLog(host) };
}

/** Returns the failures, oldest first. `now` is the host's time. */
function listExits(host: HostBasics, now: number, format: LogFormat): readonly Exit[] {
  const events = host.failureLog.map(toEntry);
  const log = host.log.map(toEntry);
  return events.flatMap(({ at, text }, index) => {
    const result = /Failed with result '(.+)'/.exec(text)?.[1];
    if (result === undefined) return [];
    const start = events
      .slice(0, index)
      .findLastIndex((event) => /^Starting |Failed with result/.test(event.text));
    const run = events
      .slice(start + 1, index)
      .map((event) => event.text)
      .join('\n');
    const [, how, status] = /Main process exited, code=(\w+), (status=\S+)/.exec(run) ?? [];
    const since = events[start]?.at ?? 0;
    const ownLines = log.filter((entry) => entry.at >= since && entry.at <= at + lateWordsMs);
    const error = pickError(ownLines, format);
    return {
      at,
      agoMs: now - at,
      status: status ?? result,
      result,
      crashed: isCrash(result, how, status),
      outOfMemory: result === 'oom-kill' || /out of memory|Fatal.*OOM/i.test(error ?? ''),
      error,
    };
  });
}

function isCrash(result: string, how = 'exited', status = ''): boolean {
  // systemd has ended it, even if it then left in good order.
  if (result === 'timeout' || result === 'watchdog') return true;
  // 70 is an internal error, and a wrapper reports the signal of its child as 128 and more.
  return how !== 'exited' || /^status=(70|13\d)\b/.test(status);
}

function pickError(entries: readonly Entry[], { unit, findError }: LogFormat): string | null {
  const errors = entries
    .flatMap(({ text }) => findError(text) ?? findSetupError(text, unit) ?? [])
    .map((error) => maskLikelySecrets(error).slice(0, longestError));
  // systemd first says what is missing, and then that it could not run the task.
  return (
    errors.findLast((one) => !/^Failed to \w+ '[\w-]+' task/.test(one)) ?? errors.at(-1) ?? null
  );
}

/** Returns what systemd says if it cannot prepare the process. */
function findSetupError(text: string, unit: string): string | undefined {
  const prefix = `${unit}.service: `;
  const message = text.startsWith(prefix) ? text.slice(prefix.length) : '';
  return /^Failed (?:at step|to (?!kill))/.test(message) ? message : undefined;
}

/** Returns the log without the lines of the configuration that a syntax error quotes. */
function viewLog({ log }: HostBasics): readonly LogEntry[] {
  return log
    .map(toEntry)
    .filter(({ text }) => !/^\s*\d+: /.test(text))
    .map(({ at, text }) => ({ time: new Date(at).toISOString(), text: maskLikelySecrets(text) }));
}
