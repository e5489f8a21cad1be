// The store of verdicts: one file a key, so that the stores of several machines can be copied together.
import { readdirSync, readFileSync, rmSync, statSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import type { RunbookReport } from '../model/report.ts';
import { runbookReportSchema } from '../report/report-schema.ts';

const entrySchema = z.object({
  schema: z.literal(1),
  key: z.string(),
  route: z.string().optional(),
  report: runbookReportSchema,
});

export interface Entry {
  readonly report: RunbookReport;
  /** Its `routeKey`. */
  readonly route?: string | undefined;
}

/** An entry that nobody has used for so long is removed. */
const unusedMs = 30 * 24 * 60 * 60 * 1000;

export function entryFile(store: string, key: string): string {
  return join(store, `${key}.json`);
}

export function entryText(key: string, { route, report }: Entry): string {
  return `${JSON.stringify({ schema: 1, key, route, report })}\n`;
}

/** Undefined if the entry is missing or damaged. */
export function readEntry(store: string, key: string): Entry | undefined {
  const file = entryFile(store, key);
  const entry = quietly(() => entrySchema.parse(JSON.parse(readFileSync(file, 'utf8'))));
  if (entry?.key !== key) return undefined;
  quietly(() => utimesSync(file, new Date(), new Date()));
  return entry;
}

export function removeUnusedEntries(store: string): void {
  for (const name of quietly(() => readdirSync(store)) ?? []) {
    const file = join(store, name);
    quietly(() => statSync(file).mtimeMs < Date.now() - unusedMs && rmSync(file));
  }
}

/** A store that is damaged or read-only costs time, and nothing else. */
function quietly<T>(act: () => T): T | undefined {
  try {
    return act();
  } catch {
    return undefined;
  }
}
