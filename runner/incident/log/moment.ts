// Reads a moment that a reader has typed. A parameter's pattern does not know the calendar.

/** Matches a date and a time with its zone, such as `2026-01-05 09:59 UTC` or `2026-01-05T10:59:00+01:00`. */
const written = /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d(?::[\d.]+)?) ?(?:UTC|GMT|Z|([+-]\d\d):?(\d\d))$/i;

/** Returns Unix milliseconds, or undefined if the text is neither Unix seconds nor an existing time with its zone. */
export function readMoment(text: string): number | undefined {
  if (/^\d{10}$/.test(text)) return Number(text) * 1000;
  const [, date, time, hours = '+00', minutes = '00'] = written.exec(text) ?? [];
  // JavaScript takes February 30 for a day in March.
  if (date === undefined || !new Date(date).toJSON()?.startsWith(date)) return undefined;
  const ms = Date.parse(`${date}T${time}${hours}:${minutes}`);
  return Number.isNaN(ms) ? undefined : ms;
}
