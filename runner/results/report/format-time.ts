// Formats durations and counts for people.

/** `7 ms`, `1.2 s`, `3 min 05 s`. */
export function formatTime(ms: number): string {
  if (ms < 999.5) return `${Math.round(ms)} ms`;
  if (ms < 59_950) return `${(ms / 1000).toFixed(1)} s`;
  const seconds = Math.round(ms / 1000);
  const minutes = `${Math.floor(seconds / 60)} min`;
  return seconds % 60 === 0 ? minutes : `${minutes} ${String(seconds % 60).padStart(2, '0')} s`;
}

/** For estimates: `about 3 min`, `about 40 s`. */
export function formatRoughTime(ms: number): string {
  if (ms >= 90_000) return `about ${Math.round(ms / 60_000)} min`;
  return ms <= 10_000 ? 'a few seconds' : `about ${Math.ceil(ms / 10_000) * 10} s`;
}

/** `1 step`, `2 steps`. */
export function count(number: number, word: string): string {
  return `${number} ${word}${number === 1 ? '' : 's'}`;
}

/** An RFC 3339 time in UTC as `2026-01-05 10:00 UTC`. */
export function formatDate(time: string): string {
  return `${time.slice(0, 10)} ${time.slice(11, 16)} UTC`;
}
