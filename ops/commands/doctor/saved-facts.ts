// Saves all that an examination has collected, and examines it again later without a cluster.
import { maskLikelySecrets } from '../../../host/index.ts';
import type { AlertState } from './evidence/opening.ts';
import { examineCluster, type Request, type Source } from './examine.ts';
import type { Facts } from './facts.ts';
import type { Surroundings } from './inspect.ts';
import { formatExamination } from './screen.ts';
import type { Measurement } from './unexplained.ts';

export type SavedFacts = {
  readonly format: 1;
  readonly request: Request;
  /** `endedMs` is on a monotonic clock. */
  readonly looks: readonly { readonly facts: Facts; readonly endedMs: number }[];
  /** Absent if the looks have found a cause. */
  readonly measurement?: Measurement;
  readonly surroundings?: Surroundings;
  /** Absent unless an alert was given and the glance did not show it. */
  readonly alert?: AlertState;
};

/** Returns a source that passes everything on, and a function that returns what has passed through it so far. */
export function tapSource(source: Source, request: Request) {
  const looks: SavedFacts['looks'][number][] = [];
  let measurement: Measurement | undefined;
  let surroundings: Surroundings | undefined;
  let alert: AlertState | undefined;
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
    async inspect(facts) {
      surroundings = await source.inspect(facts);
      return surroundings;
    },
    async measureAlert(name, isLastSymptom) {
      alert = await source.measureAlert(name, isLastSymptom);
      return alert;
    },
  };
  const collected = (): SavedFacts => ({
    format: 1,
    request,
    looks,
    ...(measurement && { measurement }),
    ...(surroundings && { surroundings }),
    ...(alert && { alert }),
  });
  return { tapped, collected };
}

/** A replacer for `JSON.stringify`. A secret may stand where a path belongs, but certificates are public. */
export function hideSecrets(key: string, value: unknown): unknown {
  return typeof value === 'string' && key !== 'pem' ? maskLikelySecrets(value) : value;
}

/** JSON has no maps, so each is saved as an object with only this key. */
const mapKey = '@map';

/** The keys whose values are checksums. A file's `content` may also be the target of a link. */
function isChecksum(key: string, value: string): boolean {
  if (key === 'content') return /^(?:[\da-f]{64}|checksum-\d+)$/.test(value);
  return /checksum$|^fingerprint$/i.test(key);
}

/**
 * Checksums are only compared with each other. They are numbered, because they look like secrets, and would all be the
 * same once they are hidden.
 */
export function formatSavedFacts(saved: SavedFacts, maskMore = (text: string) => text): string {
  const numbers = new Map<string, number>();
  const toNumbered = (checksum: string): string => {
    if (!numbers.has(checksum)) numbers.set(checksum, numbers.size + 1);
    return `checksum-${numbers.get(checksum)}`;
  };
  return JSON.stringify(saved, (key, value: unknown) => {
    if (value instanceof Map) return { [mapKey]: Object.fromEntries(value) };
    if (typeof value !== 'string') return value;
    if (isChecksum(key, value)) return toNumbered(value);
    // systemd's id of a run is only compared too.
    return hideSecrets(key, maskMore(value.replace(/(?<=^InvocationID=).+/, toNumbered)));
  });
}

/** The text must come from `formatSavedFacts`. */
export function parseSavedFacts(text: string): SavedFacts {
  return JSON.parse(text, (_, value) => {
    const entries = value?.[mapKey];
    return entries === undefined ? value : new Map(Object.entries(entries));
  });
}

/** Stands in for the evidence of facts that were saved without any. */
const uninspected: Surroundings = {
  glance: { at: 0, readings: [], silent: [] },
  hosts: { inspections: [], failures: [] },
};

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
  surroundings,
  alert,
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
    async inspect() {
      return surroundings ?? uninspected;
    },
    async measureAlert() {
      if (alert !== undefined) return alert;
      throw new Error(
        'doctor measures the alert now, and no measurement was saved because the glance showed it',
      );
    },
  };
  const progress: string[] = [];
  const examination = await examineCluster(source, request, (line) => progress.push(line));
  return [...progress, formatExamination(examination, request.first)].join('\n');
}
