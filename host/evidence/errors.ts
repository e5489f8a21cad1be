// Reads the logs of a running service, and tells the errors that still hold from noise and from those that are over.
import { groupBy, mentions } from '../model/change.ts';
import type { LogLine } from '../model/journal.ts';
import {
  findRequest,
  generalize,
  isAboutCapacity,
  isClientMistake,
  isRetry,
  isSystemFailure,
  rateLine,
  readAnswer,
  readLevel,
} from '../model/messages.ts';
import { daySeconds, readProperty } from '../model/snapshot.ts';
import { listAnswers } from './answers.ts';
import { isAtCapacity } from './capacity.ts';
import {
  burstSeconds,
  type Event,
  findLastAnswer,
  isEnding,
  isOver,
  noConnection,
} from './recovery.ts';
import type { Scene } from './scene.ts';

/** The lines that say the same, oldest first. */
export type Message = {
  readonly lines: readonly LogLine[];
  readonly last: LogLine;
  /**
   * A `fault` says that the service keeps failing. A `mistake` is a client's, and an `unclear` one has not come often enough,
   * or not lately enough, to say which it is.
   */
  readonly kind: 'fault' | 'mistake' | 'unclear';
};

/** Older lines are about something else, unless they are a last word. */
const recentSeconds = 15 * 60;
/** An error that has stayed away for this long, and for twice its longest pause, may be over. */
const quietSeconds = 3 * 60;
/** What a service logs this soon after its start is about the start. */
const startSeconds = 5;
/** An error of a kind that we do not know must come more often than a known one. */
const repeatsMin = { known: 2, unknown: 3 };

/** A part may give up again after a restart, but a message that has come more often than this is no last word. */
const lastWordsMax = 3;

/** `Reloaded db.service`, or `received SIGHUP, reloading configuration`. */
const reloadReport = /^Reloaded |SIGHUP|\b(?:reload(?:ed|ing)|reconfiguring)\b/i;

/** Returns when the service last read its settings, which is at its start or at a reload that has not failed. */
export function findLastLoad({ now, properties, activity }: Scene): number {
  const started = Number(readProperty(now, 'Started'));
  if (properties['ReloadResult'] !== 'success') return started;
  const reload = activity.service.log.findLast(
    ({ text }) => reloadReport.test(text) && rateLine(text) !== 'error',
  );
  return Math.max(started, reload?.at ?? 0);
}

/** Returns what the service has logged since it read its settings. PAM logs about every login, including ours. */
export function listOwnLines(scene: Scene): readonly LogLine[] {
  const since = findLastLoad(scene);
  const own = scene.activity.processes.filter(({ unit }) => unit === scene.ownUnit);
  // Many logs have only whole seconds. In the second of a start, the id of a process tells the runs apart.
  const isOfThisRun = (at: number, text: string) =>
    at >= since || (at === Math.floor(since) && own.some(({ pid }) => mentions(text, String(pid))));
  return scene.activity.service.log.filter(
    ({ at, source, text }) =>
      isOfThisRun(at, text) && source !== 'systemd' && !text.startsWith('pam_'),
  );
}

/** Returns whether lines have come often enough, and lately enough, to say that they keep coming. */
export function keepsComing(lines: readonly LogLine[], countMin: number, now: number): boolean {
  const times = lines.map(({ at }) => at).filter((at) => at > now - recentSeconds);
  const pauses = times.slice(1).map((at, index) => at - (times[index] ?? at));
  const silence = now - (times.at(-1) ?? 0);
  return times.length >= countMin && silence <= Math.max(quietSeconds, 2 * Math.max(0, ...pauses));
}

