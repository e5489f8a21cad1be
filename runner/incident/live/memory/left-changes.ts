// Decides which changes earlier runs have left, and whether a step would repeat one. Journals and the marks on a target
// say the same things in the same form, so both go through these rules. Pure.
import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import type { Place } from '../../../model/place.ts';
import type { Values } from '../../../plan/walk/state.ts';

const text = z.string().check(z.maxLength(500));
export const runIdPattern = /^[\da-f]{12}$/;
const runId = z.string().check(z.regex(runIdPattern));

const leftChangeSchema = z.object({
  /** Its number in its run. */
  at: z.int(),
  /** The path of its page from the config. */
  page: text,
  step: text,
  /** A hash of its commands, because an edit above a step without a name gives it another one. */
  code: z.optional(text),
  /** By name, hashes of the parameters and elements that say what it has acted on. */
  values: z.record(text, text),
  /** A hash of its place, if that is known. */
  place: z.optional(text),
});

export const leftRunSchema = z.object({
  run: runId,
  who: text,
  host: text,
  at: z.iso.datetime({ offset: true }),
  /** The path from the config of the page with which it began. */
  page: text,
  isRollback: z.boolean(),
  /** The name of its journal, if that is in the usual folder. */
  journalName: z.optional(z.string().check(z.regex(/^\d{8}T\d{6}Z-[\w.-]{1,200}\.jsonl$/))),
  changes: z.array(leftChangeSchema),
});

/** It says that these changes of a run keep nobody from repeating them. */
export const closureSchema = z.object({
  run: runId,
  changes: z.array(z.int()),
  how: z.enum(['closed', 'ended', 'repeated', 'rolled back']),
  who: text,
  at: z.iso.datetime({ offset: true }),
});

export type LeftChange = z.infer<typeof leftChangeSchema>;
export type LeftRun = z.infer<typeof leftRunSchema>;
export type Closure = z.infer<typeof closureSchema>;

/** A change with its values in the open. */
export interface OpenChange extends Pick<LeftChange, 'page' | 'step' | 'code'> {
  readonly values: Values;
}

/** What a run has done that has ended well. */
export interface Accomplished {
  readonly page: string;
  /** It has taken the section Rollback, and nobody has skipped a step of that. */
  readonly isRollback: boolean;
  readonly parameters: Values;
  /** Where its steps have acted. */
  readonly places: readonly Place[];
  readonly changes: readonly OpenChange[];
}

export function hashCode(code: string): string {
  return digest(code, 12);
}

/** Each hash is long enough to notice another value, and too short to find the value from it. */
export function hashValues(run: string, values: Values): Values {
  return Object.fromEntries(
    Object.entries(values).map(([name, value]) => [name, digest(`${run} ${name}=${value}`, 4)]),
  );
}

export function hashPlace(run: string, place: Place): string {
  return digest(`${run} ${JSON.stringify(Object.entries(place).toSorted())}`, 4);
}

export function hashRefused(subject: unknown): string {
  return digest(JSON.stringify(subject), 4);
}

function digest(source: string, length: number): string {
  return createHash('sha256').update(source).digest('hex').slice(0, length);
}

/** Two changes only differ in a value that is known of both. */
export function isSameChange(run: string, left: LeftChange, other: OpenChange): boolean {
  const isSameCode = left.code !== undefined && left.code === other.code;
  const isSameStep = left.page === other.page && (left.step === other.step || isSameCode);
  return isSameStep && hasSameValues(run, left, other.values);
}

function hasSameValues(run: string, left: LeftChange, values: Values): boolean {
  return Object.entries(hashValues(run, values)).every(
    ([name, hash]) => !Object.hasOwn(left.values, name) || left.values[name] === hash,
  );
}

/** Returns the changes that a later run has dealt with in their place: it has made them again and ended well, or has rolled them back. */
export function listSettled(earlier: LeftRun, later: Accomplished): readonly LeftChange[] {
  const { run, page } = earlier;
  const places = later.places.map((place) => hashPlace(run, place));
  const changes = earlier.changes.filter(({ place }) => !place || places.includes(place));
  return changes.filter(
    (left) =>
      later.changes.some((change) => isSameChange(run, left, change)) ||
      (later.isRollback &&
        [page, left.page].includes(later.page) &&
        hasSameValues(run, left, later.parameters)),
  );
}

export function omitChanges<Run extends LeftRun>(run: Run, numbers: readonly number[]): Run {
  return { ...run, changes: run.changes.filter(({ at }) => !numbers.includes(at)) };
}
