// The text of a committed record. Pure.
//
// Git merges two edits only if an unchanged line lies between them, also where both add something. So the file always
// has the same 256 groups, each with a line of its own, and a hash of a page's path chooses the group of its runs.
import * as z from 'zod';
import { digest } from '../../page/digests.ts';
import {
  type PageHistory,
  pageHistorySchema,
  type RecordedRun,
  recordedRunSchema,
  type StoredRecord,
} from './format.ts';
import { mergePageHistories, mergeRuns } from './merge.ts';
import { keepOneExample } from './one-example.ts';

const groups = Array.from({ length: 256 }, (_, index) => index.toString(16).padStart(2, '0'));

export function formatRecord(
  runs: readonly RecordedRun[],
  pages: readonly PageHistory[] = [],
): string {
  // Pages share no example, or recording one of them would change the lines of another.
  const byPage = Map.groupBy(runs, ({ file }) => file);
  const sorted = [...byPage.keys()]
    .toSorted()
    .flatMap((file) => keepOneExample(byPage.get(file) ?? []));
  const byGroup = Map.groupBy(sorted, ({ file }) => digest(file).slice(0, 2));
  const texts = groups.map((group) => {
    const lines = (byGroup.get(group) ?? []).map((run) => `${JSON.stringify(run)}\n`);
    return `"${group}":[\n${lines.join(',\n')}]`;
  });
  const histories = pages.map((page) => `${JSON.stringify(page)}\n`).join(',\n');
  return `{"schema":2,"runs":{${texts.join(',')}}${histories && `,"pages":[\n${histories}]`}}\n`;
}

/** Returns the runs of a record. */
export function parseRecord(path: string, text: string): readonly RecordedRun[] {
  return parseStoredRecord(path, text).runs;
}

/** Reads a record of any release, and both sides of a conflict that git has marked in it. `path` is for the message. */
export function parseStoredRecord(path: string, text: string): StoredRecord {
  try {
    if (/^<{7} .*^>{7} /ms.test(text)) return parseConflict(text);
    const { runs, pages } = recordSchema.parse(JSON.parse(text.replace(/^\uFEFF/, '')));
    return { runs: upgradeRuns(runs), pages };
  } catch (cause) {
    const [issue] = cause instanceof z.ZodError ? cause.issues : [];
    const reason = issue ? `${issue.path.join('.')}: ${issue.message}` : (cause as Error).message;
    throw new Error(
      `Unexpected content of \`${path}\`, expected a record of schema 1 or 2 (${reason}). Restore it from git, or delete it and run \`runbook record\`.`,
      { cause },
    );
  }
}

function parseConflict(text: string): StoredRecord {
  const runs = z.array(z.string()).parse(text.match(/^\{"file":.*\}/gm));
  const pages = text.match(/^\{"page":.*\}/gm) ?? [];
  return {
    runs: mergeRuns([], upgradeRuns(runs.map((line) => JSON.parse(line)))),
    pages: mergePageHistories(pages.map((line) => pageHistorySchema.parse(JSON.parse(line)))),
  };
}

const pagesSchema = z.array(pageHistorySchema).default([]);

const recordSchema = z.discriminatedUnion('schema', [
  z.object({ schema: z.literal(1), runs: z.array(z.unknown()), pages: pagesSchema }),
  z.object({
    schema: z.literal(2),
    runs: z
      .record(z.string(), z.array(z.unknown()))
      .transform((runs) => Object.values(runs).flat()),
    pages: pagesSchema,
  }),
]);

/** What runs of schema 1 had, and those of today do not. */
const formerFields = z.object({
  branch: z.string().optional(),
  trace: z.object({ scenario: z.string().default(''), frame: z.string().optional() }).optional(),
});

/** No page with a branch runs, so the runs of branches prove nothing and are dropped. */
function upgradeRuns(stored: readonly unknown[]): readonly RecordedRun[] {
  return stored.flatMap((value) => {
    const { branch, trace } = formerFields.parse(value);
    if (branch !== undefined) return [];
    const run = recordedRunSchema.parse(value);
    if (trace?.frame === undefined) return run;
    const { trace: rest, ...start } = run;
    return { ...start, inputs: { project: trace, commands: {}, given: {} }, trace: rest };
  });
}
