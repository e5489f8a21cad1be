// Saves all that an examination has collected, and examines it again later without a cluster.
import { maskLikelySecrets } from '../../../host/index.ts';
import { examineCluster, type Request, type Source } from './examine.ts';
import type { Facts } from './facts.ts';
import { printableReport } from './report.ts';
import type { Measurement } from './unexplained.ts';

export type SavedFacts = {
  readonly format: 1;
  readonly request: Request;
  /** `endedMs` is on a monotonic clock. */
  readonly looks: readonly { readonly facts: Facts; readonly endedMs: number }[];
  /** Absent if the looks have found a cause. */
  readonly measurement?: Measurement;
};

/** Returns a source that passes everything on, and a function that returns what has passed through it so far. */
export function tapSource(source: Source, request: Request) {
  const looks: SavedFacts['looks'][number][] = [];
  let measurement: Measurement | undefined;
  const tapped: Source = {
    clock: source.clock,
    async look(order) {
      const facts = await source.look(order);
      looks.push({ facts, endedMs: Math.round(source.clock.now()) });
      return facts;
    },
    async measure(facts) {
      measurement = await source.measure(facts);
      return measurement;
    },
  };
  const collected = (): SavedFacts => ({
    format: 1,
    request,
    looks,
    ...(measurement && { measurement }),
  });
  return { tapped, collected };
}

/** A replacer for `JSON.stringify`. A secret may stand where a path belongs, but certificates are public. */
export function hideSecrets(key: string, value: unknown): unknown {
  return typeof value === 'string' && key !== 'pem' ? maskLikelySecrets(value) : value;
}

/**
 * Checksums are only compared with each other. They are numbered, because they look like secrets, and would all be the
 * same once they are hidden.
 */
export function formatSavedFacts(saved: SavedFacts): string {
  const checksums: string[] = [];
  return JSON.stringify(saved, (key, value: unknown) => {
    if (value instanceof Map) return Object.fromEntries(value);
    if (typeof value !== 'string' || !/checksum$|^fingerprint$/i.test(key))
      return hideSecrets(key, value);
    if (!checksums.includes(value)) checksums.push(value);
    return `checksum-${checksums.indexOf(value) + 1}`;
  });
}

/** The text must come from `formatSavedFacts`. */
export function parseSavedFacts(text: string): SavedFacts {
  return JSON.parse(text, (key, value: unknown) => {
    // The facts of a node have metrics too, but only those of a measurement have a list of samples for each name.
    if (key !== 'readings' || !Array.isArray(value)) return value;
    return value.map((reading) => ({
      ...reading,
      metrics: new Map(Object.entries(reading.metrics)),
    }));
  });
}

/** The time that a further look is assumed to take, if the rules ask for more looks than were saved. */
const repeatedLookMs = 3_000;

/**
 * Resolves to what `doctor` prints for these facts, standard error first. If the rules look more often than they did,
 * the cluster is taken to stay as it was last seen.
 */
export async function replaySavedFacts({
  request,
  looks,
  measurement,
}: SavedFacts): Promise<string> {
  let lookCount = 0;
  let nowMs = 0;
  const source: Source = {
    clock: { now: () => nowMs, pause: async () => undefined },
    async look() {
      const saved = looks[Math.min(lookCount, looks.length - 1)];
      if (saved === undefined) throw new Error('The saved facts have no look');
      nowMs = lookCount < looks.length ? saved.endedMs : nowMs + repeatedLookMs;
      lookCount += 1;
      return saved.facts;
    },
    async measure() {
      if (measurement !== undefined) return measurement;
      throw new Error(
        'doctor finds no cause now, and no measurement was saved because it found one',
      );
    },
  };
  const progress: string[] = [];
  const { report } = await examineCluster(source, request, (line) => progress.push(line));
  return [...progress, printableReport(report, request.first)].join('\n');
}
