// Parses `250ms`, `1.5s`, `10m`, `1h30m`, the only format for durations in front matter, attributes and placeholders.

/** Milliseconds, or undefined if `text` is not a duration. */
export function parseDuration(text: string): number | undefined {
  if (!durationForm.test(text)) return undefined;
  let total = 0;
  for (const [, amount, unit] of text.matchAll(/(\d+(?:\.\d+)?)(ms|s|m|h)/g)) {
    total += Number(amount) * (milliseconds[unit ?? ''] ?? Number.NaN);
  }
  return total;
}

const durationForm = /^(?:\d+(?:\.\d+)?(?:ms|s|m|h))+$/;
const milliseconds: Readonly<Record<string, number>> = { ms: 1, s: 1000, m: 60_000, h: 3_600_000 };

/** Turns `1 hour 15 min` into `1h15m`. Other text stays as it is. */
export function abbreviateUnits(text: string): string {
  return text.replaceAll(
    /(\d) ?(h(?:ours?|rs?)?|m(?:in(?:ute)?s?)?|s(?:ec(?:ond)?s?)?)(?![a-z]) ?/gi,
    (_, digit: string, unit: string) => digit + unit.charAt(0).toLowerCase(),
  );
}

/** One day. Longer waits are mistakes, and timers overflow after 24.8 days. */
export const longestWaitMs = 24 * 3_600_000;

/** Like `parseDuration`, but only accepts values above zero and up to one day. */
export function parseWait(text: string): number | undefined {
  const ms = parseDuration(text);
  return ms !== undefined && ms > 0 && ms <= longestWaitMs ? ms : undefined;
}
