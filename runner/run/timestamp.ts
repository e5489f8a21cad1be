/** As `toISOString`, whose first call loads the local time zone without needing it. */
export function timestamp(date = new Date()): string {
  const digits = (value: number, count = 2): string => String(value).padStart(count, '0');
  const day = `${date.getUTCFullYear()}-${digits(date.getUTCMonth() + 1)}-${digits(date.getUTCDate())}`;
  const time = `${digits(date.getUTCHours())}:${digits(date.getUTCMinutes())}:${digits(date.getUTCSeconds())}`;
  return `${day}T${time}.${digits(date.getUTCMilliseconds(), 3)}Z`;
}

/** Unix milliseconds, only for a comparison with the times that another program has logged. */
export function wallClockMs(): number {
  return Date.now();
}
