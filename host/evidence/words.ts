// How the screen writes times, sizes and lists, and how it quotes a log.
import { maskLikelySecrets, quoteText } from '../model/mask.ts';

const halfDaySeconds = 43_200;

/** Returns `03:02`, in UTC, with the date if that could be unclear. Both times are Unix seconds. */
export function formatClock(at: number, now: number): string {
  const text = new Date(1_000 * at).toISOString();
  const time = text.slice(11, 16);
  return Math.abs(now - at) < halfDaySeconds ? time : `${text.slice(0, 10)} ${time}`;
}

export function formatTimes(count: number): string {
  return count === 1 ? 'once' : `${count} times`;
}

/** Returns `a`, `a and b`, or `a, b and c`. */
export function joinNames(names: readonly string[]): string {
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
}

/** The fields of a line of JSON before its message, as in `{"time":"…","level":"warn",`. */
const leadingFields = /^\{.*?(?="(?:message|msg)":)/;

/** The words stay as they are, so that a search of the log finds them. */
export function quoteLog(text: string): string {
  return quoteText(maskLikelySecrets(text).replace(leadingFields, '…'));
}

/** Returns the words of a command that shows the end of a log file, or else of the unit's journal. */
export function formatLogWords(file: string | undefined, unit: string): readonly string[] {
  if (file !== undefined) return ['sudo', 'tail', '-n', '20', file];
  return ['sudo', 'journalctl', '-u', unit, '-n', '20', '--no-pager'];
}
