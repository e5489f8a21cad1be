// A recorded run: what the site and the judge need of a test run, small enough to commit.
import * as z from 'zod';
import { proofs } from '../../model/audit.ts';
import type { Inferred } from '../../model/schemas/inferred.ts';
import { inputsSchema, traceSchema } from '../../model/schemas/trace.ts';
import { runEnds } from '../../model/verdict.ts';

export const outcomeSchema = z.enum(['pass', 'fail', 'error', 'skip']);

const pastResult = z.object({
  startedAt: z.iso.datetime(),
  commit: z.string().optional(),
  outcome: outcomeSchema,
  /** It passed after a failure, although nothing had changed. */
  isFlaky: z.literal(true).optional(),
});

/** The results that release 0.3.0 kept for a page as a whole, so that they belong to none of its tests. */
export const pageHistorySchema = z.object({
  page: z.string(),
  history: z.array(pastResult).readonly(),
});

const step = z.object({
  id: z.string(),
  /** Absent: it passed. */
  outcome: outcomeSchema.optional(),
  ms: z.number().min(0),
  /** Index of the row that matched. */
  row: z.int().min(0).optional(),
  /** Of several runs, only one has it for each step. */
  example: z.object({ output: z.string(), values: z.record(z.string(), z.string()) }).optional(),
  changed: z
    .array(
      z.object({
        host: z.string(),
        object: z.string(),
        kind: z.enum(['reversal', 'own', 'declared', 'harm']),
        diff: z.array(z.string()).readonly(),
      }),
    )
    .readonly()
    .optional(),
});

export const recordedRunSchema = z.object({
  /** The page that it began with. Paths are relative to the config file. */
  file: z.string(),
  scenario: z
    .object({ file: z.string(), title: z.string(), alert: z.string().optional() })
    .optional(),
  outcome: outcomeSchema,
  /** Absent: it passed. The step may be one of the fixture or the scenario. The reason may quote output. */
  failure: z
    .object({ file: z.string(), step: z.string().optional(), reason: z.string().optional() })
    .optional(),
  end: z.enum(runEnds).optional(),
  /** The better end of an earlier run, which stays the measure until somebody accepts this one. */
  acceptedEnd: z.enum(runEnds).optional(),
  firstScreen: z
    .object({
      showsCause: z.boolean().exactOptional(),
      linksWrongFix: z.boolean(),
      isFalseAllClear: z.boolean(),
    })
    .optional(),
  /** How many tries did not pass before this one did. Absent: it was the first. */
  retries: z.int().min(1).optional(),
  /** The checks for harm that could not look. Absent: all could. */
  unchecked: z.array(z.string()).readonly().optional(),
  seed: z.int().optional(),
  proofs: z.array(z.enum(proofs)).readonly().optional(),
  startedAt: z.iso.datetime(),
  /** Its place among the runs of its test. Absent: its start, because no earlier run had a later one. */
  orderedAt: z.iso.datetime().optional(),
  commit: z.string().optional(),
  ms: z.number().min(0),
  /** What its fixture captured as `ISOLATION`. */
  hosts: z.string().optional(),
  /** By file: the digest of the page's steps at that time, and those that were executed. */
  pages: z.record(z.string(), z.object({ digest: z.string(), steps: z.array(step) })),
  /** Absent: they are not known, so the run does not hold. */
  inputs: inputsSchema.optional(),
  /** Absent: it did not pass, or cannot be replayed. */
  trace: traceSchema.optional(),
  /** The results of the test's earlier runs, the newest first. Of several runs of a test, only the newest has them. */
  history: z.array(pastResult).readonly().optional(),
});

/**
 * How a read-only check of a page has ended.
 *
 * - `ran`: nothing speaks against the page.
 * - `failed`: a command is missing, or has failed with an error.
 * - `differs`: a step got another answer than the page expects, or none. The page or the system may be the reason.
 * - `unwell`: the target has a problem that the page is for.
 * - `unclear`: a step could not be judged.
 */
export const checkResults = ['ran', 'failed', 'differs', 'unwell', 'unclear'] as const;

/** The last read-only check of a page on a target. No field may hold the target's output or values. */
export const recordedCheckSchema = z.object({
  /** The page, relative to the config file. */
  checked: z.string(),
  target: z.string(),
  result: z.enum(checkResults),
  /** The step that the result is about. Absent: the result is `ran`. */
  step: z.string().optional(),
  /** How many steps the page has. */
  steps: z.int().min(0),
  /** How many of them did what the page says. */
  ran: z.int().min(0),
  /** How many others ran without proving anything, because they declined or only took `anything else`. */
  unproved: z.int().min(0),
  /** The names of the parameters for which a step has lacked a value. Absent: none. */
  lacking: z.array(z.string()).readonly().optional(),
  startedAt: z.iso.datetime(),
  /** Its place among the checks of its page. Absent: its start, because no earlier check had a later one. */
  orderedAt: z.iso.datetime().optional(),
  /** Of the page's steps at that time. */
  digest: z.string(),
});

export type RecordedCheck = Inferred<typeof recordedCheckSchema>;
export type RecordedRun = Inferred<typeof recordedRunSchema>;
export type RecordedStep = Inferred<typeof step>;
export type PastResult = Inferred<typeof pastResult>;
export type PageHistory = Inferred<typeof pageHistorySchema>;

/** What a committed file holds. */
export interface StoredRecord {
  readonly runs: readonly RecordedRun[];
  readonly pages: readonly PageHistory[];
  readonly checks: readonly RecordedCheck[];
}

/** Names the scenario, or the page that has run by itself. */
export function nameTest(run: {
  readonly file: string;
  readonly scenario?: { readonly file: string } | undefined;
}): string {
  return `${run.file} ${run.scenario?.file ?? ''}`;
}

/** Only finished runs are recorded, so `skip` means that the page itself marks some of its steps with `skip=`. */
export function isRecordedPass({ outcome }: Pick<RecordedRun, 'outcome'>): boolean {
  return outcome === 'pass' || outcome === 'skip';
}
