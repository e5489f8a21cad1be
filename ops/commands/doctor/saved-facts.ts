// Saves all that an examination has collected, and examines it again later without a cluster.
import { maskLikelySecrets, readHosts, type Transcript } from '../../../host/index.ts';
import { findHostOutput, readHostOutput } from './collect/read-host.ts';
import type { AlertState } from './evidence/opening.ts';
import { examineCluster, type Request, type Source } from './examine.ts';
import type { Facts } from './facts.ts';
import type { Surroundings } from './inspect.ts';
import { createOpener, createSealer, type SavedTranscript } from './saved-output.ts';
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
  /** The measurement of the alert. Absent if none was given, or if the sample has already shown it. */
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
/** The output of a host is saved below this key, in place of all that was made of it. */
const outputKey = '@output';

/** Recordings have the sample below this key. */
const sampleKey = 'glance';

/** The keys whose values are checksums. */
const checksumKey = /checksum$|^fingerprint$/i;

/** What hosts have printed is saved as it came, so that a replay also tests its parsers. */
export function formatSavedFacts(saved: SavedFacts, maskMore = (text: string) => text): string {
  const mask = (text: string) => maskLikelySecrets(maskMore(text));
  const seal = createSealer(mask);
  const sealed: SavedTranscript[] = [];
  const refer = (transcript: Transcript) => ({ [outputKey]: sealed.push(seal(transcript)) - 1 });
  const looks = saved.looks.map(({ facts, endedMs }) => {
    const nodes = facts.nodes.map((node) => {
      const output = findHostOutput(node);
      if (output === undefined) return node;
      return { ...node, host: { ...output, transcript: refer(dropEvidence(output.transcript)) } };
    });
    return { facts: { ...facts, nodes }, endedMs };
  });
  const surroundings = saved.surroundings && {
    ...saved.surroundings,
    hosts: undefined,
    sample: undefined,
    [sampleKey]: saved.surroundings.sample,
    transcripts: saved.surroundings.transcripts.map(refer),
  };
  // Checksums look like secrets, and would all be the same once they are hidden.
  const numbers: string[] = [];
  const rest = JSON.stringify({ ...saved, looks, surroundings }, (key, value: unknown) => {
    if (value instanceof Map) return { [mapKey]: Object.fromEntries(value) };
    if (typeof value !== 'string' || key === 'pem') return value;
    if (!checksumKey.test(key)) return mask(value);
    if (!numbers.includes(value)) numbers.push(value);
    return `checksum-${numbers.indexOf(value)}`;
  });
  return `${JSON.stringify(sealed)}\n${rest}`;
}

/** The evidence may have come during a look, but it is read from the surroundings. */
function dropEvidence({ sections, ...rest }: Transcript): Transcript {
  const kept = [...sections].filter(([name]) => name !== 'survey' && name !== 'counters');
  return { ...rest, sections: new Map(kept) };
}

/** The text must come from `formatSavedFacts`. */
export function parseSavedFacts(text: string): SavedFacts {
  const [outputs = '', rest = ''] = text.split('\n');
  const sealed: readonly SavedTranscript[] = JSON.parse(outputs);
  const transcripts = sealed.map(createOpener(sealed));
  return JSON.parse(rest, (key, value) => {
    if (value?.[mapKey] !== undefined) return new Map(Object.entries(value[mapKey]));
    if (value?.[outputKey] !== undefined) return transcripts[value[outputKey]];
    if (value?.host?.transcript !== undefined) return { ...value, ...readHostOutput(value.host) };
    if (key !== 'surroundings') return value;
    const { [sampleKey]: sample, ...others } = value;
    return { ...others, sample, hosts: readHosts(value.transcripts) };
  });
}

/** Stands in for the evidence of facts that were saved without any. */
const uninspected: Surroundings = {
  sample: { at: 0, readings: [], silent: [] },
  hosts: { examined: [], failures: [] },
  transcripts: [],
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
        'doctor measures the alert now, and no measurement was saved because the sample showed it',
      );
    },
  };
  const progress: string[] = [];
  const examination = await examineCluster(source, request, (line) => progress.push(line));
  return [...progress, formatExamination(examination, request.first)].join('\n');
}
