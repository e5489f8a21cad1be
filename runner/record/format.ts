// The record: what a site needs of a whole run, small enough to commit.
import * as z from 'zod';
import { runEnds } from '../model/report.ts';
import { traceSchema } from '../report/trace-schema.ts';

const outcome = z.enum(['pass', 'fail', 'error', 'skip']);

const step = z.object({
  id: z.string(),
  /** Absent: it passed. */
  outcome: outcome.optional(),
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

const run = z.object({
  /** The page that it began with. Paths are relative to the config file. */
  file: z.string(),
  scenario: z
    .object({ file: z.string(), title: z.string(), alert: z.string().optional() })
    .optional(),
  outcome,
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
  startedAt: z.iso.datetime(),
  commit: z.string().optional(),
  ms: z.number().min(0),
  /** What its fixture captured as `ISOLATION`. */
  hosts: z.string().optional(),
  /** By file: the digest of the page's steps at that time, and those that were executed. */
  pages: z.record(z.string(), z.object({ digest: z.string(), steps: z.array(step) })),
  /** Absent: it did not pass, or an older release has recorded it. */
  trace: traceSchema.optional(),
});

/** A stored record may have runs of branches. No page with a branch runs, so they prove nothing and are dropped. */
const storedRuns = z
  .array(run.extend({ branch: z.string().optional() }))
  .transform((runs) => runs.filter(({ branch }) => branch === undefined));

const recordSchema = z.object({ schema: z.literal(1), runs: storedRuns });

export type RecordedRun = z.infer<typeof run>;
export type RecordedStep = z.infer<typeof step>;

/** `path` is for the message. */
export function parseRecord(path: string, text: string): readonly RecordedRun[] {
  try {
    return recordSchema.parse(JSON.parse(text.replace(/^\uFEFF/, ''))).runs;
  } catch (cause) {
    throw new Error(
      `Unexpected content of \`${path}\`, expected a record of schema 1. Restore it, or write it again with \`runbook record\`.`,
      { cause },
    );
  }
}

/** A record has one run of each name. */
export function nameRecordedRun(run: {
  readonly file: string;
  readonly scenario?: { readonly file: string } | undefined;
}): string {
  return `${run.file} ${run.scenario?.file ?? ''}`;
}

/** Only finished runs are recorded, so `skip` means that the page itself marks some of its steps with `skip=`. */
export function isRecordedPass({ outcome }: RecordedRun): boolean {
  return outcome === 'pass' || outcome === 'skip';
}

/** One line for each run. */
export function formatRecord(runs: readonly RecordedRun[]): string {
  const lines = keepOneExample(runs).map((each) => JSON.stringify(each));
  return `{"schema":1,"runs":[\n${lines.join(',\n')}\n]}\n`;
}

/** Returns the runs in a stable order, with one example for each step. A single run keeps all, so that it can be shown. */
export function keepOneExample<Run extends RecordedRun>(runs: readonly Run[]): readonly Run[] {
  const sorted = structuredClone(runs).toSorted((a, b) =>
    nameRecordedRun(a) < nameRecordedRun(b) ? -1 : 1,
  );
  // A page's own runs first, and among them that of the first row: tables begin with the most frequent cause.
  // Hand-overs come last, or the example of a check would be the output that stops the page. A run that needed further
  // pages is less typical. Of two runs that are otherwise equal, the one that prints less has usually found part of its
  // work done.
  const visits = sorted
    .flatMap((each) =>
      Object.entries(each.pages).map(([file, page]) => ({
        ...page,
        file,
        length: page.steps.reduce((sum, { example }) => sum + (example?.output.length ?? 0), 0),
        pageCount: Object.keys(each.pages).length,
        hasStopped: each.end === 'handed-over',
        rank:
          file === each.file
            ? (page.steps.find(({ row }) => row !== undefined)?.row ?? 0)
            : Number.MAX_SAFE_INTEGER,
      })),
    )
    .toSorted(
      (a, b) =>
        Number(a.hasStopped) - Number(b.hasStopped) ||
        a.rank - b.rank ||
        a.pageCount - b.pageCount ||
        b.length - a.length,
    );
  const shown = new Set<string>();
  for (const { file, digest, steps } of visits)
    for (const each of steps.filter(({ example }) => example)) {
      const key = `${file} ${digest} ${each.id}`;
      if (shown.has(key) && runs.length > 1)
        Object.assign(each, { example: undefined, changed: undefined });
      shown.add(key);
    }
  return sorted;
}
