// The time in which all generators of a load ran. Only then did the cluster have the whole rate. Pure.
import type { EncodedWindow } from './windows.ts';

type Share = {
  readonly plan: { readonly duration: number; readonly window: number };
  /** Unix milliseconds. */
  readonly startedAt: number;
  readonly measuredMs: number;
  readonly windows: readonly EncodedWindow[];
};

export type CommonTime = {
  /** 0 if they never ran at the same time. */
  readonly ms: number;
  /** Of the generator that ran longest. */
  readonly longestMs: number;
  /** Acknowledged operations a second, of all generators. */
  readonly rate: number;
  /** For each generator, its windows that reach into this time. */
  readonly windows: readonly (readonly EncodedWindow[])[];
};

/** Share of the run that generators may miss of each other, and the milliseconds that a short run gets instead. */
const spreadMax = 0.02;
const spreadMs = 500;

/** Undefined if the generators ran together from start to end. */
export function commonTimeOf(shares: readonly Share[]): CommonTime | undefined {
  const from = Math.max(...shares.map(({ startedAt }) => startedAt));
  const to = Math.min(...shares.map((share) => share.startedAt + sendingMs(share)));
  const longestMs = Math.max(...shares.map(sendingMs));
  const ms = Math.max(0, to - from);
  const allowed = Math.max(Math.min(spreadMs, longestMs / 2), longestMs * spreadMax);
  if (longestMs - ms <= allowed) return undefined;
  if (ms === 0) return { ms, longestMs, rate: 0, windows: [] };
  const parts = shares.map((share) => partWithin(share, from, to));
  const rate = parts.reduce((sum, { ok }) => sum + ok, 0) / (ms / 1_000);
  return { ms, longestMs, rate, windows: parts.map(({ windows }) => windows) };
}

/** A generator may be stopped early, or wait for answers after its end. */
function sendingMs({ plan, measuredMs }: Share): number {
  return Math.min(plan.duration, measuredMs);
}

/** Operations are due at an even pace, so a window that is cut counts in proportion. */
function partWithin(share: Share, from: number, to: number) {
  const { plan, startedAt, measuredMs } = share;
  const inside = share.windows.flatMap((window, index) => {
    const start = startedAt + index * plan.window;
    const end = Math.min(start + plan.window, startedAt + sendingMs(share));
    const overlap = Math.min(end, to) - Math.max(start, from);
    return overlap > 0 ? [{ window, ok: (window.ok * overlap) / (end - start) }] : [];
  });
  // Answers that came after the end lower the rate, as in a run of one generator.
  const inTime = sendingMs(share) / measuredMs;
  return {
    ok: inside.reduce((sum, { ok }) => sum + ok, 0) * inTime,
    windows: inside.map(({ window }) => window),
  };
}
