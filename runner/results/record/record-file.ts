// The text of a committed record. Pure.
//
// Git merges two edits only if an unchanged line lies between them, also where both add something. So the file always
// has the same 256 groups, each with a line of its own, and a hash of a page's path chooses the group of its runs and checks.
import * as z from 'zod';
import { digest } from '../../page/digests.ts';
import {
  type PageHistory,
  pageHistorySchema,
  type RecordedCheck,
  type RecordedRun,
  recordedCheckSchema,
  recordedRunSchema,
  type StoredRecord,
} from './format.ts';
import { mergeChecks, mergePageHistories, mergeRuns } from './merge.ts';
import { keepOneExample } from './one-example.ts';

const groups = Array.from({ length: 256 }, (_, index) => index.toString(16).padStart(2, '0'));

export function formatRecord(
  runs: readonly RecordedRun[],
  pages: readonly PageHistory[] = [],
  checks: readonly RecordedCheck[] = [],
): string {
  // Pages share no example, or recording one of them would change the lines of another.
  const byPage = Map.groupBy(runs, ({ file }) => file);
  const sorted = [...byPage.keys()]
    .toSorted()
    .flatMap((file) => keepOneExample(byPage.get(file) ?? []));
  const byGroup = Map.groupBy([...sorted, ...checks], (entry) =>
    digest('checked' in entry ? entry.checked : entry.file).slice(0, 2),
  );
  const texts = groups.map((group) => {
    const lines = (byGroup.get(group) ?? []).map((entry) => `${JSON.stringify(entry)}\n`);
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
    return { ...parseEntries(runs), pages };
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
  const lines = z.array(z.string()).parse(text.match(/^\{"(?:file|checked)":.*\}/gm));
  const { runs, checks } = parseEntries(lines.map((line) => JSON.parse(line)));
  const pages = text.match(/^\{"page":.*\}/gm) ?? [];
  return {
    runs: mergeRuns([], runs),
    checks: mergeChecks(checks),
    pages: mergePageHistories(pages.map((line) => pageHistorySchema.parse(JSON.parse(line)))),
  };
}

function parseEntries(entries: readonly unknown[]): Pick<StoredRecord, 'runs' | 'checks'> {
  const { runs = [], checks = [] } = Object.groupBy(entries, (entry) =>
    entry instanceof Object && 'checked' in entry ? 'checks' : 'runs',
  );
  return {
    runs: upgradeRuns(runs),
    checks: checks.map((check) => recordedCheckSchema.parse(check)),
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
