// Checks after a partition has healed. Pure functions.
import type { ResponseOf } from '../../cluster/contract.ts';
import { Failure } from '../cli/failure.ts';
import type { WriteOperation } from '../load/history.ts';

type Convergence = ResponseOf<'getConvergence'>;

/** How far each copy of each space was at one moment. */
export type Sequences = {
  readonly per_space: readonly {
    readonly space: string;
    readonly sequences: Readonly<Record<string, number>>;
  }[];
};

export type RecoveryCheck = {
  readonly name: string;
  readonly ok: boolean;
  readonly detail: string;
};

/** Unix seconds: start of the partition, and the end of the writes to check. */
export type Window = { readonly before: number | undefined; readonly after: number | undefined };

export type Phase = { readonly name: string; readonly acknowledged: readonly WriteOperation[] };

/**
 * Groups acknowledged writes by the time of their acknowledgement. Writes during the partition must not be lost either:
 * the majority accepted them.
 */
export function phasesOf(
  history: readonly WriteOperation[],
  { before, after }: Window,
): readonly Phase[] {
  const acknowledged = history.filter(
    ({ outcome, end }) => outcome === 'ok' && (after === undefined || end <= after * 1_000),
  );
  if (before === undefined) return [{ name: 'acknowledged writes', acknowledged }];
  const isEarlier = ({ end }: WriteOperation): boolean => end < before * 1_000;
  return [
    { name: 'acknowledged before the split', acknowledged: acknowledged.filter(isEarlier) },
    {
      name: 'acknowledged since it began',
      acknowledged: acknowledged.filter((operation) => !isEarlier(operation)),
    },
  ];
}

/** Parses a time option in Unix seconds; undefined if it was not given. */
export function readMoment(text: string | undefined, option: string): number | undefined {
  if (text === undefined) return undefined;
  // Milliseconds would give a time far from the event, and a check would silently cover nothing.
  if (/^\d{9,10}(\.\d+)?$/.test(text)) return Number(text);
  const seconds = parseWrittenTime(text.trim());
  if (seconds !== undefined) return seconds;
  throw new Failure(
    'usage',
    `Unexpected ${option} \`${text}\`, expected Unix seconds, or a date and a time with its zone`,
    {
      hint: 'such as `2026-01-05 09:59 UTC`, `2026-01-05T10:59:00+01:00`, or what `date +%s` prints',
    },
  );
}

/** A time without a date or a zone is refused, because it would mean another moment tomorrow, or on another host. */
function parseWrittenTime(text: string): number | undefined {
  const isComplete = /\b\d{4}\b/.test(text) && /\d:\d\d/.test(text);
  const hasZone = /\b(?:UTC|GMT)\b|\d ?Z$|:\d\d(?:\.\d+)? ?[+-]\d\d:?\d\d$/i.test(text);
  // 05/01/2026 is in May for some readers, and in January for others.
  const isAmbiguous = /\d[/.]\d+[/.]\d/.test(text);
  const ms = Date.parse(text);
  if (!isComplete || !hasZone || isAmbiguous || Number.isNaN(ms)) return undefined;
  const [, day] = /^(\d{4}-\d\d-\d\d)/.exec(text) ?? [];
  // The parser would turn 30 February into a day in March.
  return day === undefined || new Date(day).toISOString().startsWith(day) ? ms / 1_000 : undefined;
}

/** All copies are equal, and every node answered. */
export function checkConvergence(now: Convergence): RecoveryCheck {
  const silent = [
    ...now.unanswered.map((node) => `${node} did not answer`),
    ...(now.missing ?? []).map((node) => `${node} is missing`),
  ];
  const differing = now.per_space.filter(({ converged }) => !converged).map(({ space }) => space);
  const reasons = [...silent, ...differing.map((space) => `copies of ${space} differ`)];
  return {
    name: 'copies are equal',
    ok: now.converged && silent.length === 0,
    detail: reasons.join(', ') || `${now.per_space.length} spaces`,
  };
}

/** Every space still exists and has reached at least the highest sequence number of its copies in the baseline. */
export function checkSequences(baseline: Sequences, now: Convergence): RecoveryCheck {
  const lost = baseline.per_space.flatMap(({ space, sequences }): readonly string[] => {
    const known = Math.max(0, ...Object.values(sequences).map(Number));
    const found = now.per_space.find((row) => row.space === space);
    if (found === undefined || Object.keys(found.sequences).length === 0)
      return [`${space} is missing`];
    const least = Math.min(...Object.values(found.sequences).map(Number));
    return least >= known ? [] : [`${space} is at ${least}, was at ${known}`];
  });
  return {
    name: 'no space went back',
    ok: lost.length === 0,
    detail: lost.join(', ') || `${baseline.per_space.length} spaces of the baseline`,
  };
}
