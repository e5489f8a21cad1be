/** Returns the current time in UTC, such as `2026-01-05T10:00:00.000Z`. */
export function timestamp(): string {
  return new Date().toISOString();
}

/** Unix milliseconds, only for a comparison with the times that another program has logged. */
export function wallClockMs(): number {
  return Date.now();
}
