// What can be wrong, in the terms of the alerts.

/** What clients feel, or what costs redundancy. */
export const serviceKinds = [
  ...['down', 'crashing', 'majority', 'cut', 'quorum'],
  ...['refusals', 'serving', 'errors', 'reads', 'writes', 'copies', 'lag'],
] as const;

export type Kind =
  | (typeof serviceKinds)[number]
  | 'restarted'
  | 'disk'
  | 'clock'
  | 'certificate'
  | 'drain'
  | 'consolidation'
  | 'conflicts'
  | 'divergence'
  | 'rebalance'
  | 'versions'
  | 'snapshot'
  | 'monitoring';

export type Symptom = {
  readonly kind: Kind;
  /** Null for the whole cluster. */
  readonly node: string | null;
  /** Without figures, so that it stays the same while nothing changes. */
  readonly text: string;
  readonly detail?: string | undefined;
  /** The nodes at the other end, any of which may be the cause. */
  readonly peers?: readonly string[];
  /** If Prometheus found it. */
  readonly alert?: string;
  /** Its node sheds load. */
  readonly overloaded?: boolean;
  /** Its node is drained. */
  readonly drained?: boolean;
};

/** The thresholds of the shipped rules. Times are seconds. */
export const limits = {
  quantile: 0.99,
  read: 0.1,
  write: 0.05,
  latePerMinute: 5,
  errorShare: 0.001,
  lag: 1,
  freeShare: 0.2,
  clock: 5,
  certificateDays: 14,
  consolidation: 450,
  snapshotHours: 26,
} as const;

/** A process that is older has outlived a job that runs every minute. */
export const steadySeconds = 65;

/** Kinds that are the same trouble, seen in different ways. */
const families: Partial<Record<Kind, Kind>> = {
  restarted: 'down',
  crashing: 'down',
  cut: 'down',
  refusals: 'serving',
  errors: 'serving',
  reads: 'writes',
  lag: 'copies',
};

/** Keeps the first of each node and family, so that the count does not depend on how it was seen. */
export function dropRepeats(symptoms: readonly Symptom[]): readonly Symptom[] {
  const keys = symptoms.map(({ kind, node, text }) =>
    kind === 'monitoring' ? text : `${families[kind] ?? kind} ${node}`,
  );
  return symptoms.filter((_, at) => keys.indexOf(keys[at] ?? '') === at);
}

/** A name that others have chosen, as one word: it must not pass for a line that pages decide by. */
export function toWord(name: string): string {
  return name.replaceAll(/[^\w.:@/-]/g, '_').slice(0, 80);
}