/** Returns the errors and warnings of the present run that are not over, in the order of their last lines. */
export function listOpenMessages(scene: Scene): readonly Message[] {
  const log = listOwnLines(scene).filter(({ text }) => readAnswer(text) === undefined);
  const answers = listAnswers(listOwnLines(scene));
  const complaints = log.filter(({ text }) => rateLine(text) !== 'routine' || isEnding(text));
  const events = [...groupBy(complaints, ({ text }) => generalize(text)).values()].map(
    (lines): Event => {
      const last = lines.at(-1) ?? lines[0];
      const burst = complaints.filter(({ at }) => Math.abs(at - last.at) <= burstSeconds);
      return { lines, last, burst, later: log.slice(log.indexOf(last) + 1), answers };
    },
  );
  const over = events.filter((event) => isOver(event, scene));
  // An error that gives no reason ends with the one beside it that does.
  const reasons = over.flatMap(({ lines }) => lines).filter(({ text }) => isSystemFailure(text));
  const isExplained = ({ last, burst }: Event) =>
    !isSystemFailure(last.text) && burst.some((line) => reasons.includes(line));
  return events
    .filter((event) => !over.includes(event) && !isExplained(event))
    .flatMap((event): readonly Message[] => {
      const kind = judge(event, scene);
      return kind === undefined ? [] : [{ lines: event.lines, last: event.last, kind }];
    })
    .toSorted((left, right) => log.indexOf(left.last) - log.indexOf(right.last));
}

function judge(event: Event, scene: Scene): Message['kind'] | undefined {
  const { lines, last } = event;
  const isFromStart = last.at < findLastLoad(scene) + startSeconds;
  if (holdsHoweverOld(event, isFromStart, scene)) return 'fault';
  if (last.at < scene.now.at - recentSeconds) return undefined;
  const isKnown = isSystemFailure(last.text);
  const isRepeated = keepsComing(lines, repeatsMin[isKnown ? 'known' : 'unknown'], scene.now.at);
  if (isMistake(event)) return isRepeated ? 'mistake' : undefined;
  if (isFromStart && isAboutStart(last, scene))
    return readLevel(last.text) === 'error' ? 'unclear' : undefined;
  if (isKnown || rateLine(last.text) === 'error') return isRepeated ? 'fault' : 'unclear';
  return isRepeated ? 'unclear' : undefined;
}

/** Many services complain when they start, and then work. */
function isAboutStart({ at, text }: LogLine, scene: Scene): boolean {
  if (findRequest(text) !== undefined) return false;
  const isAtOnce = at < findLastLoad(scene) + burstSeconds;
  return rateLine(text) !== 'error' || (isAtOnce && !isSystemFailure(text));
}

function holdsHoweverOld(event: Event, isFromStart: boolean, scene: Scene): boolean {
  const { lines, last, burst } = event;
  if (isAboutCapacity(last.text)) return isAtCapacity(last.text, scene);
  // What is said often, or about one request, has not ended anything.
  if (lines.length > lastWordsMax || findRequest(last.text) !== undefined) return false;
  if (isAboutSettings(last, scene)) return true;
  const isError = ({ text }: LogLine) => rateLine(text) === 'error';
  // The reason for a last word stands beside it, and may sound like a client's mistake.
  if (isError(last) && burst.some((line) => isError(line) && isEnding(line.text))) return true;
  return (isEnding(last.text) && !isFromStart) || isStillTrying(event, scene);
}

/** A service that cannot read a file of its settings may go on without it. */
function isAboutSettings({ text }: LogLine, { context }: Scene): boolean {
  if (rateLine(text) !== 'error' || isClientMistake(text)) return false;
  return context.config.some((path) => mentions(text, path));
}

/** Some services say only once that they cannot reach another, and go on trying in silence. */
function isStillTrying({ last, later }: Event, { now }: Scene): boolean {
  const isLoss = readLevel(last.text) === 'error' && noConnection.test(last.text);
  const isSilent = later.every(({ at }) => at < last.at + burstSeconds);
  return isLoss && isRetry(last.text) && isSilent && last.at > now.at - daySeconds;
}

function isMistake(event: Event): boolean {
  const { last, later } = event;
  if (isSystemFailure(last.text)) return false;
  const status = findLastAnswer(event)?.status;
  if (status !== undefined) return status < 500;
  // A web server finds no file for a request, or a database quotes the statement that it has refused.
  const isNotFound =
    findRequest(last.text) !== undefined && /no such file|not found/i.test(last.text);
  const isQuoted = later
    .slice(0, 3)
    .some(({ at, text }) => at - last.at < burstSeconds && /\b(?:STATEMENT|QUERY):/.test(text));
  return (
    isNotFound || isClientMistake(last.text) || (isQuoted && !/timeout|could not/.test(last.text))
  );
}
