// Formats times for readers. Always in UTC and labelled as such, because readers may be in different time zones.
import { chooseFormat, english } from '../labels/translate.ts';

/** Formats an RFC 3339 time as `24 Nov 2026, 02:10 UTC`. */
export function timeInWords(rfc3339: string, wording = english): string {
  return `${dayInWords(rfc3339, wording)}, ${new Date(rfc3339).toISOString().slice(11, 16)} UTC`;
}

/** A format takes far longer to create than to use. */
const dayFormats = new Map<string, Intl.DateTimeFormat>();

/** Formats an RFC 3339 time as `24 Nov 2026`. */
export function dayInWords(rfc3339: string, wording = english): string {
  const locale = chooseFormat(wording);
  const format =
    dayFormats.get(locale) ??
    new Intl.DateTimeFormat(locale, {
      day: 'numeric',
      month: 'short',
      year: 'numeric',
      timeZone: 'UTC',
    });
  dayFormats.set(locale, format);
  return format.format(new Date(rfc3339));
}
